package replayer_test

import (
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/store"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// issuing has a server that draws an ID of some digits with so many values every 100 ms, for a second. Bad says which are wrong besides.
func issuing(digits int, values uint64, bad func(issued int) bool) *runner.Scenario {
	return runner.New("issuing", func(w *sim.World) runner.Setup {
		w.Serve("server", func(p *sim.Process) {
			used := make(map[uint64]bool)
			for range 10 {
				p.Sleep(100 * time.Millisecond)
				var id uint64
				for range digits {
					id = id*values + p.Rand("id").N(values)
				}
				p.Always("the ID is good", !used[id] && !bad(len(used)))
				used[id] = true
			}
			p.Sleep(sim.MaxTime)
		})
		return runner.Setup{Faults: "calm"}
	})
}

func never(int) bool { return false }

// withZeros returns the repro of a run as the releases up to cda66467 have shrunk it.
func withZeros(t *testing.T, s *runner.Scenario) *store.Repro {
	t.Helper()
	r, err := s.Run(t.Context(), runner.Config{Plan: faults.Plan{}, Choices: choice.Mode{Benign: true}})
	if err != nil || r.Verdict != checkers.Violated {
		t.Fatalf("the run does not fail, with the error %v", err)
	}
	return store.NewRepro(r)
}

func TestRealFailureWithZerosStays(t *testing.T) {
	for _, badID := range []int{0, 5} { // before and after a collision
		s := issuing(1, 1<<62, func(issued int) bool { return issued == badID })
		replay := renew(t, withZeros(t, s), s)
		if !replay.SameViolation || !replay.SameTrace {
			t.Errorf("ID %d: got %+v", badID, replay)
		}
	}
}
