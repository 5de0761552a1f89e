package checkers

import (
	"strings"
	"testing"

	"github.com/anishathalye/porcupine"

	"seedbed.example/models"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/history"
)

// fickle returns a model that gives one answer to the first calls of Step, and the other one from then on. It stands for
// an error in one of the two checkers.
func fickle(calls int, first bool) models.Model {
	return models.New("fickle", porcupine.Model{
		Init: func() any { return 0 },
		Step: func(state, _, _ any) (bool, any) {
			calls--
			return (calls >= 0) == first, state
		},
	})
}

func TestDisagreementWithPorcupineIsUnknown(t *testing.T) {
	h := new(history.History)
	h.Return(h.Invoke(1, 0, "ask"), 1, history.OK, "answer")

	result := Porcupine(t.Context(), h, fickle(1, true), 1000)
	if result.Verdict != Unknown || !strings.Contains(result.String(), "and Porcupine does not. That is an error of Seedbed") {
		t.Errorf("if only Porcupine finds a violation: got %v", result)
	}

	// Porcupine's call of Step is the last one.
	calls := 0
	refusing := porcupine.Model{Init: func() any { return 0 }, Step: func(state, _, _ any) (bool, any) { calls++; return false, state }}
	if result = Linearizable(t.Context(), h, models.New("refusing", refusing), 0); result.Verdict != Violated {
		t.Fatalf("got %v, want a violation", result)
	}
	result = Linearizable(t.Context(), h, fickle(calls-1, false), 0)
	if result.Verdict != Unknown || result.Counterexample != nil || !strings.Contains(result.String(), "Porcupine finds an order") {
		t.Errorf("if only Seedbed finds a violation: got %v", result)
	}
}

func TestPorcupineJudgesWholeHistories(t *testing.T) {
	for seed := range choice.Seed(200) {
		h := classic(seed, 40, 3, 3, 5*choice.Percent, 2*choice.Percent)
		got, want := Porcupine(t.Context(), h, kv(), 1e7), Linearizable(t.Context(), h, kv(), 0)
		if got.Verdict != want.Verdict {
			t.Errorf("seed %d: got %v, want %v", seed, got, want)
		}
	}

	// Seedbed decides this one in far fewer steps.
	const steps = 50_000
	h := classic(1, 3000, 5, 1e9, 5*choice.Percent, 0)
	own, both := LinearizableInSteps(t.Context(), h, kv(), steps), Porcupine(t.Context(), h, kv(), steps)
	if own.Verdict != Holds || both.Verdict != Unknown || both.Dispute != "" {
		t.Errorf("got %v, and with Porcupine %v: want linearizable, and out of steps", own, both)
	}
}
