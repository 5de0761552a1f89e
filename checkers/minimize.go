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

func newMinimizer(ctx context.Context, model models.Model) *minimizer {
	return &minimizer{newSearch(limited(ctx, minimizerWork), model), minimizerSteps, minimizerSteps / 10}
}

// minimize returns a counterexample for a failure; all is the whole history.
func minimize(ctx context.Context, model models.Model, f failure, all []history.Operation) *Counterexample {
	m := newMinimizer(ctx, model)
	kept, at := m.firstFailure(f)
	kept = m.reduce(kept, at)
	return m.newCounterexample(onKey(all, keyOf(kept)), kept, at)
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

// fails reports whether operations are certainly not linearizable. Questions
// get easier as operations get fewer, so it gives up on a question that is much
// harder than the last successful one.
func (m *minimizer) fails(operations []porcupine.Operation) bool {
	if m.left <= 0 || m.expired() {
		m.left = 0
		return false
	}
	found := m.check(operations, min(m.question, m.left))
	m.left -= found.steps + len(operations) // each question costs something
	if found.result != porcupine.Illegal {
		return false
	}
	m.question = min(m.question, 1000+2*found.steps)
	return true
}

// firstFailure finds the first return after which the history is not
// linearizable, and operations up to there that are not. If that takes too many
// steps, it returns the last return and all operations.
func (m *minimizer) firstFailure(f failure) (operations []porcupine.Operation, at int64) {
	all := returns(f.operations)
	for _, at := range all {
		if at <= f.prefix || m.left <= 0 {
			continue
		}
		if few, found := m.withFewReads(until(f.operations, at), at); found {
			return few, at
		}
	}
	last := all[len(all)-1]
	return until(f.operations, last), last
}

// withFewReads looks for operations that are not linearizable, with as few
// reads as possible, because these are decided faster. It tries the reads
// related to the answer at the time at, then the latest read, and then twice as
// many each time.
func (m *minimizer) withFewReads(operations []porcupine.Operation, at int64) (few []porcupine.Operation, found bool) {
	if few = onlyRelated(operations, at); m.fails(few) {
		return m.dropUnobserved(few), true
	}
	for latest := 1; ; latest *= 2 {
		early := max(len(operations)-latest, 0)
		if few, _ = weaken(operations, 0, early, otherReads(at)); m.fails(few) {
			return m.dropUnobserved(few), true
		}
		if early == 0 {
			return nil, false
		}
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
