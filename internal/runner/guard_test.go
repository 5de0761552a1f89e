package runner_test

import (
	"strings"
	"testing"
	"time"

	"seedbed.example/internal/runner"
	"seedbed.example/sim"
)

// The guard of a seed skips most large messages, and compares the others only twice.
func TestQuickGuardLeadsToTheHandler(t *testing.T) {
	type (
		catalog struct{ Prices []int }
		note    struct{ Words []string }
	)
	for _, changed := range []int{0, 100, 199} {
		s := runner.New("shop", func(w *sim.World) runner.Setup {
			server := w.Serve("shop", func(p *sim.Process) {
				for i := 0; ; {
					_, m, _ := p.Receive(sim.MaxTime)
					n, isNote := m.(note)
					if !isNote {
						continue
					}
					if i == changed {
						n.Words[0] = "changed"
					}
					i++
				}
			})
			w.Go("client", func(p *sim.Process) {
				for range 200 {
					p.Send(server, catalog{make([]int, 5000)})
					p.Send(server, note{[]string{"sent"}})
					p.Sleep(10 * time.Millisecond)
				}
			})
			return runner.Setup{Faults: "calm"}
		})
		r := mustRun(t, s, runner.Config{})
		if len(r.Violations) == 0 || !strings.Contains(r.Violations[0].Message, "after it was delivered, by shop, when it handled note") {
			t.Errorf("note %d is changed: got %v", changed, r.Violations)
		}
	}
}
