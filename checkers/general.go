package checkers

import (
	"cmp"
	"context"
	"slices"
	"sort"
	"strings"

	"github.com/anishathalye/porcupine"

	"seedbed.example/models"
	"seedbed.example/sim/history"
)

// checkGenerally is [Linearizable] for a model that is general: see
// [models.Model.General].
func checkGenerally(ctx context.Context, a *allowance, h *history.History, model models.Model) LinearizabilityResult {
	left := model.Porcupine.Partition(withOutcomes(h.Operations()))
	result := LinearizabilityResult{Verdict: Holds, Keys: len(left)}
	for s, steps := newOrderSearch(a, model), firstSteps; len(left) > 0 && !a.expired(); steps = times(steps, 10) {
		var shortest []porcupine.Operation
		left = slices.DeleteFunc(left, func(operations []porcupine.Operation) bool {
			decision := s.decide(model.Porcupine.Init(), operations, times(steps, len(operations)))
			if decision == porcupine.Illegal && (shortest == nil || len(operations) < len(shortest)) {
				shortest = operations
			}
			return decision != porcupine.Unknown
		})
		if shortest != nil {
			result.Verdict, result.Counterexample = Violated, explainGenerally(ctx, model, shortest, h.Operations())
			return result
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

// unanswered returns an operation as it was known before it returned.
func unanswered(op porcupine.Operation) porcupine.Operation {
	op.Output, op.Return = history.Unknown, never
	return op
}

// A generalExplainer finds out why operations are not linearizable.
type generalExplainer struct {
	*orderSearch
	left int // steps

	// The operations as they were known at the first return after which they are not
	// linearizable. Known[:last+1] had returned, in this order.
	known []porcupine.Operation
	last  int
}

// explainGenerally returns a counterexample for operations that are not linearizable:
// the first answer that is impossible, the states in which it would have been given, and
// the few operations that contradict it.
func explainGenerally(ctx context.Context, model models.Model, operations []porcupine.Operation, all []history.Operation) *Counterexample {
	e := &generalExplainer{orderSearch: newOrderSearch(limited(ctx, minimizerWork), model), left: minimizerSteps}
	e.findFirstFailure(operations)
	reason, shown := e.explain()
	c := &Counterexample{Key: keyOf(operations), describe: model.Porcupine.DescribeOperation}
	isShown := callsOf(shown)
	for i := range all {
		op := &all[i]
		if isShown[int64(op.Invoked)] {
			c.Operations = append(c.Operations, *op)
		}
		if int64(op.Invoked) == e.known[e.last].Call {
			c.Unexplained = *op
		}
	}
	c.Reason = c.Describe(&c.Unexplained) + reason
	return c
}

// ask decides whether operations are linearizable that begin in a state.
func (e *generalExplainer) ask(state any, operations []porcupine.Operation) porcupine.CheckResult {
	if e.left <= 0 || e.expired() {
		return porcupine.Unknown
	}
	result := e.decide(state, operations, e.left)
	e.left -= e.steps + len(operations) // each question costs something
	return result
}

// findFirstFailure sets known and last.
func (e *generalExplainer) findFirstFailure(operations []porcupine.Operation) {
	operations = slices.Clone(operations)
	slices.SortStableFunc(operations, func(a, b porcupine.Operation) int { return cmp.Compare(a.Return, b.Return) })
	answers := sort.Search(len(operations), func(i int) bool { return operations[i].Return == never })
	until := func(last int) []porcupine.Operation {
		known := slices.Clone(operations[:last+1])
		for _, op := range operations[last+1:] {
			if op.Call < operations[last].Return {
				known = append(known, unanswered(op))
			}
		}
		return known
	}
	e.last = sort.Search(answers-1, func(last int) bool { return e.ask(e.model.Init(), until(last)) == porcupine.Illegal })
	e.known = until(e.last)
}

// explain returns why the last answer is impossible, and operations that show it.
func (e *generalExplainer) explain() (reason string, shown []porcupine.Operation) {
	const most = 3 // states
	e.watched = e.known[e.last].Call
	result := e.ask(e.model.Init(), e.known)
	refused, states := e.refused, append([]any{e.model.Init()}, e.visited...)
	e.watched = 0
	reason, shown = ", which no order of these operations allows", e.known
	if result != porcupine.Illegal {
		return reason, shown
	}
	slices.Reverse(states) // the latest are most likely to allow an answer
	if few, found := e.fewest(states); found {
		shown = few
	}
	if !e.fitted && len(refused) > 0 && len(refused) <= most {
		var texts []string
		for _, state := range refused {
			texts = append(texts, e.model.DescribeState(state))
		}
		reason = ", although the state was " + strings.Join(texts, " or ")
	}
	return reason, shown
}

// fewest returns the fewest of the latest operations that contradict the last answer,
// whatever the state before them was.
func (e *generalExplainer) fewest(states []any) (few []porcupine.Operation, found bool) {
	end := e.last + 1
	for n := 1; !found && n < 2*end; n *= 2 {
		few = slices.Clone(e.known[end-min(n, end) : end])
		found = e.contradictory(few, states)
	}
	for i := 0; found && i < len(few)-1 && e.left > 0 && !e.expired(); {
		if fewer := slices.Delete(slices.Clone(few), i, i+1); e.contradictory(fewer, states) {
			few = fewer
		} else {
			i++
		}
	}
	return few, found
}

// contradictory reports whether the answers of some operations are impossible in every
// state, whatever the others answered. Those that had returned before are part of the
// state; others may or may not have taken effect.
func (e *generalExplainer) contradictory(some []porcupine.Operation, states []any) bool {
	began := some[0].Call
	for _, op := range some {
		began = min(began, op.Call)
	}
	question, isAsked := slices.Clone(some), callsOf(some)
	e.spend(len(e.known)/8, 0)
	for _, op := range e.known {
		if op.Return > began && !isAsked[op.Call] {
			question = append(question, unanswered(op))
		}
	}
	return !slices.ContainsFunc(states, func(state any) bool { return e.ask(state, question) != porcupine.Illegal })
}
