package checkers

import (
	"fmt"
	"slices"
	"strings"

	"seedbed.example/models"
	"seedbed.example/sim/history"
)

// Durable finds lost writes: acknowledged writes, appends and successful
// compare-and-swaps whose value is missing from a later read and from all reads
// after it, although no operation can have replaced it.
//
// It reports no loss that did not happen, but misses a loss if another value
// contains the lost one. It finds fewer errors than [Linearizable], and names
// what is lost. It ignores operations that are not a [history.Input].
func Durable(h *history.History) []Violation {
	needEvidence(h, "durability")
	var found []Violation
	for _, operations := range models.Partition(h) {
		for _, l := range losses(operations) {
			if !reappears(l, operations) {
				found = append(found, l.counterexample().violation("durability"))
			}
		}
	}
	return found
}

// A loss is an acknowledged write and a read that should return its value, but
// does not.
type loss struct{ write, read *history.Operation }

func (l loss) counterexample() *Counterexample {
	return &Counterexample{
		Key: input(l.read).Key, Unexplained: *l.read, Operations: []history.Operation{*l.write, *l.read},
		Reason: fmt.Sprintf("%s was acknowledged but is missing at the end: %s", mention(l.write), answerOf(l.read)),
	}
}

// losses finds the losses among operations on one key, in the order of the
// writes' calls, each with the first read that shows it.
func losses(operations []history.Operation) []loss {
	// nextReplaced[i] is the call of the next operation after i that may replace
	// the value of i.
	nextReplaced := make([]uint64, len(operations))
	next := ^uint64(0)
	for i := len(operations) - 1; i >= 0; i-- {
		nextReplaced[i] = next
		if mayReplace(&operations[i]) {
			next = operations[i].Invoked
		}
	}
	var lost []loss
	replacing := int64(0) // the last return of the operations so far that may replace others
	for i := range operations {
		op := &operations[i]
		if acknowledged(op) && replacing < int64(op.Invoked) {
			if read := missing(op, operations[i+1:], nextReplaced[i]); read != nil {
				lost = append(lost, loss{op, read})
			}
		}
		if mayReplace(op) {
			replacing = max(replacing, end(op))
		}
	}
	return lost
}

// missing returns the first read that was called after write had returned,
// returned before the time given, and lacks the value written.
func missing(write *history.Operation, later []history.Operation, before uint64) *history.Operation {
	for i := range later {
		op := &later[i]
		if op.Invoked > before {
			return nil
		}
		if isRead(op) && op.Invoked > write.Returned && op.Returned < before && !contains(op, write) {
			return op
		}
	}
	return nil
}

// reappears reports whether a read called after the one of the loss returns the
// value. Then the value was not lost, and the first read was stale.
func reappears(l loss, operations []history.Operation) bool {
	return slices.ContainsFunc(operations, func(op history.Operation) bool {
		return isRead(&op) && op.Invoked > l.read.Invoked && contains(&op, l.write)
	})
}

// isRead reports whether the operation is a read that was answered.
func isRead(op *history.Operation) bool {
	return function(op.Input) == history.Read && op.Outcome == history.OK
}

// contains reports whether a read's answer contains the value written.
func contains(read, write *history.Operation) bool {
	out := read.Output.(history.Output)
	return out.Found && strings.Contains(out.Value, input(write).Value)
}

// acknowledged reports whether the operation certainly wrote its value.
func acknowledged(op *history.Operation) bool {
	if op.Outcome != history.OK {
		return false
	}
	switch function(op.Input) {
	case history.Write, history.Append:
		return true
	case history.CAS:
		return !refused(op.Input, op.Output)
	default:
		return false
	}
}

// mayReplace reports whether the operation may have removed earlier values.
func mayReplace(op *history.Operation) bool {
	if op.Outcome == history.Failed || refused(op.Input, op.Output) {
		return false
	}
	switch function(op.Input) {
	case history.Read, history.Append:
		return false
	default:
		return true
	}
}

// end returns the time after which an operation cannot take effect.
func end(op *history.Operation) int64 {
	if op.Outcome == history.Unknown {
		return never
	}
	return int64(op.Returned)
}

func input(op *history.Operation) history.Input { return op.Input.(history.Input) }
