package scenarios

import (
	"fmt"
	"strings"

	"seedbed.example/checkers"
	"seedbed.example/checkers/workload"
	"seedbed.example/models"
	"seedbed.example/sim"
)

// The steps of work that the check of one history may take, and those that each operation adds.
const checkSteps, stepsPerOperation = 30_000_000, 500

// Linearizable returns a [Setup.Check] that the history of w is linearizable by a model:
// the name of a built-in one, such as "register" or "kv", or one of your own that
// [models.New] returned. The verdict is unknown if that can't be decided within 30 million
// steps of [checkers.LinearizableInSteps], and 500 more for each operation.
func Linearizable[Model string | models.Model](w *sim.World, model Model) func() (checkers.Verdict, []checkers.Violation) {
	m, own := any(model).(models.Model)
	if !own {
		m = builtInModel(any(model).(string))
	}
	if run, ok := runOf(w); ok {
		run.model = m
	}
	return func() (checkers.Verdict, []checkers.Violation) {
		steps := checkSteps + stepsPerOperation*int64(w.History().Len())
		result := checkers.LinearizableInSteps(w.Context(), w.History(), m, steps)
		return result.Verdict, result.Violations()
	}
}

// Satisfies returns a [Setup.Check] that the history of w has a property of package workload:
//
//	Check: scenarios.Satisfies(w, workload.Set{}),
//
// The check panics if the history has an operation that the property is not about.
func Satisfies(w *sim.World, p workload.Property) func() (checkers.Verdict, []checkers.Violation) {
	return func() (checkers.Verdict, []checkers.Violation) {
		result, err := workload.Check(w.Context(), w.History(), p)
		if err != nil {
			panic(err.Error())
		}
		if run, ok := runOf(w); ok {
			run.Undecided(result.Reason)
		}
		return result.Verdict, result.Violations
	}
}

func builtInModel(id string) models.Model {
	m, ok := models.Find(id)
	if !ok {
		known := ids(models.All(), func(m models.Model) string { return m.ID })
		panic(fmt.Sprintf("there is no model %q: want one of %s", id, strings.Join(known, ", ")))
	}
	return m
}
