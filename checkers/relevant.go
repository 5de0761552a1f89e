package checkers

import (
	"slices"

	"github.com/anishathalye/porcupine"

	"seedbed.example/sim/history"
)

// The minimizer only weakens a history, so it keeps some operations that can't matter to the impossible answer.

// onlyObserved drops the operations of unknown outcome from which no chain of values leads to an answer, such as two
// compare-and-swaps that only expect each other's values. At is when the impossible answer returned.
func (m *minimizer) onlyObserved(needed []porcupine.Operation, at int64) []porcupine.Operation {
	appends := evidenceOf(needed).appends
	var e evidence
	var rest []porcupine.Operation
	for before := -1; before < len(rest) && !m.expired(); {
		before = len(rest)
		rest = slices.DeleteFunc(slices.Clone(needed), func(op porcupine.Operation) bool {
			return !known(op.Output) && !e.mayShow(op.Input.(history.Input), m.allowance)
		})
		e = evidenceOf(rest)
		e.appends = appends
	}
	// An earlier compare-and-swap may have been refused because of a value that nobody has seen.
	if len(rest) == len(needed) || m.expired() || m.ask(until(rest, at-1)) != porcupine.Ok {
		return needed
	}
	return rest
}

// dropOverwritten drops the operations that had returned before a write or a delete began which hides them from all other
// answers. The last source of the impossible value stays, or that value would seem to come from nowhere.
func (m *minimizer) dropOverwritten(c *Counterexample) {
	shown, hasValue := shownValue(&c.Unexplained)
	candidates := c.Operations
	for i := range c.Operations {
		value, offers := offeredValue(&c.Operations[i])
		if hasValue && offers && value == shown {
			candidates = c.Operations[:i+1]
		}
	}
	for _, write := range slices.Backward(candidates) {
		isOver := func(op history.Operation) bool { return end(&op) < int64(write.Invoked) }
		maySeeEarlier := func(op history.Operation) bool {
			return op.Outcome == history.OK && !overwrites(&op) && !isOver(op) && op.Invoked < write.Returned
		}
		if !overwrites(&write) || m.left <= 0 {
			continue
		}
		m.left -= len(c.Operations) // or a long proof would take quadratic time
		if slices.ContainsFunc(c.Operations, maySeeEarlier) {
			continue
		}
		rest := slices.DeleteFunc(slices.Clone(c.Operations), isOver)
		at := int64(c.Unexplained.Returned)
		question := until(withOutcomes(rest), at)

		// The violation may be that an operation of unknown outcome would have to take effect both before and after.
		if len(rest) < len(c.Operations) && m.fails(question) {
			// Some were only needed to rule out what the dropped ones might have done.
			isNeeded := callsOf(m.onlyObserved(m.reduce(question, at), at))
			c.Operations = slices.DeleteFunc(rest, func(op history.Operation) bool { return !isNeeded[int64(op.Invoked)] })
		}
		return
	}
}

// overwrites reports whether an operation has certainly left a state that does not depend on the one before.
func overwrites(op *history.Operation) bool {
	return op.Outcome == history.OK && (function(op.Input) == history.Write || function(op.Input) == history.Delete)
}
