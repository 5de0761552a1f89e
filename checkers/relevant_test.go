package checkers

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"seedbed.example/models"
	"seedbed.example/sim/history"
)

var namedOperation = regexp.MustCompile(`(client \d+'s|its) (write|append|enqueue|proposal|cas from|add|deposit|transfer|delete|dequeue)`)

// checkNamedAreListed fails if the reason names an operation that the printed counterexample lacks.
func checkNamedAreListed(t *rapid.T, c *Counterexample, h *history.History) {
	why := strings.TrimPrefix(c.Reason, answerOf(&c.Unexplained))
	isNamedAndListed := func(op history.Operation) bool {
		name := mention(&op)
		if op.Client == c.Unexplained.Client {
			_, what, _ := strings.Cut(name, "'s ")
			name = "its " + what
		}
		return strings.Contains(why, name) && strings.Contains(c.Lines(), c.line(&op, timeUnit(c.Operations)))
	}
	if namedOperation.MatchString(why) && !slices.ContainsFunc(c.Operations, isNamedAndListed) {
		t.Fatalf("the reason names an operation that is not listed: %v\n%s", c, show(h))
	}
}

// A past that a write has erased changes neither the reason nor the size of a counterexample.
func TestErasedPastIsInNoProof(t *testing.T) {
	model, _ := models.Find("cas-register")
	const erase = "9 write x 7; 9 ok; "
	pasts := []string{
		"1 cas x 8 7; 1 fail; ", "1 write x 7; 1 fail; ", "1 write x 7; 1 ok; ", "1 write x 8; 1 ok; 1 cas x 8 7; 1 ok done; ",
		"1 write x 5; 1 ok; 1 cas x 8 7; 1 ok refused; ", "1 write x 8; 1 ok; 2 read x; 2 ok 8; ", "1 cas x 3 4; 1 unknown; 1 cas x 4 3; 1 unknown; ",
	}
	presents := []string{
		"1 write x 8; 1 ok; 2 read x; 2 ok 7", "1 cas x 7 8; 1 ok done; 2 read x; 2 ok 7", "1 cas x 7 8; 1 ok done; 2 cas x 7 6; 2 ok done",
		"1 cas x 7 8; 1 ok refused", "1 write x 8; 2 read x; 2 ok 8; 2 read x; 2 ok 7; 1 ok",
	}
	proofOf := func(events string) *Counterexample {
		return Linearizable(t.Context(), script(t, strings.ReplaceAll(events, ";", "\n")), model, 0).Counterexample
	}
	rapid.Check(t, func(t *rapid.T) {
		past := strings.Join(rapid.SliceOfN(rapid.SampledFrom(pasts), 1, 8).Draw(t, "past"), "")
		present := erase + rapid.SampledFrom(presents).Draw(t, "present")
		got, want := proofOf(past+present), proofOf(present)
		if len(got.Operations) != len(want.Operations) || got.cited != 0 && got.cited <= uint64(strings.Count(past, ";")) {
			t.Fatalf("got %v\nwant as in %v", got, want)
		}
	})
}

func TestLongProofListsTheOperationThatItsReasonNames(t *testing.T) {
	h := script(t, "1 write x 7\n1 fail\n"+strings.Repeat("1 write x 1\n1 ok\n", 20)+"2 read x\n2 ok 7")
	all := h.Operations()
	c := &Counterexample{Operations: all, Unexplained: all[len(all)-1]}
	c.Kind, c.Reason = explain(c, all)
	got := c.String()
	if !strings.Contains(got, `write of "7" had failed`) || !strings.Contains(got, `"7" -> failed  [0s, 1ms]`) {
		t.Error(got)
	}
}
