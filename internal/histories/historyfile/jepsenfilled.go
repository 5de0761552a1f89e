package historyfile

import (
	"strings"

	"seedbed.example/sim/history"
)

// A call that has its answer filled in may look like another one: a map of balances like a
// transaction, and two balances or elements like [KEY VALUE]. Without a model, the functions in
// this file correct such reads once the other operations have shown the workload.

// readsAreOfABank corrects the reads before the first transfer, which may have a key.
func (w *jepsenWorkload) readsAreOfABank(keyed bool) {
	if w.steps {
		return
	}
	w.called[history.Txn] = false
	for op := range w.rec.operations {
		in := op.Input.(history.Input)
		out, answered := op.Output.(history.Output)
		var accounts []history.Account
		switch {
		case in.F == history.Txn:
			for _, s := range out.Steps() {
				if !s.Found {
					s.Value = nilText
				} else if digits := strings.Trim(s.Value, `"`); isPlainInteger([]byte(digits)) {
					s.Value = digits
				}
				accounts = append(accounts, history.Account{Name: s.Key, Balance: s.Value})
			}
			op.Input = history.Input{F: history.Read, Key: in.Key}
		case !keyed && hasTwoScalars(op):
			accounts = []history.Account{{Name: "0", Balance: in.Key}, {Name: "1", Balance: out.Value}}
			op.Input = history.Input{F: history.Read}
		default:
			continue
		}
		if answered {
			op.Output = sortedAccounts(accounts)
		}
	}
}

// readsAreOfOneSet corrects the reads of two elements, unless another operation has a key.
func (w *jepsenWorkload) readsAreOfOneSet() {
	for op := range w.rec.operations {
		if op.Input.(history.Input).Key != "" && !hasTwoScalars(op) {
			return
		}
	}
	for op := range w.rec.operations {
		if !hasTwoScalars(op) {
			continue
		}
		if out, answered := op.Output.(history.Output); answered {
			op.Output, w.called[history.Insert] = history.Elements(op.Input.(history.Input).Key, out.Value), true
		}
		op.Input = history.Input{F: history.Read, Final: op.Input.(history.Input).Final}
	}
}

// hasTwoScalars reports whether an operation is a read with a key, whose answer is a scalar if it has one.
func hasTwoScalars(op *history.Operation) bool {
	in := op.Input.(history.Input)
	out, answered := op.Output.(history.Output)
	isScalar := out.Found && (out.Value[0] == '"' || !strings.ContainsAny(out.Value, "[="))
	return in.F == history.Read && in.Key != "" && (!answered || isScalar)
}
