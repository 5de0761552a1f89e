package checkers

import (
	"context"
	"slices"

	"github.com/anishathalye/porcupine"

	"seedbed.example/models"
	"seedbed.example/sim/history"
)

// The checks of this package take shortcuts that Porcupine does not. This file asks Porcupine for a second opinion, which
// depends on none of those shortcuts.

// confirmWork is the allowance for a confirmation. The shrinker pays it for each failing run, and most need under 100.
const confirmWork = 200_000

// Porcupine is like [LinearizableInSteps], but a history holds only if Porcupine too finds an order of all its operations,
// within the same number of units of work. That is slower, and more often unknown.
func Porcupine(ctx context.Context, h *history.History, model models.Model, steps int64) LinearizabilityResult {
	result := LinearizableInSteps(ctx, h, model, steps)
	if result.Verdict != Holds {
		return result
	}
	a := limited(ctx, steps)
	for _, part := range model.Porcupine.Partition(forSecondOpinion(h.Operations(), model)) {
		switch findOrder(a, model, part) {
		case porcupine.Illegal:
			return result.disputed(keyOf(part), "Seedbed finds the history linearizable, and Porcupine does not")
		case porcupine.Unknown:
			result.Verdict, result.Undecided = Unknown, append(result.Undecided, keyOf(part))
		}
	}
	return result
}

// findOrder is askPorcupine for operations that probably have an order. Each operation of unknown outcome can double the
// search, so it first leaves out those that nothing has observed. An order of the others is one of all, with those at the end.
func findOrder(a *allowance, model models.Model, operations []porcupine.Operation) porcupine.CheckResult {
	if !model.General() {
		observed, _ := withoutUnobserved(operations, a)
		if askPorcupine(a, model, observed) == porcupine.Ok {
			return porcupine.Ok
		}
	}
	return askPorcupine(a, model, operations)
}

// confirmed returns the result with a counterexample, if Porcupine does not find an order of the operations that prove it.
func (r LinearizabilityResult) confirmed(ctx context.Context, model models.Model, c *Counterexample, proof []porcupine.Operation) LinearizabilityResult {
	switch askPorcupine(limited(ctx, confirmWork), model, proof) {
	case porcupine.Ok:
		return r.disputed(c.Key, "Porcupine finds an order for the counterexample of Seedbed ("+c.Reason+")")
	case porcupine.Illegal:
		c.Confirmation = "Porcupine confirms this violation."
	default:
		c.Confirmation = "Porcupine has used up its budget before it could confirm this violation."
	}
	r.Verdict, r.Counterexample = Violated, c
	return r
}

// disputed returns the result of a check on which the two checkers disagree.
func (r LinearizabilityResult) disputed(key, how string) LinearizabilityResult {
	r.Verdict, r.Undecided = Unknown, []string{key}
	r.Dispute = how + ". That is an error of Seedbed, unless the model's Step changes its arguments or is not deterministic"
	return r
}

// forSecondOpinion converts operations. The reads of a built-in model have no effect, so those without an answer are left out.
func forSecondOpinion(operations []history.Operation, model models.Model) []porcupine.Operation {
	if !model.General() {
		operations = slices.DeleteFunc(slices.Clone(operations), func(op history.Operation) bool { return !matters(&op) })
	}
	return withOutcomes(operations)
}

// askPorcupine lets Porcupine decide whether the operations of one partition are linearizable.
func askPorcupine(a *allowance, model models.Model, operations []porcupine.Operation) porcupine.CheckResult {
	var meter stateMeter
	var measured []any // which the meter needs alive
	var kept int64
	gaveUp := false
	counting := porcupine.Model{Init: model.Porcupine.Init, Equal: model.Porcupine.Equal, Hash: model.Porcupine.Hash}
	counting.Step = func(state, input, output any) (fits bool, after any) {
		gaveUp = gaveUp || a.expired() || kept > a.memory
		if gaveUp {
			return false, state // which soon ends the search
		}

		// Porcupine calls Step on a goroutine of its own, and may try an order that Seedbed has not.
		defer func() { gaveUp = recover() != nil }()
		fits, after = model.Porcupine.Step(state, input, output)
		if !fits && output == any(history.Unknown) { // it need not take effect
			fits, after = true, state
		}

		bytes := 0
		if fits { // Porcupine remembers the state with the set of operations so far
			bytes = len(operations)/8 + meter.add(after)
			measured = append(measured, after)
			kept += int64(entryOverhead + bytes)
		}
		a.spend(1, bytes)
		return fits, after
	}
	switch {
	case porcupine.CheckOperations(counting, operations):
		return porcupine.Ok
	case gaveUp:
		return porcupine.Unknown
	}
	return porcupine.Illegal
}
