package checkers

import (
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"seedbed.example/models"
	"seedbed.example/sim/history"
)

func TestProofShowsBothSidesOfTheConflict(t *testing.T) {
	for _, c := range []struct {
		model, events, reason string
		operations            int
	}{
		{"consensus", "1 propose x B; 2 propose x C; 2 ok B; 1 ok C", `"C", but client 2 learned the decision "B"`, 2},
		{"consensus", "1 propose x B; 2 propose x C; 2 ok B; 3 read x; 3 ok C", `after client 2 had learned the decision "B"`, 2},
		{"consensus", "1 propose x B; 1 fail; 2 read x; 2 ok B", `client 1's proposal of "B" had failed`, 2},
		{"cas-register", "1 cas x a b; 1 ok refused; 2 read x; 2 ok b", `client 1's cas from "a" to "b" was refused`, 2},
		{"cas-register", "1 write x a; 1 ok; 2 write x b; 2 ok; 3 cas x a a; 3 ok done", `"a"`, 3},
		{"register", "2 read x; 2 ok b; 1 write x b; 1 ok", `before client 1's write of "b" began`, 2},
		{"queue", "1 enqueue x a; 1 fail; 2 dequeue x; 2 ok a", `client 1's enqueue of "a" had failed`, 2},
		{"queue", "2 dequeue x; 2 ok a; 1 enqueue x a; 1 ok", `before client 1's enqueue of "a" began`, 2},
	} {
		model, _ := models.Find(c.model)
		proof := Linearizable(t.Context(), script(t, strings.ReplaceAll(c.events, ";", "\n")), model, 0).Counterexample
		if proof == nil || !strings.Contains(proof.Reason, c.reason) || len(proof.Operations) != c.operations {
			t.Errorf("%s: want %d operations and %s, got %v", c.events, c.operations, c.reason, proof)
		}
	}
}

// checkSourceIsTold fails if the impossible answer seems to come from nowhere, although an operation has its value.
func checkSourceIsTold(t *rapid.T, c *Counterexample, h *history.History) {
	shown, ok := shownValue(&c.Unexplained)
	isSource := func(op history.Operation) bool {
		value, offers := offeredValue(&op)
		return offers && value == shown && input(&op).Key == c.Key && op.Invoked != c.Unexplained.Invoked
	}
	fromNowhere := strings.Contains(c.Reason, "no other operation") || strings.Contains(c.Reason, "no client had")
	if ok && shown != "" && fromNowhere && slices.ContainsFunc(h.Operations(), isSource) && len(c.Operations) == 1 {
		t.Fatalf("the proof hides where %q comes from: %v\n%s", shown, c, show(h))
	}
}
