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

// withOutcomes converts all operations that may have taken effect.
func withOutcomes(operations []history.Operation) (all []porcupine.Operation) {
	for i := range operations {
		if op := &operations[i]; op.Outcome != history.Failed {
			all = append(all, converted(op))
		}
	}
	return all
}
