//go:build long || slow

// A test inside the package makes go test compile the package a second time, which takes seconds.

package shrinker

import (
	"errors"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

func TestShrinkSaysThatItsResultDoesNotRepeat(t *testing.T) {
	holds := runner.New("holds", func(*sim.World) runner.Setup { return runner.Setup{Faults: "calm"} })
	fails := func() *runner.Result { // without a world, as from another process
		return &runner.Result{Verdict: checkers.Violated, Violations: []checkers.Violation{{Checker: "test"}}}
	}
	given := fails()
	sh := &shrinker{Shrink: Shrink{Scenario: holds}, ctx: t.Context()}
	sh.want, sh.shrunk.Result = given.Violations[0], fails()
	if got := sh.confirmed(given); got.Result != given || !errors.Is(got.Abandoned, errNotConfirmed) {
		t.Errorf("got %+v, want the given run and the reason", got)
	}
}
