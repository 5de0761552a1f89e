package historyfile

import "seedbed.example/sim/history"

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
		in := op.Input.(history.Input)
		if (in.F == history.Write || in.F == history.CAS) && (in.Value == nilText || in.Old == nilText) && !has[in.Key] {
			has[in.Key], keys = true, append(keys, in.Key)
		}
	}
	for op := range r.operations {
		if in := op.Input.(history.Input); in.F == history.Read && has[in.Key] && op.Output == (history.Output{}) {
			op.Output = history.Output{Value: nilText, Found: true}
		}
	}
	r.notef("nil is written or compared, so it counts as a value: client -1 writes it to these registers first")
	return keys
}

// beginWithNil puts a write of nil to each key before all operations.
func (r *Recording) beginWithNil(keys []string) {
	for _, h := range []*history.History{r.History, r.ByTime} {
		if h == nil || len(keys) == 0 {
			continue
		}
		var first history.History
		for _, key := range keys {
			first.Return(first.Invoke(-1, 0, history.Input{F: history.Write, Key: key, Value: nilText}), 0, history.OK, history.Output{})
		}
		added := 2 * uint64(len(keys))
		operations := first.Operations()
		for _, op := range h.Operations() {
			op.Invoked += added
			if op.Returned != 0 {
				op.Returned += added
			}
			operations = append(operations, op)
		}
		*h = *history.Of(operations)
	}
}
