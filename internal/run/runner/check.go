package runner

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"seedbed.example/checkers"
	"seedbed.example/checkers/workload"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/internal/run/surroundings"
	"seedbed.example/models"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// The steps of work that the check of one history may take, and those that each operation adds.
const checkSteps, stepsPerOperation = 30_000_000, 500

// Linearizable is scenarios.Linearizable, which has its documentation.
func Linearizable[Model string | models.Model](w *sim.World, model Model) func() (checkers.Verdict, []checkers.Violation) {
	return linearizableBy("scenarios.Linearizable", checkers.LinearizableInSteps, w, model)
}

// Porcupine is scenarios.Porcupine, which has its documentation.
func Porcupine[Model string | models.Model](w *sim.World, model Model) func() (checkers.Verdict, []checkers.Violation) {
	return linearizableBy("scenarios.Porcupine", checkers.Porcupine, w, model)
}

// A linearizabilityCheck decides a history within a number of steps.
type linearizabilityCheck func(context.Context, *history.History, models.Model, int64) checkers.LinearizabilityResult

func linearizableBy(name string, check linearizabilityCheck, w *sim.World, model any) func() (checkers.Verdict, []checkers.Violation) {
	m, own := model.(models.Model)
	if !own {
		m = builtInModel(model.(string))
	}
	results := checkResultsOf((*engine.World)(w))
	results.model = m
	results.CheckEarly(func(h *history.History) bool {
		// Operations under way have no output yet. A user's model need not support that unless its clients give up.
		if own && m.General() && !slices.ContainsFunc(h.Operations(), wasGivenUp) {
			return false
		}
		steps := stepsPerOperation * int64(h.Len()) // a look that does not decide at once is not worth more
		return checkers.LinearizableInSteps(w.Context(), h, m, steps).Verdict == checkers.Violated
	})
	made := results.add(name)
	return func() (checkers.Verdict, []checkers.Violation) {
		steps := checkSteps + stepsPerOperation*int64(w.History().Len())
		result := check(w.Context(), w.History(), m, steps)
		if result.Dispute != "" {
			results.Undecided(result.Dispute)
		}
		made.called, made.found = true, result.Violations()
		return result.Verdict, made.found
	}
}

func wasGivenUp(op history.Operation) bool { return op.Outcome == history.Unknown && op.Returned != 0 }

// Satisfies is scenarios.Satisfies, which has its documentation.
func Satisfies(w *sim.World, p workload.Property) func() (checkers.Verdict, []checkers.Violation) {
	results := checkResultsOf((*engine.World)(w))
	switch p.(type) {
	case workload.Kafka, workload.UniqueIDs: // the others go by final reads
		results.CheckEarly(func(h *history.History) bool {
			result, err := workload.Check(w.Context(), h, p)
			return err == nil && slices.ContainsFunc(result.Violations, isFinal)
		})
	}
	made := results.add("scenarios.Satisfies")
	return func() (checkers.Verdict, []checkers.Violation) {
		result, err := workload.Check(w.Context(), w.History(), p)
		if err != nil {
			panic(err.Error())
		}
		results.Undecided(result.Reason)
		made.called, made.found = true, result.Violations
		return result.Verdict, result.Violations
	}
}

// isFinal reports whether no later operation can mend a violation of a log or of unique IDs. A record that seems lost
// may still be polled.
func isFinal(v checkers.Violation) bool { return v.Kind != "lost write" }

func builtInModel(id string) models.Model {
	m, ok := models.Find(id)
	if !ok {
		known := ids(models.All(), func(m models.Model) string { return m.ID })
		panic(fmt.Sprintf("there is no model %q: want one of %s", id, strings.Join(known, ", ")))
	}
	return m
}

// checkResults are what the checks of this package have learned about a world. It is the driver of a world that a test
// runs by itself, and a part of the driver of any other.
type checkResults struct {
	model     models.Model
	undecided string
	made      []*madeCheck
	errors    []clientError // the first ones of the clients

	early  []func(*history.History) bool // see CheckEarly
	doomed bool                          // one of them has returned true
}

// Undecided implements [surroundings.Driver].
func (c *checkResults) Undecided(why string) { c.undecided = why }

func checkResultsOf(w *engine.World) *checkResults {
	around := surroundings.Of(w)
	switch driver := around.Driver.(type) {
	case *run:
		return &driver.checkResults
	case *drivenRun:
		return &driver.checkResults
	case *checkResults:
		return driver
	}
	results := new(checkResults)
	around.Driver = results
	return results
}

// A madeCheck is what one of those checks has done.
type madeCheck struct {
	name   string // of the function that has made it
	called bool
	found  []checkers.Violation // in its last call
}

// add notes that the test has made a check.
func (c *checkResults) add(name string) *madeCheck {
	made := &madeCheck{name: name}
	c.made = append(c.made, made)
	return made
}

// violations returns those of the first check that has any.
func (c *checkResults) violations() []checkers.Violation {
	for _, made := range c.made {
		if len(made.found) > 0 {
			return made.found
		}
	}
	return nil
}

// noteDropped is for a run that holds. A test may have its reasons to accept a violation, so that changes no verdict.
func (c *checkResults) noteDropped(e *evidence.Evidence) {
	found := c.violations()
	if len(found) > 0 {
		e.Omit(found[0].Checker + ", because the test has dropped a violation that this check returned")
	}
}
