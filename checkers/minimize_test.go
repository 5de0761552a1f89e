package checkers

import (
	"testing"

	"github.com/anishathalye/porcupine"
	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"seedbed.example/sim/choice"
)

func TestCounterexampleOfALongHistoryIsShort(t *testing.T) {
	violated := 0
	for seed := range 60 {
		result := Linearizable(t.Context(), stale(seed, 200, 20*choice.Percent), kv(), 0)
		if result.Verdict != Violated {
			continue
		}
		violated++
		if c := result.Counterexample; len(c.Operations) > 12 || linearizable(c.Operations, "kv") {
			t.Errorf("seed %d: %d operations: %v", seed, len(c.Operations), c)
		}
	}
	if violated < 50 {
		t.Errorf("only %d of 60 histories are violated, want 50", violated)
	}
}

// The counterexample is the same if a step of the model takes a hundred times
// as long.
func TestCounterexampleDoesNotDependOnTheSpeedOfTheMachine(t *testing.T) {
	slow := kv()
	step := slow.Porcupine.Step
	slow.Porcupine.Step = func(state, input, output any) (bool, any) {
		waste()
		return step(state, input, output)
	}
	for seed := range 3 {
		h := stale(seed, 100, 20*choice.Percent)
		if diff := cmp.Diff(Linearizable(t.Context(), h, kv(), 0), Linearizable(t.Context(), h, slow, 0), cmpopts.IgnoreUnexported(Counterexample{})); diff != "" {
			t.Errorf("seed %d (-fast +slow):\n%s", seed, diff)
		}
	}
}

var wasted uint64

func waste() {
	for i := range uint64(10_000) {
		wasted = wasted*31 + i
	}
}

// Even if few steps are allowed, the operations kept are not linearizable.
func TestMinimizerWithFewStepsIsCorrect(t *testing.T) {
	s := newSearch(unlimited(t.Context()), kv())
	s.direct = nil
	all := stale(1, 100, 20*choice.Percent).Operations()
	f, _ := s.decideAll(all, byKey(all), 1<<20)
	for _, steps := range []int{0, 1, 10, 100, 300} {
		m := newMinimizer(t.Context(), kv())
		m.left, m.direct = steps, nil
		few, at := m.firstFailure(*f)
		if kept := m.reduce(few, at); porcupine.CheckOperations(kv().Porcupine, kept) {
			t.Errorf("%d steps: %v is linearizable", steps, kept)
		}
		if m.left > 0 {
			t.Errorf("%d steps: %d are left, want 0", steps, m.left)
		}
	}
}
