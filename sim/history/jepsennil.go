package history

import "slices"

// nilText is the value of a register to which nil was written.
const nilText = "nil"

// spellOutNil makes nil an ordinary value of the registers that have a write or a cas with it, and
// returns their keys. In Jepsen nil is a value like any other, and the first one of a register;
// the models know only registers without a value, which no cas can change.
func spellOutNil(r *recorder) (keys []string) {
	if !r.hasNil {
		return nil
	}
	has := make(map[string]bool) // nothing ranges over it
	for op := range r.operations {
		in := op.Input.(Input)
		if (in.F == Write || in.F == CAS) && (in.Value == nilText || in.Old == nilText) && !has[in.Key] {
			has[in.Key], keys = true, append(keys, in.Key)
		}
	}
	for op := range r.operations {
		if in := op.Input.(Input); in.F == Read && has[in.Key] && op.Output == (Output{}) {
			op.Output = Output{Value: nilText, Found: true}
		}
	}
	r.notef("nil is written or compared, so it counts as a value: client -1 writes it to these registers first")
	return keys
}

// beginWithNil puts a write of nil to each key before all operations.
func (r *Recording) beginWithNil(keys []string) {
	for _, h := range []*History{r.History, r.ByTime} {
		if h == nil || len(keys) == 0 {
			continue
		}
		var first History
		for _, key := range keys {
			first.Return(first.Invoke(-1, 0, Input{F: Write, Key: key, Value: nilText}), 0, OK, Output{})
		}
		for i := range h.operations {
			op := &h.operations[i]
			if op.Invoked += first.sequence; op.Returned != 0 {
				op.Returned += first.sequence
			}
		}
		h.operations, h.sequence = slices.Concat(first.operations, h.operations), h.sequence+first.sequence
	}
}
