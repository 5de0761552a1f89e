package history

import (
	"slices"
	"testing"
)

func TestOnlyAnAnswerThatShowsAnUpdateIsTelling(t *testing.T) {
	read, nothing := Input{F: Read}, Output{}
	found := func(value string) Output { return Output{Value: value, Found: true} }
	appending, reading := Transaction(Step{F: Append, Key: "x", Value: "1"}), Transaction(Step{Key: "x"})
	list := func(elements ...string) Output {
		return Output{Value: Transaction(Step{Key: "x", Value: List(elements...), Found: true}).Value}
	}
	for name, c := range map[string]struct {
		update  Input
		outcome Outcome
		query   Input
		answer  Output
		want    bool
	}{
		"a write that timed out is read": {Input{F: Write, Value: "1"}, Unknown, read, found("1"), true},
		"a write is not read":            {Input{F: Write, Value: "1"}, Unknown, read, nothing, false},
		"a write is echoed":              {read, Failed, Input{F: Write, Value: "1"}, found("1"), false},
		"a write returns the old value":  {Input{F: Write, Value: "1"}, OK, Input{F: Write, Value: "2"}, found("1"), true},
		"a counter is only read":         {read, Failed, read, found("0"), false},
		"an add fails":                   {Input{F: Add, Amount: 1}, Failed, read, found("0"), false},
		"an add that timed out is read":  {Input{F: Add, Amount: 1}, Unknown, read, found("1"), true},
		"an add succeeds":                {Input{F: Add, Amount: 1}, OK, read, found("1"), true},
		"an insert times out":            {Input{F: Insert, Value: "1"}, Unknown, read, Elements(), false},
		"a transfer is declined":         {Input{F: Transfer, Amount: 1}, OK, read, found("a=5"), false},
		"a queue is empty":               {Input{F: Enqueue, Value: "1"}, Failed, Input{F: Dequeue}, nothing, false},
		"a queue has a value":            {Input{F: Enqueue, Value: "1"}, OK, Input{F: Dequeue}, found("1"), true},
		"a list is empty":                {appending, Failed, reading, list(), false},
		"a list has an element":          {appending, Unknown, reading, list("1"), true},
	} {
		var h History
		var answer any
		if c.outcome == OK {
			answer = nothing
		}
		h.Return(h.Invoke(1, 0, c.update), 1, c.outcome, answer)
		h.Return(h.Invoke(2, 2, c.query), 3, OK, c.answer)
		got := slices.Collect(checked{&h}.Telling(false))
		if slices.Contains(got, 1) != c.want || slices.Contains(got, 0) {
			t.Errorf("%s: the telling operations are %v", name, got)
		}
	}
}
