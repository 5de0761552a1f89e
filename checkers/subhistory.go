package checkers

import (
	"slices"
	"strings"

	"github.com/anishathalye/porcupine"

	"seedbed.example/sim/history"
)

// The functions in this file derive weaker histories from operations on one
// key: if the operations are linearizable, the weaker history is too.

// until returns the history as it was known when an operation returned at the
// time at. Operations that had not returned by then have an unknown outcome.
func until(operations []porcupine.Operation, at int64) []porcupine.Operation {
	called := 0
	for i := range operations {
		if operations[i].Call < at {
			called++
		}
	}
	begun := make([]porcupine.Operation, 0, called)
	for i := range operations {
		op := &operations[i]
		if op.Return <= at {
			begun = append(begun, *op)
		} else if op.Call < at && function(op.Input) != history.Read {
			begun = append(begun, withUnknownOutcome(op))
		}
	}
	return begun
}

func withUnknownOutcome(op *porcupine.Operation) porcupine.Operation {
	weaker := *op
	weaker.Output, weaker.Return = nil, never
	return weaker
}

// weaken weakens those of operations[from:to] that may be weakened: it removes
// an operation without effect, and gives any other an unknown outcome.
func weaken(operations []porcupine.Operation, from, to int, may func(*porcupine.Operation) bool) (weaker []porcupine.Operation, changed bool) {
	weaker = slices.Clone(operations[:from])
	for i := range operations[from:to] {
		switch op := &operations[from+i]; {
		case !may(op):
			weaker = append(weaker, *op)
		case hasNoEffect(op):
			changed = true
		default:
			weaker, changed = append(weaker, withUnknownOutcome(op)), true
		}
	}
	return append(weaker, operations[to:]...), changed
}

// hasNoEffect reports whether an operation left the state as it was.
func hasNoEffect(op *porcupine.Operation) bool {
	if function(op.Input) == history.Read || refused(op.Input, op.Output) {
		return true
	}
	out, known := op.Output.(history.Output)
	switch in := op.Input.(history.Input); in.F {
	case history.Propose:
		return known && out.Value != in.Value // another value had been decided
	case history.Dequeue:
		return known && !out.Found
	default:
		return false
	}
}

// otherReads selects the operations without effect, except the one that
// returned at the time at.
func otherReads(at int64) func(*porcupine.Operation) bool {
	return func(op *porcupine.Operation) bool { return op.Return != at && hasNoEffect(op) }
}

// onlyRelated removes the reads whose text has nothing in common with that of
// the operation that returned at the time at.
func onlyRelated(operations []porcupine.Operation, at int64) []porcupine.Operation {
	var text string
	for i := range operations {
		if op := &operations[i]; op.Return == at {
			text = observedText(op)
		}
	}
	weaker, _ := weaken(operations, 0, len(operations), func(op *porcupine.Operation) bool {
		other := observedText(op)
		related := text != "" && other != "" && (strings.Contains(text, other) || strings.Contains(other, text))
		return op.Return != at && hasNoEffect(op) && !related
	})
	return weaker
}

// observedText returns the text that an operation found.
func observedText(op *porcupine.Operation) string {
	switch in := op.Input.(history.Input); {
	case in.F == history.CAS:
		return in.Old
	case known(op.Output):
		return op.Output.(history.Output).Value
	default:
		return ""
	}
}

// keyOf returns the key that all operations are on. It returns "" if they are on several keys, or
// of another type than [history.Input].
func keyOf(operations []porcupine.Operation) string {
	first, _ := operations[0].Input.(history.Input)
	for _, op := range operations {
		if in, _ := op.Input.(history.Input); in.Key != first.Key {
			return ""
		}
	}
	return first.Key
}
