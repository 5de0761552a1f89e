package replayer_test

import (
	"strings"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/replayer"
	"seedbed.example/internal/search/store"
	"seedbed.example/sim"
)

// The saved run has no faults, and fails by its second toss. With one toss the bug is still there.
func TestUnusedChoiceOfARunWithoutFaultsIsNoFix(t *testing.T) {
	repro, err := store.ReadRepro(strings.NewReader(`{
		"seedbed-repro": 2, "scenario": "coin", "choices": "zero", "plan": [], "traceHash": "0000000000000000",
		"overrides": [{"domain": "rand", "subject": "player toss", "index": 1, "value": 1}],
		"violation": {"checker": "never"}
	}`))
	if err != nil {
		t.Fatal(err)
	}
	for tosses, want := range map[int]checkers.Verdict{2: checkers.Violated, 1: checkers.Unknown} {
		coin := runner.New("coin", func(w *sim.World) runner.Setup {
			w.Go("player", func(p *sim.Process) {
				for range tosses {
					p.Never("heads", p.Rand("toss").N(2) == 1)
				}
			})
			return runner.Setup{}
		})
		replay, err := replayer.Exact(t.Context(), repro, coin, false)
		if err != nil {
			t.Fatal(err)
		}
		if replay.Result.Verdict != want {
			t.Errorf("%d tosses: got %v, want %v", tosses, replay.Result.Verdict, want)
		}
	}
}
