package checkers

import (
	"fmt"
	"strings"
)

// A Saga is a transaction in several steps, each of which can be compensated
// (Garcia-Molina and Salem, "Sagas", 1987).
type Saga struct {
	ID    string   // the name by which records refer to it
	Steps []string // the names of its steps, without duplicates
}

// A SagaRecord records that a step or its compensation took effect. Do not
// record requests without effect, such as a duplicate, or a compensation that
// found nothing to undo.
type SagaRecord struct {
	Saga, Step  string // the ID of the saga, and the name of its step
	Compensated bool   // the compensation took effect, not the step
}

// AllOrCompensated checks that each saga ended with all steps done, or with no
// step done that was not compensated. Pass only sagas that should have ended.
// Records are in the order in which they took effect. Steps and compensations
// may come in any order.
//
// Kinds:
//   - "half done": at the end some steps are done, and others are not or were
//     compensated. Reported once per saga.
//   - "done again": a step was done twice, or after its compensation, as by a
//     request that the compensation has overtaken.
//   - "compensated without cause": a step was compensated that was not done, or
//     that was compensated before.
//   - "no such step": there is a record of an undeclared saga or step.
//
// AllOrCompensated takes linear time.
func AllOrCompensated(sagas []Saga, records []SagaRecord) []Violation {
	c := sagaChecker{states: make(map[sagaStep]stepState)}
	for _, saga := range sagas {
		for _, step := range saga.Steps {
			c.states[sagaStep{saga.ID, step}] = notDone
		}
	}
	for _, r := range records {
		c.apply(r)
	}
	for _, saga := range sagas {
		c.end(saga)
	}
	return c.found
}

type sagaStep struct{ saga, step string }

type stepState string

const (
	undeclared  stepState = ""
	notDone     stepState = "not done"
	done        stepState = "done"
	compensated stepState = "compensated"
)

type sagaChecker struct {
	states map[sagaStep]stepState
	found  []Violation
}

func (c *sagaChecker) report(saga, kind, format string, values ...any) {
	c.found = append(c.found, Violation{Checker: "compensation", Kind: kind, About: saga, Message: fmt.Sprintf(format, values...)})
}

// apply applies one record.
func (c *sagaChecker) apply(r SagaRecord) {
	step := sagaStep{r.Saga, r.Step}
	before, after := c.states[step], done
	if r.Compensated {
		after = compensated
	}
	switch {
	case before == undeclared:
		c.report(r.Saga, "no such step", "saga %q: %q was %s, but the saga has no such step", r.Saga, r.Step, after)
		return
	case before == done && after == done:
		c.report(r.Saga, "done again", "saga %q: %q was done twice", r.Saga, r.Step)
	case before == compensated && after == done:
		c.report(r.Saga, "done again", "saga %q: %q was done after its compensation", r.Saga, r.Step)
	case before == notDone && after == compensated:
		c.report(r.Saga, "compensated without cause", "saga %q: %q was compensated, but was not done", r.Saga, r.Step)
	case before == compensated && after == compensated:
		c.report(r.Saga, "compensated without cause", "saga %q: %q was compensated twice", r.Saga, r.Step)
	}
	c.states[step] = after
}

// end checks the final state of a saga.
func (c *sagaChecker) end(saga Saga) {
	var steps []string
	count := make(map[stepState]int)
	for _, step := range saga.Steps {
		state := c.states[sagaStep{saga.ID, step}]
		count[state]++
		steps = append(steps, fmt.Sprintf("%q is %s", step, state))
	}
	if n := count[done]; n > 0 && n < len(saga.Steps) {
		c.report(saga.ID, "half done", "saga %q ended incomplete: %s", saga.ID, strings.Join(steps, ", "))
	}
}
