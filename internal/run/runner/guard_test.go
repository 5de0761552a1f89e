package runner_test

import (
	"strings"
	"testing"
	"time"

	"seedbed.example/internal/run/runner"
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

func TestGuardLooksAtLargeMessages(t *testing.T) {
	type snapshot struct {
		Data []byte
		From *sim.Process // which changes all the time
	}
	const messages = 40
	// The first ones are always looked at, and each later one in some runs. With -1, none is changed.
	for changed, runs := range map[int]uint64{0: 1, 9: 1, messages - 1: 100, -1: 3} {
		s := runner.New("snapshots", func(w *sim.World) runner.Setup {
			receiver := w.Serve("receiver", func(p *sim.Process) { p.Sleep(sim.MaxTime) })
			w.Serve("sender", func(p *sim.Process) {
				constant, state := make([]byte, 1<<20), make([]byte, 1<<20)
				for i := range messages {
					if i == changed {
						p.Send(receiver, snapshot{state, p})
						state[len(state)/3]++
					} else {
						p.Send(receiver, snapshot{constant, p})
					}
					p.Sleep(10 * time.Millisecond)
				}
			})
			return runner.Setup{Faults: "calm"}
		})
		found := false
		for seed := uint64(0); seed < runs && !found; seed++ {
			r := mustRun(t, s, runner.Config{Seed: seed})
			found = len(r.Violations) > 0 && r.Violations[0].Checker == "aliasing"
		}
		if found != (changed >= 0) {
			t.Errorf("message %d is changed, and the guard has found a change: %v", changed, found)
		}
	}
}
