package checkers

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/anishathalye/porcupine"
	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"seedbed.example/models"
	"seedbed.example/sim/history"
)

// general returns a built-in model as if it were a user's own.
func general(model models.Model) models.Model { return models.New(model.ID, model.Porcupine) }

func TestLinearizableMatchesDefinitionForOwnModels(t *testing.T) {
	forEachModel(t, func(t *rapid.T, model models.Model, h *history.History) Verdict {
		want := Violated
		if linearizable(h.Operations(), model.ID) {
			want = Holds
		}
		result := Linearizable(t.Context(), h, general(model), 0)
		if result.Verdict != want {
			t.Fatalf("%v, want %v\n%s", result, want, show(h))
		}
		if want == Violated {
			checkCounterexample(t, result.Counterexample, h, general(model))
			checkStates(t, result.Counterexample, h, model.Porcupine)
			checkSufficient(t, result.Counterexample, h, model.ID)
		}
		return want
	})
}

// The search first explains the first read by the write without an answer, and then has nothing for the last read.
// Another order reaches the same state, and still has that write.
func TestDeadEndDependsOnTheUnansweredOperationsThatAreLeft(t *testing.T) {
	h := script(t, `
		4 write x 1
		4 unknown
		1 write x 1
		2 write x 2
		3 read x
		1 ok
		2 ok
		3 ok 1
		1 write x 3
		1 ok
		1 read x
		1 ok 1`)
	if result := Linearizable(t.Context(), h, general(kv()), 0); result.Verdict != Holds {
		t.Errorf("%v, want holds", result)
	}
}

// begunAt returns the operations on a key that had been called at one event. Those under way keep their answers, but
// never return, so they need not take effect.
func begunAt(h *history.History, key string, at uint64) (begun []history.Operation) {
	for _, op := range h.Operations() {
		if op.Returned > at {
			op.Returned = never
		}
		if input(&op).Key == key && op.Invoked <= at {
			begun = append(begun, op)
		}
	}
	return begun
}

// checkStates checks that a reason names all states in which the unexplained answer could
// have been given.
func checkStates(t *rapid.T, c *Counterexample, h *history.History, model porcupine.Model) {
	_, named, found := strings.Cut(c.Reason, ", although the state was ")
	if !found {
		return
	}
	operations := begunAt(h, c.Key, c.Unexplained.Returned)
	done := make([]bool, len(operations))
	want := make(map[string]bool)
	var try func(state any)
	try = func(state any) {
		for i, op := range operations {
			if done[i] || op.Outcome == history.Failed || mustWait(op, operations, done) {
				continue
			}
			fits, after := model.Step(state, op.Input, op.Output)
			switch {
			case op.Invoked == c.Unexplained.Invoked && fits:
				t.Fatalf("%v\nbut the answer is possible if the state was %s\n%s", c, model.DescribeState(state), show(h))
			case op.Invoked == c.Unexplained.Invoked:
				want[model.DescribeState(state)] = true
			case fits:
				done[i] = true
				try(after)
				done[i] = false
			}
		}
	}
	try(model.Init())
	got := strings.Split(named, " or ")
	slices.Sort(got)
	if diff := cmp.Diff(slices.Sorted(maps.Keys(want)), got); diff != "" {
		t.Fatalf("%v\n(-want +got):\n%s\n%s", c, diff, show(h))
	}
}

// checkSufficient checks that the operations of a counterexample contradict each other
// whether or not those that it does not show take effect, unless these had returned before.
func checkSufficient(t *rapid.T, c *Counterexample, h *history.History, model string) {
	weaker := begunAt(h, c.Key, c.Unexplained.Returned)
	for i := range weaker {
		op := &weaker[i]
		shown := slices.ContainsFunc(c.Operations, func(o history.Operation) bool { return o.Invoked == op.Invoked })
		if !shown && op.Outcome == history.OK && op.Returned > c.Operations[0].Invoked {
			op.Returned = never
		}
	}
	if linearizable(weaker, model) {
		t.Fatalf("other operations can explain %v\n%s", c, show(h))
	}
}

// Operations that had returned before are not part of a counterexample, even if they could
// explain the answer at another time.
func TestCounterexampleForAnOwnModelIsShort(t *testing.T) {
	register, _ := models.Find("register")
	h := new(history.History)
	for i := range 20 {
		h.Return(h.Invoke(1, 0, history.Input{F: history.Write, Value: fmt.Sprint(i % 2)}), 0, history.OK, history.Output{})
	}
	h.Return(h.Invoke(2, 0, history.Input{F: history.Read}), 0, history.OK, history.Output{Value: "0", Found: true})
	want := `read -> "0", although the state was "1"
  client 1: write "1"  [event 39, event 40]
  client 2: read -> "0"  [event 41, event 42]
  Porcupine confirms this violation.`
	if got := Linearizable(t.Context(), h, general(register), 0).Counterexample; got.String() != want {
		t.Errorf("got %v, want %s", got, want)
	}
}

