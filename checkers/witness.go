package checkers

import (
	"cmp"
	"fmt"
	"slices"

	"seedbed.example/sim/history"
)

// The fewest operations that are not linearizable can mislead. Without a proposal that has lost, or a compare-and-swap
// that was refused, its value seems to come from nowhere, although the conflict is between two answers.

// addWitnesses adds to a counterexample the operations whose values its answers show, and which have answered that
// they had no effect. So they make it no easier to linearize. Operations are all on its key.
func addWitnesses(c *Counterexample, operations []history.Operation) {
	hidden := make(map[string]bool)
	for i := range c.Operations {
		if value, ok := shownValue(&c.Operations[i]); ok {
			hidden[value] = true
		}
	}
	for i := range c.Operations {
		if value, ok := offeredValue(&c.Operations[i]); ok {
			delete(hidden, value)
		}
	}
	for i := range operations {
		op := &operations[i]
		value, ok := offeredValue(op)
		if !ok || !hidden[value] || op.Outcome != history.OK || op.Invoked > c.Unexplained.Returned {
			continue
		}
		if hasNoEffect(new(converted(op))) {
			c.Operations = append(c.Operations, *op)
			delete(hidden, value)
		}
	}
	slices.SortFunc(c.Operations, func(a, b history.Operation) int { return cmp.Compare(a.Invoked, b.Invoked) })
}

// shownValue returns the value that an operation has found.
func shownValue(op *history.Operation) (string, bool) {
	out, answered := op.Output.(history.Output)
	if !answered || op.Outcome != history.OK {
		return "", false
	}
	if function(op.Input) == history.CAS {
		return input(op).Old, out.Applied
	}
	return out.Value, out.Found
}

// offeredValue returns the value that an operation has tried to store.
func offeredValue(op *history.Operation) (string, bool) {
	switch function(op.Input) {
	case history.Write, history.Append, history.Propose, history.Enqueue:
		return input(op).Value, true
	case history.CAS:
		// A value does not come from a compare-and-swap that expects it. An empty one may, if the key was missing.
		in := input(op)
		return in.Value, in.Value != in.Old || in.Value == ""
	}
	return "", false
}

// cite names an operation in the reason. It makes the operation a part of the counterexample, so that the reader finds it
// there. One that was not a part has failed, was refused or began after the answer, so the violation remains.
func (c *Counterexample) cite(op *history.Operation) string {
	c.cited = op.Invoked
	i, found := slices.BinarySearchFunc(c.Operations, op.Invoked, func(other history.Operation, call uint64) int {
		return cmp.Compare(other.Invoked, call)
	})
	if !found {
		c.Operations = slices.Insert(c.Operations, i, *op)
	}
	return mention(op)
}

// impossibleSource explains that each operation with the value of an answer has failed, was refused or came too late.
// It returns "" if there is none, or if one of them can have stored the value.
func impossibleSource(c *Counterexample, operations []history.Operation) string {
	observer := &c.Unexplained
	shown, ok := shownValue(observer)
	if !ok {
		return ""
	}
	var source *history.Operation
	var format string
	for i := range operations {
		op := &operations[i]
		value, ok := offeredValue(op)
		switch {
		case !ok || value != shown, op.Invoked == observer.Invoked && function(op.Input) == history.CAS:
		case op.Invoked > observer.Returned:
			source, format = cmp.Or(source, op), cmp.Or(format, " before %s began")
		case op.Outcome == history.Failed:
			source, format = op, ", but %s had failed"
		case refused(op.Input, op.Output):
			source, format = op, ", but %s was refused"
		default:
			return ""
		}
	}
	if source == nil {
		return ""
	}
	return fmt.Sprintf(format, c.cite(source))
}
