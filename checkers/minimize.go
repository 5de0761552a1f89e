package checkers

import (
	"context"
	"slices"

	"github.com/anishathalye/porcupine"

	"seedbed.example/models"
	"seedbed.example/sim/history"
)

// A minimizer reduces a failure to few operations. Its work is limited in steps
// of the search, so that the counterexample is the same on every machine. When
// the steps are used up, the smallest counterexample so far is the result.
type minimizer struct {
	*search
	left     int // remaining steps
	question int // maximum number of steps for the next question
}

const (
	// minimizerSteps is enough for nearly all histories: most need a few thousand.
	minimizerSteps = 1_000_000
	// minimizerWork is the limit for values so long that a single step is slow.
	minimizerWork = 30_000_000
)

// newMinimizer returns a minimizer with a multiple of the usual limits.
func newMinimizer(ctx context.Context, model models.Model, multiple int) *minimizer {
	steps := multiple * minimizerSteps
	return &minimizer{newSearch(limited(ctx, int64(multiple)*minimizerWork), model), steps, steps / 10}
}

// hardness returns the multiple of a minimizer's limits with which a question may be twice as hard as a failure was, and
// with which there are enough steps to bisect its operations.
func (f failure) hardness() int {
	const stepsPerOperation, usualQuestion = 4, minimizerSteps / 10
	return 1 + 2*(f.steps+stepsPerOperation*len(f.operations))/usualQuestion
}

// minimize returns a counterexample for a failure; all is the whole history.
func minimize(ctx context.Context, model models.Model, f failure, all []history.Operation) *Counterexample {
	kept, at := newMinimizer(ctx, model, f.hardness()).bisect(f)
	m := newMinimizer(ctx, model, 1)
	kept = m.reduce(kept, at)

	// So far an undecided question has counted as one without a failure, so the answer at that time may be innocent.
	kept, at, proven := newMinimizer(ctx, model, f.hardness()).lastNeeded(kept)
	operations := onKey(all, keyOf(kept))
	if !proven {
		return withoutCulprit(operations, kept)
	}
	return m.newCounterexample(operations, kept, at)
}

// onKey returns the operations on a key. It makes no copy of a history that has only this key.
func onKey(all []history.Operation, key string) (some []history.Operation) {
	if !slices.ContainsFunc(all, func(op history.Operation) bool { return input(&op).Key != key }) {
		return all
	}
	for i := range all {
		if input(&all[i]).Key == key {
			some = append(some, all[i])
		}
	}
	return some
}

// ask decides whether operations are linearizable. Questions get easier as
// operations get fewer, so it gives up on a question that is much harder than
// the last one that has failed.
func (m *minimizer) ask(operations []porcupine.Operation) porcupine.CheckResult {
	if m.left <= 0 || m.expired() {
		m.left = 0
		return porcupine.Unknown
	}
	found := m.check(operations, min(m.question, m.left))
	m.left -= found.steps + len(operations) // each question costs something
	if found.result == porcupine.Illegal {
		m.question = min(m.question, 1000+2*found.steps)
	}
	return found.result
}

// fails reports whether operations are certainly not linearizable.
func (m *minimizer) fails(operations []porcupine.Operation) bool {
	return m.ask(operations) == porcupine.Illegal
}

// bisect finds the first return after which the history is not linearizable, and the operations up to there. It returns
// the earliest failure that it could show, which is the whole one if there is no other.
func (m *minimizer) bisect(f failure) (operations []porcupine.Operation, at int64) {
	all := returns(f.operations)
	first, _ := slices.BinarySearch(all, f.prefix+1)
	before, after := first-1, len(all)-1

	// The failure is usually just after the prefix, and questions beyond it are the hard ones.
	for stride := 1; before < after-1; stride *= 2 {
		next := min(before+stride, (before+after)/2)
		if m.fails(until(f.operations, all[next])) {
			after = next
		} else {
			before = next
		}
	}
	return until(f.operations, all[after]), all[after]
}

// lastNeeded takes the last answers from operations that are not linearizable, for as long as they stay so. It returns the
// rest and the time of its last answer, and reports whether the rest is certainly linearizable without that answer.
func (m *minimizer) lastNeeded(operations []porcupine.Operation) (rest []porcupine.Operation, at int64, proven bool) {
	for {
		answers := returns(operations)
		at = answers[len(answers)-1]
		if len(answers) == 1 {
			return operations, at, true
		}
		earlier := until(operations, answers[len(answers)-2])
		result := m.ask(earlier)
		if result != porcupine.Illegal {
			return operations, at, result == porcupine.Ok
		}
		operations = earlier
	}
}

// reduce removes what is not needed from operations that are not linearizable.
// It keeps the operation that returned at the time at. Removing a write could
// make a correct history incorrect, so reduce only weakens the history: it
// removes reads and refused operations, and gives others an unknown outcome.
// Those that no operation has observed are then dropped. Reads come first,
// because operations of unknown outcome make questions hard, and with few reads
// few are observed.
func (m *minimizer) reduce(operations []porcupine.Operation, at int64) []porcupine.Operation {
	kept := m.weakenAll(operations, otherReads(at))
	return m.weakenAll(kept, func(op *porcupine.Operation) bool { return op.Return != at && known(op.Output) })
}

// weakenAll weakens as many operations as possible, large ranges first. An
// operation that was needed stays needed when others are weakened, so each
// range is tried once.
func (m *minimizer) weakenAll(kept []porcupine.Operation, may func(*porcupine.Operation) bool) []porcupine.Operation {
	for size := len(kept); size > 0; size /= 2 {
		for from := 0; from < len(kept) && m.left > 0; {
			to := min(from+size, len(kept))
			if weaker, changed := weaken(kept, from, to, may); changed && m.fails(weaker) {
				kept = m.dropUnobserved(weaker)
			} else {
				from = to
			}
		}
	}
	return kept
}

// dropUnobserved drops the operations that no other has observed, if the rest
// is certainly not linearizable either.
func (m *minimizer) dropUnobserved(operations []porcupine.Operation) []porcupine.Operation {
	if rest, equivalent := withoutUnobserved(operations, m.allowance); equivalent {
		return rest
	}
	return operations
}
