package historyfile

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"seedbed.example/internal/base/sorted"
	"seedbed.example/sim/history"
)

// A jepsenWorkload reads the values of Jepsen's and Maelstrom's workloads.
//
// If there are many objects, values are [KEY VALUE]. The value of a register is never a vector, so
// a vector of two is always such a pair, except for a cas, whose value without a key is [OLD NEW],
// and for a transaction, whose value is a vector of vectors. Elements of sets and queues may be
// pairs themselves; there the first answer decides.
//
// Calls may already have the answer as their value, because programs that check histories
// fill it in. It is ignored.
type jepsenWorkload struct {
	rec       *recorder
	model     string // as the user has named it, or ""
	called    [len(functions)]bool
	unusedKey string // the first :key, which this format does not use

	keyed, plain bool  // an answer has shown that pairs have keys, or a call or answer that they are elements
	number       bool  // a read has returned a scalar
	set, bank    error // for the first read of a collection and of a map, in case the model has none

	steps bool // a transaction was called that cannot be a read of a bank

	text, scratch []byte
	repeated      string // the value of the call that is being answered
}

func newJepsenWorkload(rec *recorder, model string) *jepsenWorkload {
	return &jepsenWorkload{rec: rec, model: model}
}

var jepsenFunctions = map[string]history.Function{
	"read": history.Read, "write": history.Write, "cas": history.CAS, "acquire": history.Acquire, "release": history.Release, "txn": history.Txn,
	"append": history.Append, "delete": history.Delete,
	"add": history.Add, "broadcast": history.Insert, "enqueue": history.Enqueue, "dequeue": history.Dequeue, "drain": history.Drain,
	"transfer": history.Transfer, "generate": history.Generate,
	"send": history.Send, "poll": history.Poll, "assign": history.Assign, "subscribe": history.Subscribe, "crash": history.Assign,
}

func (*jepsenWorkload) function(name *value) (history.Function, bool) {
	f, known := jepsenFunctions[string(name.name())]
	return f, known
}

func (*jepsenWorkload) want() string {
	return ":read, :write, :cas, :acquire, :release, :txn, :add, :broadcast, :enqueue, :dequeue, :drain, " +
		":transfer, :generate, :send, :poll, :assign, :subscribe, :crash, :append or :delete"
}

// modelIsSet reports whether the reads of the model return collections of elements.
func (w *jepsenWorkload) modelIsSet() bool {
	switch w.model {
	case "set", "set-full", "g-set", "broadcast", "comments", "sequential":
		return true
	default:
		return false
	}
}

func (w *jepsenWorkload) modelIsBank() bool {
	return w.model == "bank" || w.model == "bank-total" || w.model == "" && w.called[history.Transfer]
}

func (w *jepsenWorkload) call(f history.Function, e *jepsenEvent) (history.Input, error) {
	in, err := w.input(f, e)
	if err != nil {
		return in, err
	}
	if in.F == history.Transfer && w.model == "" && !w.called[history.Transfer] {
		w.readsAreOfABank(in.Key != "")
	}
	w.called[in.F] = true
	if in.Key == "" && (in.F == history.Read || in.F == history.Dequeue || in.F == history.Drain) {
		w.pairsAreElements()
	}
	if e.key != absent && in.Key == "" {
		// The operations on all these objects are taken for those on one.
		if w.unusedKey = cmp.Or(w.unusedKey, e.key.String()); w.unusedKey != e.key.String() {
			w.rec.doubt("key", e.line, "ignored :key %s: want the key in the value, as in :value [KEY VALUE]",
				e.key.excerpt())
		}
	}
	return in, nil
}

