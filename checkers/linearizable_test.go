package checkers

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"

	"seedbed.example/models"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/history"
)

// appendHard adds operations on a key that take too long to decide: many
// concurrent appends, and a read that no order of them allows.
func appendHard(h *history.History, key string) {
	var ids []history.ID
	for client := range 30 {
		ids = append(ids, h.Invoke(client, 0, history.Input{F: history.Append, Key: key, Value: fmt.Sprint(client % 10)}))
	}
	for _, id := range ids {
		h.Return(id, 0, history.OK, history.Output{})
	}
	h.Return(h.Invoke(0, 0, history.Input{F: history.Read, Key: key}), 0, history.OK, history.Output{Value: "01234567890123456789", Found: true})
}

func appendWrite(h *history.History, key string) {
	h.Return(h.Invoke(1, 0, history.Input{F: history.Write, Key: key, Value: "1"}), 0, history.OK, history.Output{})
}

func kv() models.Model {
	model, _ := models.Find("kv")
	return model
}

func TestUndecidedKeysMakeTheVerdictUnknown(t *testing.T) {
	h := new(history.History)
	appendWrite(h, "easy")
	appendHard(h, "hard")
	result := Linearizable(t.Context(), h, kv(), 20*time.Millisecond)
	if result.Verdict != Unknown || result.Keys != 2 || !slices.Equal(result.Undecided, []string{"hard"}) || result.Counterexample != nil {
		t.Errorf("got %+v, want the verdict unknown and the undecided key hard", result)
	}
	if got, want := result.String(), `undecided: out of time for 1 of 2 keys ("hard")`; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
	if violations := result.Violations(); len(violations) > 0 {
		t.Errorf("got violations %v, want none", violations)
	}
}

func TestSearchEndsAtTheDeadline(t *testing.T) {
	h := new(history.History)
	appendHard(h, "hard")
	const limit = 1_000_000
	ctx, stop := context.WithTimeout(t.Context(), time.Millisecond)
	defer stop()
	found := newSearch(unlimited(ctx), kv()).check(forPorcupine(h.Operations()), limit)
	if found.result != porcupine.Unknown || found.steps == limit {
		t.Errorf("got %+v, want unknown after fewer steps than the limit", found)
	}
}

func TestNothingIsDecidedAfterTheDeadline(t *testing.T) {
	h := new(history.History)
	appendWrite(h, "x")
	ctx, stop := context.WithCancel(t.Context())
	stop()
	s := newSearch(unlimited(ctx), kv())
	if _, undecided := s.decideAll(h.Operations(), byKey(h.Operations()), firstSteps); len(undecided) != 1 {
		t.Error("a search decided a key after its deadline")
	}
}

func TestHardKeyDoesNotHideAViolation(t *testing.T) {
	h := new(history.History)
	appendHard(h, "hard")
	appendWrite(h, "x")
	h.Return(h.Invoke(2, 0, history.Input{F: history.Read, Key: "x"}), 0, history.OK, history.Output{})
	if result := Linearizable(t.Context(), h, kv(), 0); result.Verdict != Violated || result.Counterexample.Key != "x" {
		t.Errorf("got %v, want a violation of key x", result)
	}
}

// A read of an old value among many operations of unknown outcome is too hard
// for Porcupine. Examining one answer after another finds most of them.
func TestHardViolationsAreFoundByExaminingReads(t *testing.T) {
	hard, found := 0, 0
	for seed := range 40 {
		s := newSearch(unlimited(t.Context()), kv())
		s.direct = nil
		for _, operations := range s.model.Partition(forPorcupine(stale(seed, 300, 20*choice.Percent).Operations())) {
			if s.check(operations, firstSteps*len(operations)).result != porcupine.Unknown {
				continue
			}
			hard++
			if _, result := s.decide(operations, firstSteps*len(operations)); result == porcupine.Illegal {
				found++
			}
		}
	}
	if hard < 10 || found < hard*9/10 {
		t.Errorf("%d keys were hard, and %d of them were found; want at least 10, and nine tenths of them", hard, found)
	}
}

// The search tries appends of unknown outcome in the order in which they were
// read, not in every order. Here it first tries the write of unknown outcome
// too early.
func TestAppendsOfUnknownOutcomeAreTriedInTheOrderRead(t *testing.T) {
	text, read := "1 write x w\n", ""
	for client := 2; client <= 12; client++ {
		value := string(rune('a' + client))
		text += fmt.Sprintf("%d append x %s\n", client, value)
		read += value
	}
	h := script(t, text+"20 read x\n20 ok "+read+"\n20 write x k\n20 ok\n20 append x w\n20 ok\n20 read x\n20 ok kw")
	if found := newSearch(unlimited(t.Context()), kv()).check(forPorcupine(h.Operations()), 100_000); found.result != porcupine.Ok {
		t.Errorf("got %v after %d steps, want linearizable", found.result, found.steps)
	}
}

// A search with few steps may end undecided, but is never wrong.
func TestFewStepsNeverGiveAWrongAnswer(t *testing.T) {
	good, bad := new(history.History), script(t, "1 append x a\n2 append x b\n1 ok\n2 ok\n1 append x c\n1 ok\n1 read x\n1 ok ac")
	appendHard(good, "x")
	reads := good.Operations()
	reads[len(reads)-1].Output = history.Output{Value: strings.Repeat("9876543210", 3), Found: true}
	for steps := range 60 {
		s := newSearch(unlimited(t.Context()), kv())
		if found := s.check(forPorcupine(bad.Operations()), steps); found.result == porcupine.Ok {
			t.Fatalf("%d steps: %v is called linearizable", steps, show(bad))
		}
		if found := s.check(forPorcupine(good.Operations()), steps); found.result == porcupine.Illegal {
			t.Fatalf("%d steps: %v is called not linearizable", steps, show(good))
		}
	}
}

func TestStringNamesAtMostTenUndecidedKeys(t *testing.T) {
	result := LinearizabilityResult{Verdict: Unknown, Keys: 20}
	for i := range 12 {
		result.Undecided = append(result.Undecided, fmt.Sprint(i))
	}
	if got, want := result.String(), `"8", "9" and 2 more)`; !strings.Contains(got, want) {
		t.Errorf("got %q, want it to contain %q", got, want)
	}
}

func TestLinearizablePanicsIfTheModelRefusesTheHistory(t *testing.T) {
	defer func() {
		if got := fmt.Sprint(recover()); !strings.Contains(got, "supports only read, write") {
			t.Errorf("got panic %q, want one that lists what the model supports", got)
		}
	}()
	register, _ := models.Find("register")
	Linearizable(t.Context(), script(t, "1 delete x\n1 ok"), register, 0)
}
