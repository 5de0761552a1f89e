package checkers

import (
	"cmp"
	"context"
	"math"
	"slices"
	"strings"

	"github.com/anishathalye/porcupine"

	"seedbed.example/internal/base/sorted"
	"seedbed.example/models"
	"seedbed.example/sim/history"
)

// A generalFailure is operations that an [orderSearch] has found not to be linearizable.
type generalFailure struct {
	operations []porcupine.Operation
	stuck      int64 // the first return that no order gets past
	work       int64 // that the search took
}

// A generalExplainer finds out why operations are not linearizable. It asks the model only about inputs with the outputs
// that they have in the history, since a user's model need not understand any other.
type generalExplainer struct {
	*orderSearch
	left int // steps

	// The operations that had been called when the impossible answer was given, in the order of their returns.
	// That answer is begun[last].
	begun []porcupine.Operation
	last  int
}

// begun returns the operations that were called before the search got stuck, with their later answers.
func (f generalFailure) begun() []porcupine.Operation {
	return slices.DeleteFunc(slices.Clone(f.operations), func(op porcupine.Operation) bool {
		return op.Call > f.stuck && op.Return > f.stuck
	})
}

// explainGenerally returns a counterexample for operations that are not linearizable:
// the first answer that is impossible, the states in which it would have been given, and
// the few operations that contradict it.
func explainGenerally(ctx context.Context, model models.Model, f generalFailure, all []history.Operation) *Counterexample {
	// The explanation begins by repeating the search, however long that was.
	e := &generalExplainer{orderSearch: newOrderSearch(limited(ctx, f.work+minimizerWork), model), left: minimizerSteps}
	e.begun = f.begun()
	sorted.StableFunc(e.begun, func(a, b porcupine.Operation) int { return cmp.Compare(a.Return, b.Return) })
	for i, op := range e.begun {
		if op.Return == f.stuck {
			e.last = i
		}
	}
	reason, shown := e.explain()
	c := &Counterexample{Key: keyOf(f.operations), describe: model.Porcupine.DescribeOperation}
	if len(shown) > mostLines {
		// The end of a long proof would mislead, since it has gaps. So it gets all operations since its first call. The
		// answers before the last two have only led to the state.
		began := firstCall(shown)
		shown = slices.DeleteFunc(slices.Clone(e.begun), func(op porcupine.Operation) bool { return op.Return < began })
		c.settled = uint64(min(e.begun[e.last].Call, e.begun[max(e.last-1, 0)].Return))
	}
	isShown := callsOf(shown)
	for i := range all {
		op := &all[i]
		if isShown[int64(op.Invoked)] {
			c.Operations = append(c.Operations, *op)
		}
		if int64(op.Invoked) == e.begun[e.last].Call {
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

// explain returns why the last answer is impossible, and operations that show it.
func (e *generalExplainer) explain() (reason string, shown []porcupine.Operation) {
	const mostNamed, mostRecent = 3, 256 // states, and answers
	recent := e.begun[max(e.last+1-mostRecent, 0) : e.last+1]
	w := &watch{call: e.begun[e.last].Call, since: firstCall(recent), fitted: make(map[int64]bool)}
	e.watch = w
	result := e.decide(e.model.Init(), e.begun, math.MaxInt)
	e.watch = nil
	reason = ", which no order of these operations allows"
	if result != porcupine.Illegal {
		return reason, e.begun
	}
	if !w.fitted[w.call] && len(w.refused) > 0 && len(w.refused) <= mostNamed {
		var texts []string
		for _, state := range w.refused {
			texts = append(texts, e.model.DescribeState(state))
		}
		reason = ", although the state was " + strings.Join(texts, " or ")
	} else if len(w.visited) == mostStates {
		return reason, e.begun // fewer operations might have an order in a state that was not kept
	}
	states := append([]any{e.model.Init()}, w.visited...)
	slices.Reverse(states) // the latest are most likely to allow an answer
	shown, found := e.fewest(recent, states)
	if !found {
		return reason, e.begun
	}
	// If the answer of a concurrent operation fits no state either, that one may be the wrong one.
	for _, op := range e.begun[e.last+1:] {
		if op.Return != never && !w.fitted[op.Call] {
			shown = append(shown, op)
		}
	}
	return reason, shown
}

// fewest returns the fewest of the recent operations that contradict the last of them,
// whatever the state before them was.
func (e *generalExplainer) fewest(recent []porcupine.Operation, states []any) (few []porcupine.Operation, found bool) {
	for n := 1; !found && n < 2*len(recent); n *= 2 {
		few = slices.Clone(recent[max(len(recent)-n, 0):])
		found = e.contradictory(few, states)
	}
	for i := 0; found && i < len(few)-1 && e.left > 0 && !e.expired(); {
		fewer := slices.Delete(slices.Clone(few), i, i+1)
		if e.contradictory(fewer, states) {
			few = fewer
		} else {
			i++
		}
	}
	return few, found
}

// contradictory reports whether the answers of some operations are impossible in every
// state. Operations that had returned before are part of the state. Each of the others
// may take effect wherever its answer fits, or not at all.
func (e *generalExplainer) contradictory(some []porcupine.Operation, states []any) bool {
	began := firstCall(some)
	question, isAsked := slices.Clone(some), callsOf(some)
	e.spend(len(e.begun)/8, 0)
	for _, op := range e.begun {
		if op.Return > began && !isAsked[op.Call] {
			op.Return = never
			question = append(question, op)
		}
	}
	return !slices.ContainsFunc(states, func(state any) bool { return e.ask(state, question) != porcupine.Illegal })
}

func firstCall(operations []porcupine.Operation) int64 {
	first := operations[0].Call
	for _, op := range operations {
		first = min(first, op.Call)
	}
	return first
}
