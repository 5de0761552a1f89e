package shrinker

import (
	"errors"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

func TestShrinkSaysThatItsResultDoesNotRepeat(t *testing.T) {
	holds := scenarios.New("holds", func(*sim.World) scenarios.Setup { return scenarios.Setup{Faults: "calm"} })
	fails := func() *scenarios.Result { // without a world, as from another process
		return &scenarios.Result{Verdict: checkers.Violated, Violations: []checkers.Violation{{Checker: "test"}}}
	}
	given := fails()
	sh := &shrinker{Shrink: Shrink{Scenario: holds}, ctx: t.Context()}
	sh.want, sh.shrunk.Result = given.Violations[0], fails()
	if got := sh.confirmed(given); got.Result != given || !errors.Is(got.Abandoned, errNotConfirmed) {
		t.Errorf("got %+v, want the given run and the reason", got)
	}
}
