package checkers

import (
	"slices"
	"strings"

	"github.com/anishathalye/porcupine"

	"seedbed.example/sim/history"
)

// withoutUnobserved leaves out the operations of unknown outcome whose effect
// no other operation can have observed. It reports whether the rest is
// equivalent: linearizable if and only if all operations are.
//
// The effect of a write or an append is observed only by an operation that
// shows its value: a read that contains it, or a compare-and-swap that expects
// such a text. Otherwise nothing between it and the next write depends on it,
// except a refused compare-and-swap, which may have been refused because of it.
// A delete is observed by a read that finds nothing, and by appends, which then
// start from nothing. A proposal is observed by an operation that returns its
// value, and an enqueue by the dequeue that returns its value. Dequeues and
// operations on amounts may be observed by any operation.
func withoutUnobserved(operations []porcupine.Operation, a *allowance) (rest []porcupine.Operation, equivalent bool) {
	if !slices.ContainsFunc(operations, func(op porcupine.Operation) bool { return !known(op.Output) }) {
		return operations, true
	}
	e := evidenceOf(operations)
	rest = make([]porcupine.Operation, 0, len(operations))
	for i := range operations {
		if op := &operations[i]; known(op.Output) || a.expired() || e.mayShow(op.Input.(history.Input), a) {
			rest = append(rest, *op)
		}
	}
	return rest, len(rest) == len(operations) || !e.refused
}

// evidence is what the answers on one key reveal about the effects of other
// operations.
type evidence struct {
	texts   []string // read, decided, dequeued, or expected by a compare-and-swap
	nothing bool     // a read found nothing
	appends bool     // there is an append
	refused bool     // a compare-and-swap was refused
}

func evidenceOf(operations []porcupine.Operation) evidence {
	var e evidence
	for i := range operations {
		op := &operations[i]
		switch in := op.Input.(history.Input); in.F {
		case history.Read:
			out := op.Output.(history.Output)
			e.texts = append(e.texts, out.Value)
			e.nothing = e.nothing || !out.Found
		case history.CAS:
			e.texts = append(e.texts, in.Old)
			e.refused = e.refused || refused(op.Input, op.Output)
		case history.Append:
			e.appends = true
		case history.Propose, history.Dequeue:
			if out, known := op.Output.(history.Output); known {
				e.texts = append(e.texts, out.Value)
			}
		}
	}
	return e
}

// mayShow reports whether an operation may have observed the effect of in.
func (e *evidence) mayShow(in history.Input, a *allowance) bool {
	switch in.F {
	case history.Delete:
		return e.nothing || e.appends
	case history.Dequeue, history.Add, history.Deposit, history.Transfer:
		return true
	}
	searched := 0
	shown := slices.ContainsFunc(e.texts, func(text string) bool {
		searched += bytesPerUnit/8 + len(text)
		return text == in.Value || e.appends && strings.Contains(text, in.Value)
	})
	a.spend(0, searched)
	return shown
}
