package workload

import (
	"cmp"
	"slices"

	"seedbed.example/sim/history"
)

type operation = history.Operation

func input(op *operation) history.Input {
	in, _ := op.Input.(history.Input)
	return in
}

func output(op *operation) history.Output {
	out, _ := op.Output.(history.Output)
	return out
}

// answered reports whether an operation has the function f and has succeeded.
func answered(op *operation, f history.Function) bool {
	return op.Outcome == history.OK && input(op).F == f
}

// precedes reports whether a had certainly taken effect when b was called. Either may be nil.
func precedes(a, b *operation) bool {
	return a != nil && b != nil && a.Outcome == history.OK && a.Returned < b.Invoked
}

// mayAffect reports whether the effect of a, which may be nil, can show in the answer of b.
func mayAffect(a, b *operation) bool {
	return a != nil && a.Outcome != history.Failed && a.Invoked < b.Returned
}

// firstReturned returns the one of two operations that returned first; a may be nil.
func firstReturned(a, b *operation) *operation {
	if a == nil || b.Returned < a.Returned {
		return b
	}
	return a
}

// byReturn returns the operations that succeeded, in the order of their returns.
func byReturn(c *check, operations []*operation) (ok []*operation) {
	for _, op := range each(c, operations) {
		if op.Outcome == history.OK {
			ok = append(ok, op)
		}
	}
	slices.SortFunc(ok, func(a, b *operation) int { return cmp.Compare(a.Returned, b.Returned) })
	return ok
}

// elementsOf returns the elements in the answer to a read or a drain.
func (c *check) elementsOf(op *operation) []string {
	if !output(op).Found {
		return nil
	}
	elements, err := history.ParseElements(output(op).Value)
	if err != nil {
		c.refuse(op, err)
	}
	return elements
}

// whyUnexpected ends a sentence about a value that nothing explains. Attempt is an operation with it, or nil.
func whyUnexpected(attempt *operation, verb string) string {
	switch {
	case attempt == nil:
		return "which nobody " + verb
	case attempt.Outcome == history.Failed:
		return "although its " + input(attempt).F.String() + " failed"
	default:
		return "before anybody " + verb + " it"
	}
}

// earliestAttempt returns the one of two operations with the same value that can take effect first. The
// operation a, which may be nil, was called before b.
func earliestAttempt(a, b *operation) *operation {
	if a == nil || a.Outcome == history.Failed {
		return b
	}
	return a
}
