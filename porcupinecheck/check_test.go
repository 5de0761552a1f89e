package porcupinecheck

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"github.com/anishathalye/porcupine"

	"seedbed.example/checkers"
)

var counter = porcupine.Model{
	Init:              func() any { return 0 },
	Step:              func(n, _, output any) (bool, any) { return output.(int) == n, n.(int) + 1 },
	DescribeOperation: func(_, output any) string { return fmt.Sprint("ticket ", output.(int)) },
}

func TestBadInputIsAnError(t *testing.T) {
	call, end := porcupine.Event{Id: 7}, porcupine.Event{Id: 7, Kind: porcupine.ReturnEvent}
	errorOf := func(_ *Result, err error) string { return fmt.Sprint(err) }
	for want, got := range map[string]string{
		"want the field Init":                errorOf(Operations(t.Context(), porcupine.Model{}, nil)),
		"has Call 5 and Return 0":            errorOf(Operations(t.Context(), counter, []porcupine.Operation{{Call: 5}})),
		"event 2 is a call without a return": errorOf(Events(t.Context(), counter, []porcupine.Event{call, end, call})),
		"event 0 is a return without a call": errorOf(Events(t.Context(), counter, []porcupine.Event{end, call})),
		"events 0 and 1 are both calls":      errorOf(Events(t.Context(), counter, []porcupine.Event{call, call})),
	} {
		if !strings.Contains(got, want) {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

// A step that gives up because its context has ended does not say that the answer is impossible.
func TestInterruptedStepIsNoViolation(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	m := counter
	m.StepContext = func(ctx context.Context, state, _, _ any) (bool, any) {
		cancel()
		return ctx.Err() == nil, state
	}
	result, err := Operations(ctx, m, []porcupine.Operation{{Output: 0}})
	if err != nil || result.Verdict != checkers.Unknown {
		t.Errorf("got %v, %v, want unknown", result, err)
	}
}

func TestProofs(t *testing.T) {
	var long []porcupine.Operation
	for i := range 20_000 {
		long = append(long, porcupine.Operation{Output: i, Call: int64(i), Return: int64(i + 2)})
	}
	long[15_000].Output = 14_999
	// The second answer is impossible only because the first one is wrong.
	wrongButSlow := []porcupine.Operation{{Output: 99, Call: 1, Return: 9}, {Output: 1, Call: 2, Return: 3}}
	for _, test := range []struct{ history, proof []porcupine.Operation }{
		{long, long[14_999:15_003]},
		{wrongButSlow, wrongButSlow},
	} {
		result, err := Operations(t.Context(), counter, test.history)
		if err != nil || !reflect.DeepEqual(result.Proof, test.proof) {
			t.Errorf("got %v, %v, want the proof %v", result, err, test.proof)
		}
	}
}

// A slow client gets a ticket that another has taken hundreds of operations ago.
func TestLongProofPrintsItsWrongAnswer(t *testing.T) {
	operations := []porcupine.Operation{{ClientId: 1, Output: 3, Call: 0, Return: 1000}}
	for i := range 300 {
		operations = append(operations, porcupine.Operation{Output: i, Call: int64(2*i + 1), Return: int64(2*i + 2)})
	}
	result, err := Operations(t.Context(), counter, operations)
	if err != nil {
		t.Fatal(err)
	}
	got := result.String()
	if !strings.Contains(got, "earlier operations)\n  client 1: ticket 3  [0, 1000]\n") {
		t.Errorf("want a count and then the wrong answer, got\n%s", got)
	}
}

func TestPartitionAndPageHaveTheUsersValues(t *testing.T) {
	const now = 1_800_000_000_000_000_000
	operations := []porcupine.Operation{
		{ClientId: 4, Output: 1, Call: now + 5, Return: now + 77, Metadata: "on the leader"},
		{ClientId: -1, Output: 0, Call: now, Return: now + 5},
	}
	m := counter
	m.Partition = func(got []porcupine.Operation) [][]porcupine.Operation {
		if !reflect.DeepEqual(got, operations) {
			t.Errorf("Partition got %v, want %v", got, operations)
		}
		return [][]porcupine.Operation{got}
	}
	result, err := Operations(t.Context(), m, operations)
	if err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(t.TempDir(), "page.html")
	if err := result.WritePage(path); err != nil {
		t.Fatal(err)
	}
	page, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{`"ticket 1 (on the leader)"`, `"2 operations, linearizable"`, `"end":77,`} {
		if !strings.Contains(string(page), want) {
			t.Errorf("the page lacks %s", want)
		}
	}
}
