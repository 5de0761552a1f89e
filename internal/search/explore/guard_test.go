package explore_test

import (
	"strings"
	"testing"
	"time"

	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/explore"
	"seedbed.example/sim"
)

// careless returns a scenario whose client changes a message that is still on its way.
func careless() *runner.Scenario {
	return runner.New("careless", func(w *sim.World) runner.Setup {
		server := w.Serve("server", func(p *sim.Process) { p.Sleep(sim.MaxTime) })
		w.Go("client", func(p *sim.Process) {
			list := []int{1}
			p.Send(server, list)
			list[0]++
		})
		return runner.Setup{Faults: "calm", Span: time.Second}
	})
}

func TestEveryRunOfASearchIsGuarded(t *testing.T) {
	const seeds = 100
	failures := run(t, explore.Hunt{Scenario: careless(), Seeds: seeds, KeepGoing: true}).Failures
	if len(failures) != seeds {
		t.Fatalf("%d of %d seeds fail", len(failures), seeds)
	}
	last := failures[seeds-1].Violations[0].Message
	if !strings.Contains(last, "changed after it was sent, by client") {
		t.Errorf("the last failure does not say who has changed the message: %s", last)
	}
}
