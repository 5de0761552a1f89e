package checkers

import (
	"context"
	"slices"

	"github.com/anishathalye/porcupine"

	"seedbed.example/models"
	"seedbed.example/sim/history"
)

// checkGenerally is [Linearizable] for a model that is general: see
// [models.Model.General].
func checkGenerally(ctx context.Context, a *allowance, h *history.History, model models.Model) LinearizabilityResult {
	left := model.Porcupine.Partition(withOutcomes(h.Operations()))
	left = slices.DeleteFunc(left, func(part []porcupine.Operation) bool { return len(part) == 0 })
	result := LinearizabilityResult{Verdict: Holds, Keys: len(left)}
	for s, steps := newOrderSearch(a, model), firstSteps; len(left) > 0 && !a.expired(); steps = times(steps, 10) {
		var shortest *generalFailure
		left = slices.DeleteFunc(left, func(operations []porcupine.Operation) bool {
			workBefore := a.work
			decision := s.decide(model.Porcupine.Init(), operations, times(steps, len(operations)))
			if decision == porcupine.Illegal && (shortest == nil || len(operations) < len(shortest.operations)) {
				shortest = &generalFailure{operations, s.furthest, workBefore - a.work}
			}
			return decision != porcupine.Unknown
		})
		if shortest != nil {
			// The operations of the counterexample may need the state that earlier ones have left.
			return result.confirmed(ctx, model, explainGenerally(ctx, model, *shortest, h.Operations()), shortest.begun())
		}
	}
	for _, operations := range left {
		result.Verdict = Unknown
		result.Undecided = append(result.Undecided, keyOf(operations))
	}
	return result
}

// withOutcomes converts operations as [converted] does, but keeps all that may have
// taken effect, and marks unknown outcomes as [models.New] describes.
func withOutcomes(operations []history.Operation) []porcupine.Operation {
	var converted []porcupine.Operation
	for i := range operations {
		op := &operations[i]
		c := porcupine.Operation{ClientId: op.Client, Input: op.Input, Output: history.Unknown, Call: int64(op.Invoked), Return: never}
		if op.Outcome == history.OK {
			c.Output, c.Return = op.Output, int64(op.Returned)
		}
		if op.Outcome != history.Failed {
			converted = append(converted, c)
		}
	}
	return converted
}
