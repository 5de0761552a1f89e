package claims

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/checkname"
	"seedbed.example/sim/history"
)

// An Absence is data that should be there, and is not.
type Absence struct {
	Written time.Duration // the earliest time at which it may have been written
	Missed  time.Duration // when it was first seen to be absent
}

// Age returns how old the data may have been when it was missed.
func (a Absence) Age() time.Duration { return a.Missed - a.Written }

// AbsenceIn reports whether there are violations, and each of them is only an absence of data. It returns the youngest one.
func AbsenceIn(found []checkers.Violation, all []history.Operation) (youngest Absence, ok bool) {
	for i := range found {
		// Only the checkers of Seedbed name an operation. Any other violation is the test's own.
		example := found[i].Counterexample
		if example == nil || !showsAbsence(&found[i], all) {
			return Absence{}, false
		}
		absence := Absence{Written: example.Unexplained.Call, Missed: example.Unexplained.Return}
		for _, op := range example.Operations {
			absence.Written = min(absence.Written, op.Call)
			absence.Missed = max(absence.Missed, op.Return)
		}
		if i == 0 || absence.Age() < youngest.Age() {
			youngest = absence
		}
	}
	return youngest, len(found) > 0
}

// showsAbsence reports whether an answer is wrong only in that it lacks something.
func showsAbsence(v *checkers.Violation, all []history.Operation) bool {
	if slices.Contains([]string{"lost", "lost write", "too low"}, v.Kind) && !checkname.Is(v.Checker, checkname.Linearizability) {
		return true
	}
	in, out, ok := inputAndOutput(&v.Counterexample.Unexplained)
	switch {
	case !ok:
		return false
	case in.F == history.CAS: // it has not found the value that it expects, or has found none
		return out.Applied == (in.Old == "")
	case in.F == history.Propose: // nothing has been decided before
		return out.Value == in.Value
	case !out.Found:
		return in.F == history.Read || in.F == history.Dequeue
	case strings.HasPrefix(out.Value, "+"): // a list may have begun anew, but has no element twice
		elements := elementsOf(out.Value)
		written := writtenElements(all, in.Key)
		isUnwritten := func(e string) bool { return !slices.Contains(written, e) }
		distinct := slices.Compact(slices.Sorted(slices.Values(elements)))
		return len(distinct) == len(elements) && !slices.ContainsFunc(elements, isUnwritten)
	}
	sum, err := strconv.ParseInt(out.Value, 10, 64)
	return err == nil && sum >= 0 && sum < addedBefore(&v.Counterexample.Unexplained, in.Key, all)
}

// addedBefore returns the sum that a counter has had at least when an operation was called.
func addedBefore(op *history.Operation, key string, all []history.Operation) (sum int64) {
	for i := range all {
		in, _ := all[i].Input.(history.Input)
		if in.F == history.Add && in.Key == key && all[i].Outcome == history.OK && all[i].Returned < op.Invoked {
			sum += in.Amount
		}
	}
	return sum
}

// inputAndOutput reports false for an operation of the user's own types.
func inputAndOutput(op *history.Operation) (in history.Input, out history.Output, ok bool) {
	in, hasInput := op.Input.(history.Input)
	out, hasOutput := op.Output.(history.Output)
	return in, out, hasInput && hasOutput
}

// elementsOf splits a value into what single operations of a workload have written. An append begins with a plus.
func elementsOf(value string) []string {
	return strings.FieldsFunc(value, func(c rune) bool { return c == '+' })
}

// writtenElements returns all that operations have tried to write under a key.
func writtenElements(all []history.Operation, key string) (written []string) {
	for i := range all {
		in, _ := all[i].Input.(history.Input)
		if in.Key == key {
			written = append(written, elementsOf(in.Value)...)
		}
	}
	return written
}
