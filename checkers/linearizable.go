package checkers

import (
	"context"
	"fmt"
	"math"
	"slices"
	"strconv"
	"time"

	"github.com/anishathalye/porcupine"

	"seedbed.example/internal/base/prose"
	"seedbed.example/models"
	"seedbed.example/sim/history"
)

// A LinearizabilityResult is the result of [Linearizable].
type LinearizabilityResult struct {
	Verdict        Verdict         // holds if all keys are linearizable
	Keys           int             // keys with at least one operation that may have taken effect
	Undecided      []string        // if the verdict is unknown: the keys for which the budget ran out
	Counterexample *Counterexample // if the verdict is violated
	Dispute        string          // if the verdict is unknown because Porcupine disagrees: how it does
}

// firstSteps is the number of steps per operation that each key gets at first.
const firstSteps = 50

// times multiplies a number of steps, without an overflow.
func times(steps, factor int) int { return min(steps, math.MaxInt/max(factor, 1)) * factor }

// Linearizable checks whether a history is linearizable with respect to a
// model: whether, for each key, there is an order of the operations in which
// each takes effect between its call and its return (Herlihy and Wing,
// "Linearizability: a correctness condition for concurrent objects", 1990).
// Operations that failed are ignored. An operation of unknown outcome may take
// effect at any time after its call, or never.
//
// The check stops when ctx ends, or when budget, in real time, is used up; 0 means no
// limit. The verdict is then unknown, unless a counterexample has been found. If several
// keys are not linearizable, the counterexample is for the one with the fewest
// operations. Minimizing it may take a little longer than budget. Porcupine is then asked
// to confirm it, and if Porcupine disagrees, the verdict is unknown.
//
// Linearizable panics if the model does not accept the history: see
// [models.Model.Accepts].
//
// Inside a simulation use [LinearizableInSteps], whose verdict does not depend on the computer.
func Linearizable(ctx context.Context, h *history.History, model models.Model, budget time.Duration) LinearizabilityResult {
	searching := ctx
	if budget > 0 {
		var stop context.CancelFunc
		searching, stop = context.WithTimeout(ctx, budget)
		defer stop()
	}
	return checkWithin(ctx, unlimited(searching), h, model)
}

// LinearizableInSteps is like [Linearizable], but its budget is a number of units of work, and
// its search remembers at most about 400 MB of states. Unless ctx ends, the same history has the same result
// on every computer. A unit is about one call of the model's Step; it counts more if
// values or the history are long. One core takes one to ten million units in a second.
func LinearizableInSteps(
	ctx context.Context, h *history.History, model models.Model, steps int64,
) LinearizabilityResult {
	return checkWithin(ctx, limited(ctx, steps), h, model)
}

// checkWithin checks a history within an allowance. Minimizing a counterexample has its own, and ends with ctx.
func checkWithin(ctx context.Context, a *allowance, h *history.History, model models.Model) LinearizabilityResult {
	needEvidenceFor(h, model)
	if err := model.Accepts(h); err != nil {
		panic("checkers: " + err.Error())
	}
	if model.General() {
		return checkGenerally(ctx, a, h, model)
	}
	left := byKey(h.Operations())
	result := LinearizabilityResult{Verdict: Holds, Keys: len(left)}
	// One key may be extremely hard and another one easy. So each key gets a few
	// steps, and the remaining keys get ten times as many in each further round.
	for s, steps := newSearch(a, model), firstSteps; len(left) > 0 && !a.expired(); steps = times(steps, 10) {
		shortest, undecided := s.decideAll(h.Operations(), left, steps)
		if shortest != nil {
			c := minimize(ctx, model, *shortest, h.Operations())
			return result.confirmed(ctx, model, c, forSecondOpinion(c.Operations, model))
		}
		left = undecided
	}
	for _, indexes := range left {
		result.Verdict = Unknown
		result.Undecided = append(result.Undecided, input(&h.Operations()[indexes[0]]).Key)
	}
	return result
}

// decideAll checks each key with the given steps per operation. It returns the
// failure with the fewest operations, nil if there is none, and the keys that
// it could not decide.
func (s *search) decideAll(
	all []history.Operation, keys [][]int32, steps int,
) (shortest *failure, undecided [][]int32) {
	var operations []porcupine.Operation // of one key at a time, since those of all take much memory
	for _, indexes := range keys {
		if s.expired() {
			undecided = append(undecided, indexes)
			continue
		}
		operations = slices.Grow(operations[:0], len(indexes))
		for _, i := range indexes {
			operations = append(operations, converted(&all[i]))
		}
		f, result := s.decide(operations, times(steps, len(operations)))
		switch {
		case result == porcupine.Unknown:
			undecided = append(undecided, indexes)
		case result == porcupine.Illegal && (shortest == nil || len(operations) < len(shortest.operations)):
			shortest, operations = &f, nil // the failure may keep them
		}
	}
	return shortest, undecided
}

// byKey returns for each key the indexes of its operations that matter, with the keys in the order of their first use.
func byKey(operations []history.Operation) (keys [][]int32) {
	numbers := make(map[string]int)
	for i := range operations {
		if !matters(&operations[i]) {
			continue
		}
		key := input(&operations[i]).Key
		number, known := numbers[key]
		if !known {
			number = len(keys)
			numbers[key], keys = number, append(keys, nil)
		}
		keys[number] = append(keys[number], int32(i))
	}
	return keys
}

// Violations returns the counterexample as a violation; nil if there is none.
func (r LinearizabilityResult) Violations() []Violation {
	if r.Counterexample == nil {
		return nil
	}
	return []Violation{r.Counterexample.violation("linearizability")}
}

// String summarizes the result in one line.
func (r LinearizabilityResult) String() string {
	switch r.Verdict {
	case Violated:
		if r.Keys == 1 || r.Counterexample.Key == "" {
			return "not linearizable"
		}
		return fmt.Sprintf("not linearizable (key %q, one of %d)", r.Counterexample.Key, r.Keys)
	case Unknown:
		if r.Dispute != "" {
			return "undecided: " + r.Dispute
		}
		return fmt.Sprintf("undecided: out of time for %d of %s (%s)", len(r.Undecided), prose.Count(r.Keys, "key"),
			quoted(r.Undecided))
	default:
		return fmt.Sprintf("linearizable (%s)", prose.Count(r.Keys, "key"))
	}
}

func quoted(keys []string) string {
	const shown = 10
	texts := make([]string, len(keys))
	for i, key := range keys {
		texts[i] = strconv.Quote(key)
	}
	return prose.FirstFew(texts, shown)
}
