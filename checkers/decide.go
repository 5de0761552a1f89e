package checkers

import (
	"slices"
	"sort"

	"github.com/anishathalye/porcupine"
)

// A failure is operations on one key that are not linearizable.
type failure struct {
	operations []porcupine.Operation
	prefix     int64 // everything that returned up to this moment seems linearizable
	steps      int   // that Porcupine has taken to find that they are not
}

// decide decides whether operations on one key are linearizable, within a
// number of steps and the allowance of the search. If they are not, it returns a failure.
func (s *search) decide(operations []porcupine.Operation, steps int) (failure, porcupine.CheckResult) {
	found := s.check(operations, steps)
	switch found.result {
	case porcupine.Illegal:
		if found.stale != nil {
			return s.upToStale(operations, *found.stale, steps), porcupine.Illegal
		}
		if found.steps == 0 {
			f := s.firstConflict(operations)
			if s.ctx.Err() != nil && len(f.operations) > longestLateFailure {
				return failure{}, porcupine.Unknown
			}
			return f, porcupine.Illegal
		}
		return failure{operations, found.reached, found.steps}, porcupine.Illegal
	case porcupine.Unknown:
		return s.decideByReads(operations, steps)
	default:
		return failure{}, porcupine.Ok
	}
}

// upToStale returns the failure of a stale answer, or an earlier one if a number of steps suffice to find that.
func (s *search) upToStale(operations []porcupine.Operation, stale staleAnswer, steps int) failure {
	at := operations[stale.observer].Return
	earlier := until(operations, at-1)
	if s.check(earlier, steps).result == porcupine.Illegal {
		f, result := s.decide(earlier, steps)
		if result == porcupine.Illegal {
			return f
		}
	}
	// A cas that was under way may be the source of the value until it is refused, and then the history fails only later.
	var few []porcupine.Operation
	known := until(operations, at)
	all, values, _ := accessesOf(known)
	stale, found := findStale(all, values)
	if found {
		few = stale.alone(all, known)
	}
	if few == nil {
		few = operations
	}
	return failure{few, at - 1, len(few)}
}

// longestLateFailure is the most operations that are still minimized to a counterexample when the time is over.
const longestLateFailure = 10_000

// firstConflict returns the failure that the direct check finds: the operations that show
// it after the first return after which the history is not linearizable. If the check can't
// decide all beginnings of the history, it returns all operations, and an earlier moment.
func (s *search) firstConflict(operations []porcupine.Operation) failure {
	f := failure{operations: operations}
	if s.direct == nil {
		return f
	}
	all, decided := returns(operations), true
	linear, broken := -1, len(all) // the first is before the failure, the second after it
	var few []porcupine.Operation  // that conflict at broken
	for next, probes := broken-1, 1; linear < broken-1 && s.ctx.Err() == nil; probes++ {
		result, conflicting := s.decideUntil(operations, all[next])
		switch result {
		case porcupine.Illegal:
			few, broken = conflicting, next
			known := returns(few)
			next, _ = slices.BinarySearch(all, known[len(known)-1]) // these conflict since then
		case porcupine.Ok:
			linear, f.prefix = next, all[next]
		default:
			linear, decided = next, decided && s.ctx.Err() != nil // what it has found so far is still a conflict
		}
		next = min(next, broken-1)
		if next <= linear || probes%3 == 0 {
			next = (linear + broken) / 2
		}
	}
	// The few may lack the answer at that moment: that a compare-and-swap was refused, and so
	// didn't write what they have read.
	if decided && slices.ContainsFunc(few, func(op porcupine.Operation) bool { return op.Return == all[broken] }) {
		f.operations = few
	}
	return f
}

// decideUntil asks the direct check about the history that [until] returns. The operations are in the order of their
// calls. To save a copy of a long history, it changes the few that had not returned, and then restores them.
func (s *search) decideUntil(operations []porcupine.Operation, at int64) (porcupine.CheckResult, []porcupine.Operation) {
	z, ok := s.direct.(*zones) // which ignores reads of unknown outcome, and returns copies
	if !ok {
		return s.direct.decide(until(operations, at))
	}
	begun := operations[:sort.Search(len(operations), func(i int) bool { return operations[i].Call >= at })]
	for i := range begun {
		if op := &begun[i]; op.Return > at && known(op.Output) {
			defer func(answered porcupine.Operation) { *op = answered }(*op)
			*op = withUnknownOutcome(op)
		}
	}
	return z.decide(begun)
}

// stepsPerRead limits the steps for one answer in [search.decideByReads], per
// operation.
const stepsPerRead = 20

// decideByReads examines one answer after another, each only with the
// operations related to it, in a few times the given steps. It handles
// operations that are hard to decide. These are suspicious: a linearization is
// usually found soon, and if there is none it is the many correct reads that
// make the search long.
func (s *search) decideByReads(operations []porcupine.Operation, steps int) (failure, porcupine.CheckResult) {
	left := times(steps, 4)
	for _, at := range returns(operations) {
		if left <= 0 || s.expired() {
			break
		}
		begun := until(operations, at)
		s.spend(len(operations)/8, 0)
		s.pass(begun)
		few := onlyRelated(begun, at)
		found := s.check(few, stepsPerRead*len(few))
		if found.result == porcupine.Illegal {
			return failure{few, at - 1, found.steps}, porcupine.Illegal
		}
		left -= found.steps + len(few) // each question costs something
	}
	return failure{}, porcupine.Unknown
}

// returns lists the times at which operations returned, in order.
func returns(operations []porcupine.Operation) []int64 {
	times := make([]int64, 0, len(operations))
	for i := range operations {
		if op := &operations[i]; known(op.Output) {
			times = append(times, op.Return)
		}
	}
	slices.Sort(times)
	return times
}