// Somebody always waits for this lock, so no few operations prove that two hold it in the end.
func TestLongProofPrintsOnlyTheOperationsAroundItsAnswer(t *testing.T) {
	mutex, _ := models.Find("mutex")
	h := new(history.History)
	acquire := func(client int) history.ID { return h.Invoke(client, 0, history.Input{F: history.Acquire}) }
	answer := func(id history.ID) { h.Return(id, 0, history.OK, history.Output{}) }
	for range 100 { // a past in which nobody waits, and which the proof does not need
		answer(acquire(0))
		answer(h.Invoke(0, 0, history.Input{F: history.Release}))
	}
	answer(acquire(0))
	waiting := acquire(1)
	for turn := range 20 {
		next := acquire((turn + 2) % 4)
		answer(h.Invoke(turn%4, 0, history.Input{F: history.Release}))
		answer(waiting)
		waiting = next
	}
	answer(waiting)
	c := Linearizable(t.Context(), h, mutex, 0).Counterexample
	if diff := cmp.Diff(h.Operations()[200:], c.Operations); diff != "" {
		t.Errorf("the operations since clients wait (-want +got):\n%s", diff)
	}
	got := c.Lines()
	if !strings.Contains(got, "(39 earlier operations)") || strings.Count(got, "client") != 3 {
		t.Errorf("want a count and the last three operations, got%s", got)
	}
}

// A model can have operations on several keys in one part. Then the violation is not about a key.
func TestCounterexampleNamesAKeyOnlyIfAllOperationsAreOnIt(t *testing.T) {
	never := models.New("never", porcupine.Model{
		Init: func() any { return 0 },
		Step: func(state, _, _ any) (bool, any) { return false, state },
	})
	for key, keys := range map[string][]string{"x": {"x", "x"}, "": {"x", "y"}} {
		h := new(history.History)
		for _, key := range keys {
			h.Return(h.Invoke(1, 0, history.Input{Key: key}), 0, history.OK, history.Output{})
		}
		if got := Linearizable(t.Context(), h, never, 0).Counterexample.Key; got != key {
			t.Errorf("operations on %q: got key %q, want %q", keys, got, key)
		}
	}
}

// Checkers of stores ignore what they know nothing about.
func TestCheckersOfStoresIgnoreOtherOperations(t *testing.T) {
	h := new(history.History)
	h.Return(h.Invoke(1, 0, history.Input{F: history.Write, Value: "1"}), 0, history.OK, history.Output{})
	h.Return(h.Invoke(1, 0, "take a snapshot"), 0, history.OK, 7)
	h.Return(h.Invoke(1, 0, history.Input{F: history.Read}), 0, history.OK, history.Output{})
	for name, found := range map[string][]Violation{
		"durability": Durable(h), "sessions": Sessions(h, allGuarantees...), "staleness": MeasureStaleness(h).FurtherThan(0),
	} {
		if len(found) != 1 || found[0].Checker != name {
			t.Errorf("%s: %v", name, found)
		}
	}
	if found := Written(h); found != nil {
		t.Errorf("written: %v", found)
	}
}

func TestOwnModelWithOnlyPartitionEventIsPartitioned(t *testing.T) {
	p := kv().Porcupine
	p.Partition = nil
	p.PartitionEvent = func(events []porcupine.Event) [][]porcupine.Event {
		parts := make([][]porcupine.Event, 3)
		for _, e := range events {
			parts[e.ClientId] = append(parts[e.ClientId], e)
		}
		return parts
	}
	for answer, want := range map[history.Output]Verdict{{}: Holds, {Value: "1", Found: true}: Violated} {
		h := new(history.History)
		h.Return(h.Invoke(1, 0, history.Input{F: history.Write, Key: "x", Value: "1"}), 0, history.OK, history.Output{})
		h.Return(h.Invoke(2, 0, history.Input{F: history.Read, Key: "y"}), 0, history.OK, answer)
		result := Linearizable(t.Context(), h, models.New("own", p), 0)
		if result.Verdict != want || result.Keys != 2 {
			t.Errorf("%v: %v, want %v with 2 keys", answer, result, want)
		}
	}
}
