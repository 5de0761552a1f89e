package checkers

import (
	"slices"

	"seedbed.example/models"
	"seedbed.example/sim/history"
)

// Written finds reads of values that were never written: that no sequence of
// the writes, compare-and-swaps and appends called before the read returned can
// produce, if each append takes effect at most once. The guarantee is weak: a
// store that loses acknowledged writes or answers with old values still has it.
//
// Operations that failed do not count. A refused compare-and-swap does, because
// a client may have retried one that had succeeded. Written ignores operations
// other than those of registers and key-value stores. It takes time proportional
// to the size of the history, unless many values are suffixes of others.
func Written(h *history.History) []Violation {
	needEvidence(h, "written")
	var found []Violation
	for _, operations := range models.Partition(h) {
		w := newWrites(operations)
		for i := range operations {
			op := &operations[i]
			if !isRead(op) {
				continue
			}
			if out := op.Output.(history.Output); !out.Found && out.Value == "" || w.produce(out.Value, op.Returned) {
				continue
			}
			c := &Counterexample{
				Key: input(op).Key, Unexplained: *op, Operations: []history.Operation{*op}, Kind: unwrittenValue,
				Reason: answerOf(op) + ", which no sequence of writes and appends produces",
			}
			found = append(found, c.violation("written"))
		}
	}
	return found
}

// writes is the operations on one key that may have written a value or a part of one.
type writes struct {
	first   map[string]uint64   // by value, the first call of a write or compare-and-swap
	appends map[string][]uint64 // by value, the calls of the appends that are not used yet
	lengths []int               // the different lengths of these values
}

func newWrites(operations []history.Operation) *writes {
	w := &writes{first: make(map[string]uint64), appends: make(map[string][]uint64)}
	for i := range operations {
		op := &operations[i]
		switch in := input(op); {
		case op.Outcome == history.Failed:
		case in.F == history.Append:
			w.appends[in.Value] = append(w.appends[in.Value], op.Invoked)
			if !slices.Contains(w.lengths, len(in.Value)) {
				w.lengths = append(w.lengths, len(in.Value))
			}
		case in.F == history.Write, in.F == history.CAS:
			if _, again := w.first[in.Value]; !again {
				w.first[in.Value] = op.Invoked
			}
		}
	}
	return w
}

// produce reports whether operations that were called before a moment can have written the value.
func (w *writes) produce(value string, before uint64) bool {
	if called, written := w.first[value]; written && called <= before {
		return true
	}
	for _, length := range w.lengths {
		if length > len(value) {
			continue
		}
		rest, last := value[:len(value)-length], value[len(value)-length:]
		calls := w.appends[last]
		if len(calls) == 0 || calls[0] > before {
			continue
		}
		w.appends[last] = calls[1:]
		produced := rest == "" || w.produce(rest, before)
		w.appends[last] = calls
		if produced {
			return true
		}
	}
	return false
}