// input returns the input of a call, or the input that a return repeats.
func (w *jepsenWorkload) input(f history.Function, e *jepsenEvent) (in history.Input, err error) {
	v := e.value
	in.F = f
	if f == history.Assign || f == history.Subscribe {
		return w.assignment(f, e)
	}
	if w.valueHasKey(f, v) {
		in.Key, v = w.textOf(&v.items[0]), &v.items[1]
	}
	switch {
	case isLog(f, v):
		err = w.logInput(&in, v)
	case f == history.Txn, f == history.Write && v.kind == mapValue, (f == history.Read || f == history.Write) && hasSteps(v),
		f == history.Read && v.kind == mapValue && !w.modelIsBank():
		in.F, w.steps = history.Txn, w.steps || string(e.f.name()) != "read" || v.kind != mapValue
		in.Value, err = w.transaction(e.f, v, false)
	case f == history.Write && e.value == absent:
		err = errors.New("a write without a :value: want a number, a string, a keyword or nil")
	case f == history.Append && v.kind != stringValue:
		err = fmt.Errorf(":value %s of an :append: want a string, or a :txn for lists", v.excerpt())
	case f == history.Write, f == history.Append:
		in.Value, err = w.register(v)
	case f == history.CAS && (v.kind != sequenceValue || len(v.items) != 2):
		err = fmt.Errorf(":value %s of a cas: want [OLD NEW]", v.excerpt())
	case f == history.CAS:
		if in.Old, err = w.register(&v.items[0]); err == nil {
			in.Value, err = w.register(&v.items[1])
		}
	case f == history.Add || f == history.Insert || f == history.Enqueue:
		err = w.element(&in, v)
	case f == history.Transfer:
		err = w.transfer(&in, v)
	}
	return in, err
}

// valueHasKey reports whether the value of a call is [KEY VALUE].
func (w *jepsenWorkload) valueHasKey(f history.Function, v *value) bool {
	switch {
	case !v.isPair():
		return false
	case f == history.CAS:
		return v.items[1].kind == sequenceValue
	case f == history.Add || f == history.Insert || f == history.Enqueue:
		return !w.plain
	case f == history.Read && w.modelIsBank():
		return !v.items[1].isScalar() // or it is an answer of two balances
	case f == history.Drain || f == history.Read && (w.modelIsSet() || w.called[history.Insert]):
		return !v.items[1].isScalar() && (!w.plain || w.keyed) // or it is an answer of two elements
	default:
		return true
	}
}

// textOf returns a value as it is written, so that the number 1 and the string "1" differ.
func (w *jepsenWorkload) textOf(v *value) string {
	if v.kind == numberValue {
		return w.rec.shared.text(v.text)
	}
	w.scratch = v.appendTo(w.scratch[:0])
	return w.rec.shared.text(w.scratch)
}

// register returns the value of a register.
func (w *jepsenWorkload) register(v *value) (string, error) {
	if v.isNil() {
		w.rec.hasNil = true
		return nilText, nil
	}
	return w.textOf(v), scalar("value", v)
}

func scalar(what string, v *value) error {
	if !v.isScalar() {
		return fmt.Errorf("%s %s: want a number, a string or a keyword", what, v.excerpt())
	}
	return nil
}

// element reads what is added to a counter, a set or a queue. Without a model an integer is an
// amount until the reads have shown that the object is a set.
func (w *jepsenWorkload) element(in *history.Input, v *value) error {
	amount, isInteger := v.integer()
	switch {
	case v.isNil():
		return fmt.Errorf(":value nil of %v: want what is added", in.F)
	case in.F != history.Add:
	case isInteger && !w.modelIsSet():
		in.Amount = amount
		return nil
	case w.model != "" && !w.modelIsSet():
		return fmt.Errorf(":value %s of an :add: want an integer, or a model of sets", v.excerpt())
	default:
		in.F = history.Insert
	}
	in.Value = w.textOf(v)
	return nil
}

// pairsAreElements takes the pairs that were and will be added for elements, not for [KEY ELEMENT],
// unless an answer has had a key.
func (w *jepsenWorkload) pairsAreElements() {
	if w.keyed || w.plain {
		return
	}
	w.plain = true
	for op := range w.rec.operations {
		in := op.Input.(history.Input)
		if in.F == history.Add && in.Key != "" {
			in = amountAsElement(in)
		}
		if in.Key != "" && (in.F == history.Insert || in.F == history.Enqueue) {
			op.Input = history.Input{F: in.F, Value: history.List(in.Key, in.Value)}
		}
	}
}

func amountAsElement(in history.Input) history.Input {
	return history.Input{F: history.Insert, Key: in.Key, Value: strconv.FormatInt(in.Amount, 10)}
}

