//go:build long || slow

package checkers

import (
	"slices"
	"testing"

	"github.com/anishathalye/porcupine"
	"pgregory.net/rapid"

	"seedbed.example/internal/dev/slow"
	"seedbed.example/models"
	"seedbed.example/sim/choice"
)

// A history is linearizable if and only if one of its orders is a proof.
func TestSomeSerialOrderProvesALinearizableHistory(t *testing.T) {
	count := make(map[Verdict]int)
	rapid.Check(t, func(t *rapid.T) {
		for _, id := range slices.Repeat([]string{"register", "kv", "queue", "mutex"}, 4) {
			model, _ := models.Find(id)
			h := drawHistory(t, id, 8)
			if len(models.Partition(h)) > 1 {
				continue // an order has operations on one key
			}
			want := Linearizable(t.Context(), h, model, 0).Verdict
			count[want]++
			if got := provenByAny(h, model, nil); got != (want == Holds) {
				t.Fatalf("an order is a proof: %v, but the verdict is %v\n%s", got, want, show(h))
			}
		}
	})
	if count[Holds] < 10 || count[Violated] < 10 {
		t.Errorf("got %v, want at least 10 of each verdict", count)
	}
}

func TestHardFailureIsBlamedOnItsWrongAnswer(t *testing.T) {
	for _, seed := range []choice.Seed{4, 10} {
		h := crowded(seed, 400)
		wrong := withEmptyRead(h)
		all := h.Operations()
		s := newSearch(unlimited(t.Context()), plainKV())
		f, _ := s.decideAll(all, byKey(all), 1<<20)
		c := minimize(t.Context(), plainKV(), *f, all)
		if c.Unexplained.Invoked != wrong.Invoked {
			t.Errorf("seed %d: the read of event %d is wrong, but the counterexample is: %v", seed, wrong.Invoked, c)
		}
	}
}

// For longer histories, the verdicts are those of Porcupine.
func TestOwnModelsGiveTheVerdictsOfPorcupine(t *testing.T) {
	count := make(map[Verdict]int)
	rapid.Check(t, func(t *rapid.T) {
		for _, model := range slices.Repeat(models.All(), slow.Or(1, 3)) {
			h := drawHistory(t, model.ID, 24)
			want := Violated
			if porcupine.CheckOperations(model.Porcupine, withOutcomes(h.Operations())) {
				want = Holds
			}
			count[want]++
			if result := Linearizable(t.Context(), h, general(model), 0); result.Verdict != want {
				t.Fatalf("%v, want %v\n%s", result, want, show(h))
			}
		}
	})
	if count[Holds] < 10 || count[Violated] < 10 {
		t.Errorf("got %v, want at least 10 of each verdict", count)
	}
}

func TestChecksOfRepeatedValuesMatchPorcupine(t *testing.T) {
	count := make(map[string]int)
	for seed := range choice.Seed(3000) {
		h := classic(seed, 10+int(seed%31), 2+int(seed%5), 2+int(seed%3), choice.Rate(seed%7)*5*choice.Percent, 8*choice.Percent)
		var operations []porcupine.Operation
		for _, key := range byKey(h.Operations()) {
			for _, i := range key {
				operations = append(operations, converted(&h.Operations()[i]))
			}
		}
		want, verdict := porcupine.Illegal, Violated
		if porcupine.CheckOperations(kv().Porcupine, operations) {
			want, verdict = porcupine.Ok, Holds
		}
		count[string(want)]++

		all, values, _ := accessesOf(operations)
		if _, found := findStale(all, values); found {
			count["stale"]++
			if want == porcupine.Ok {
				t.Fatalf("seed %d: two operations prove a violation of a linearizable history\n%s", seed, show(h))
			}
		}
		if got := newSweep(all).decide(1<<24, unlimited(t.Context())).result; got != want {
			t.Fatalf("seed %d: the sweep says %v, want %v\n%s", seed, got, want, show(h))
		}
		result := Linearizable(t.Context(), h, kv(), 0)
		if result.Verdict != verdict {
			t.Fatalf("seed %d: %v, want %v\n%s", seed, result, verdict, show(h))
		}
		c := result.Counterexample
		if c == nil {
			continue
		}
		if porcupine.CheckOperations(kv().Porcupine, forPorcupine(c.Operations)) {
			t.Fatalf("seed %d: the counterexample is linearizable: %v", seed, c)
		}
		if porcupine.CheckOperations(kv().Porcupine, until(operations, int64(c.Unexplained.Returned))) {
			t.Fatalf("seed %d: the history is linearizable up to the answer that is blamed: %v\n%s", seed, c, show(h))
		}
	}
	if count["Ok"] < 500 || count["stale"] < 500 || count["Illegal"] < count["stale"]+100 {
		t.Errorf("got %v, want many of each verdict, and violations that only a search finds", count)
	}
}