func (w *jepsenWorkload) transfer(in *history.Input, v *value) error {
	from, to := v.field("from"), v.field("to")
	amount, ok := v.field("amount").unquoted().integer()
	if !ok || !from.isScalar() || !to.isScalar() {
		return fmt.Errorf(":value %s of a transfer: want {:from ACCOUNT, :to ACCOUNT, :amount INTEGER}", v.excerpt())
	}
	in.From, in.To, in.Amount = w.textOf(from.unquoted()), w.textOf(to.unquoted()), amount
	return nil
}

func (w *jepsenWorkload) answer(op *history.Operation, e *jepsenEvent, line int) (history.Output, error) {
	in, v := op.Input.(history.Input), e.value
	switch in.F {
	case history.Assign, history.Subscribe:
		return history.Output{}, nil
	case history.Read, history.Dequeue, history.Drain, history.Generate:
		v, err := w.withoutKey(op, v)
		if err != nil || v.isNil() {
			return history.Output{}, err
		}
		return w.result(in.F, v, line)
	case history.Txn, history.Send, history.Poll, history.SendPoll:
	default:
		if v.isNil() && in.F != history.Acquire && in.F != history.Release {
			return history.Output{Applied: functions[in.F].output == "applied" && !e.refused}, nil
		}
	}
	w.repeated = in.Value
	repeated, err := w.input(in.F, e)
	if err := repeats(op, repeated, err); err != nil {
		return history.Output{}, err
	}
	if in.Key != "" {
		v = &v.items[1]
	}
	switch in.F {
	case history.Txn:
		steps, err := w.transaction(e.f, v, true)
		return history.Output{Value: steps}, err
	case history.Send, history.Poll, history.SendPoll:
		return w.logOutput(v)
	default:
		return history.Output{Applied: functions[in.F].output == "applied" && !e.refused}, nil
	}
}

// withoutKey returns the answer to an operation whose call has no other value than its key.
func (w *jepsenWorkload) withoutKey(op *history.Operation, v *value) (*value, error) {
	in := op.Input.(history.Input)
	ofSet := in.F == history.Read && (w.modelIsSet() || w.model == "" && (w.called[history.Add] || w.called[history.Insert]))
	switch {
	case in.Key == "" && w.model == "sequential" && v.isPair() && v.items[1].kind == sequenceValue:
		return &v.items[1], nil // its call has the key alone
	case in.Key == "":
		return v, nil
	case v.isPair() && w.textOf(&v.items[0]) == in.Key:
		w.keyed = true
		return &v.items[1], nil
	case ofSet && !w.keyed && v.kind == sequenceValue && !v.isPair():
		// Jepsen's checkers of sets take such a history as it is.
		if !w.plain {
			w.rec.notef("the answers of reads have no key, so the pairs that are added are taken for elements; " +
				"for independent keys, want [KEY ELEMENTS]")
		}
		w.pairsAreElements()
		op.Input = history.Input{F: history.Read}
		return v, nil
	case v.isPair():
		return nil, repeats(op, history.Input{F: in.F, Key: w.textOf(&v.items[0])}, nil)
	default:
		return nil, fmt.Errorf(":value %s: want [%s VALUE], since client %d has called %v",
			v.excerpt(), in.Key, op.Client, in)
	}
}

// result returns the answer to a read, dequeue, drain or generate that is not nil.
func (w *jepsenWorkload) result(f history.Function, v *value, line int) (history.Output, error) {
	switch {
	case f == history.Drain && v.kind != sequenceValue:
		return history.Output{}, fmt.Errorf(":value %s of a drain: want a vector of the elements", v.excerpt())
	case f == history.Drain:
		return w.elements(v), nil
	case f != history.Read || v.isScalar():
		w.number = w.number || f == history.Read
		return history.Output{Value: w.textOf(v), Found: true}, nil
	case v.kind == mapValue || w.modelIsBank():
		if w.bank == nil {
			w.bank = &LineError{line, fmt.Errorf("%w; a map is the answer of a bank", scalar("value", v))}
		}
		return w.accounts(v), nil
	default:
		if w.set == nil {
			w.set = &LineError{line, fmt.Errorf("%w; a collection is the answer of a set, "+
				"and [KEY VALUE] needs the call [KEY nil]", scalar("value", v))}
		}
		return w.elements(v), nil
	}
}

func (w *jepsenWorkload) elements(v *value) history.Output {
	w.text = append(w.text[:0], '[')
	for i := range v.items {
		if i > 0 {
			w.text = append(w.text, ' ')
		}
		if item := &v.items[i]; item.kind == numberValue {
			w.text = append(w.text, item.text...)
		} else {
			quoted := history.Elements(w.textOf(item)).Value
			w.text = append(w.text, quoted[1:len(quoted)-1]...) // without its brackets
		}
	}
	return history.Output{Value: string(append(w.text, ']')), Found: true}
}

// accounts returns the balances in a map, or in a vector, whose accounts are its indexes.
func (w *jepsenWorkload) accounts(v *value) history.Output {
	accounts := make([]history.Account, 0, 16)
	for i := 0; i < len(v.items); i++ {
		name := strconv.Itoa(i)
		if v.kind == mapValue {
			name = w.textOf(v.items[i].unquoted())
			i++
		}
		accounts = append(accounts, history.Account{Name: name, Balance: w.textOf(v.items[i].unquoted())})
	}
	return sortedAccounts(accounts)
}

func sortedAccounts(accounts []history.Account) history.Output {
	sorted.StableFunc(accounts, func(a, b history.Account) int { // the order of a map has no meaning
		return cmp.Or(cmp.Compare(len(a.Name), len(b.Name)), cmp.Compare(a.Name, b.Name))
	})
	return history.Accounts(accounts...)
}

func (w *jepsenWorkload) finish() (string, error) {
	if w.model == "" && (w.called[history.Add] || w.called[history.Insert]) {
		w.readsAreOfOneSet()
	}
	if w.called[history.Append] {
		w.unquoteValues()
	}
	model := w.likelyModel()
	isSet := model == "set" || model == "set-full"
	if w.set != nil && !w.modelIsSet() && (w.model != "" || !isSet) {
		return "", w.set
	}
	if w.bank != nil && !w.modelIsBank() && (w.model != "" || model != "bank") {
		return "", w.bank
	}
	if isSet && w.called[history.Add] && w.model == "" {
		for op := range w.rec.operations {
			if in := op.Input.(history.Input); in.F == history.Add {
				op.Input = amountAsElement(in)
			}
		}
	}
	return model, nil
}

// unquoteValues removes the quotes of the strings in registers, which would otherwise stand between the appended parts.
func (w *jepsenWorkload) unquoteValues() {
	unquoted := func(text string) string { return strings.TrimSuffix(strings.TrimPrefix(text, `"`), `"`) }
	for op := range w.rec.operations {
		in := op.Input.(history.Input)
		in.Value, in.Old = unquoted(in.Value), unquoted(in.Old)
		op.Input = in
		if out, ok := op.Output.(history.Output); ok {
			out.Value = unquoted(out.Value)
			op.Output = out
		}
	}
}

// likelyModel returns the model that the operations suggest, or "".
func (w *jepsenWorkload) likelyModel() string {
	calls := func(all ...history.Function) bool {
		return slices.ContainsFunc(all, func(f history.Function) bool { return w.called[f] })
	}
	switch {
	case calls(history.Send, history.Poll, history.SendPoll, history.Assign, history.Subscribe):
		return "kafka"
	case calls(history.Txn):
		return "transactions"
	case calls(history.Acquire, history.Release):
		return "mutex"
	case calls(history.Append, history.Delete):
		return "kv"
	case calls(history.Write, history.CAS):
		return "cas-register"
	case calls(history.Generate):
		return "unique-ids"
	case calls(history.Drain):
		return "total-queue"
	case calls(history.Enqueue, history.Dequeue):
		return "queue"
	case calls(history.Transfer) || w.bank != nil:
		return "bank"
	case calls(history.Insert) || w.set != nil:
		return w.setModel()
	case calls(history.Add) && w.number:
		return "counter"
	case calls(history.Add):
		return ""
	default:
		return "cas-register"
	}
}

// setModel returns set if each set is read only after its last element was added, and else set-full.
func (w *jepsenWorkload) setModel() string {
	read := make(map[string]bool) // nothing ranges over it
	for op := range w.rec.operations {
		if in := op.Input.(history.Input); in.F == history.Read {
			read[in.Key] = true
		} else if read[in.Key] {
			return "set-full"
		}
	}
	return "set"
}
