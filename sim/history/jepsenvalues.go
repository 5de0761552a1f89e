package history

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"seedbed.example/internal/base/sorted"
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
	ofCall        []byte // the text of the answer to a transaction without the values read
	repeated      string // the value of the call that is being answered
}

func newJepsenWorkload(rec *recorder, model string) *jepsenWorkload {
	return &jepsenWorkload{rec: rec, model: model}
}

var jepsenFunctions = newFunctionNames(map[string]Function{
	"read": Read, "write": Write, "cas": CAS, "acquire": Acquire, "release": Release, "txn": Txn,
	"append": Append, "delete": Delete,
	"add": Add, "broadcast": Insert, "enqueue": Enqueue, "dequeue": Dequeue, "drain": Drain,
	"transfer": Transfer, "generate": Generate,
	"send": Send, "poll": Poll, "assign": Assign, "subscribe": Subscribe, "crash": Assign,
})

func (*jepsenWorkload) function(name *value) (Function, bool) {
	return jepsenFunctions.find(name.name())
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
	return w.model == "bank" || w.model == "bank-total" || w.model == "" && w.called[Transfer]
}

func (w *jepsenWorkload) call(f Function, e *jepsenEvent) (Input, error) {
	in, err := w.input(f, e)
	if err != nil {
		return in, err
	}
	if in.F == Transfer && w.model == "" && !w.called[Transfer] {
		w.readsAreOfABank(in.Key != "")
	}
	w.called[in.F] = true
	if in.Key == "" && (in.F == Read || in.F == Dequeue || in.F == Drain) {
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
func (w *jepsenWorkload) input(f Function, e *jepsenEvent) (in Input, err error) {
	v := e.value
	if in.F = f; f == Assign || f == Subscribe {
		return w.assignment(f, e)
	}
	if w.hunquoted(f, v) {
		in.Key, v = w.textOf(&v.items[0]), &v.items[1]
	}
	switch {
	case isLog(f, v):
		err = w.logInput(&in, v)
	case f == Txn, f == Write && v.kind == mapValue, (f == Read || f == Write) && hasSteps(v),
		f == Read && v.kind == mapValue && !w.modelIsBank():
		in.F, w.steps = Txn, w.steps || string(e.f.name()) != "read" || v.kind != mapValue
		in.Value, err = w.transaction(e.f, v, false)
	case f == Write && e.value == absent:
		err = errors.New("a write without a :value: want a number, a string, a keyword or nil")
	case f == Append && v.kind != stringValue:
		err = fmt.Errorf(":value %s of an :append: want a string, or a :txn for lists", v.excerpt())
	case f == Write, f == Append:
		in.Value, err = w.register(v)
	case f == CAS && (v.kind != sequenceValue || len(v.items) != 2):
		err = fmt.Errorf(":value %s of a cas: want [OLD NEW]", v.excerpt())
	case f == CAS:
		if in.Old, err = w.register(&v.items[0]); err == nil {
			in.Value, err = w.register(&v.items[1])
		}
	case f == Add || f == Insert || f == Enqueue:
		err = w.element(&in, v)
	case f == Transfer:
		err = w.transfer(&in, v)
	}
	return in, err
}

// hunquoted reports whether the value of a call is [KEY VALUE].
func (w *jepsenWorkload) hunquoted(f Function, v *value) bool {
	switch {
	case !v.isPair():
		return false
	case f == CAS:
		return v.items[1].kind == sequenceValue
	case f == Add || f == Insert || f == Enqueue:
		return !w.plain
	case f == Read && w.modelIsBank():
		return !v.items[1].isScalar() // or it is an answer of two balances
	case f == Drain || f == Read && (w.modelIsSet() || w.called[Insert]):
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
func (w *jepsenWorkload) element(in *Input, v *value) error {
	amount, isInteger := v.integer()
	switch {
	case v.isNil():
		return fmt.Errorf(":value nil of %v: want what is added", in.F)
	case in.F != Add:
	case isInteger && !w.modelIsSet():
		in.Amount = amount
		return nil
	case w.model != "" && !w.modelIsSet():
		return fmt.Errorf(":value %s of an :add: want an integer, or a model of sets", v.excerpt())
	default:
		in.F = Insert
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
		in := op.Input.(Input)
		if in.F == Add && in.Key != "" {
			in = amountAsElement(in)
		}
		if in.Key != "" && (in.F == Insert || in.F == Enqueue) {
			op.Input = Input{F: in.F, Value: List(in.Key, in.Value)}
		}
	}
}

func amountAsElement(in Input) Input {
	return Input{F: Insert, Key: in.Key, Value: strconv.FormatInt(in.Amount, 10)}
}

func (w *jepsenWorkload) transfer(in *Input, v *value) error {
	from, to := v.field("from"), v.field("to")
	amount, ok := v.field("amount").unquoted().integer()
	if !ok || !from.isScalar() || !to.isScalar() {
		return fmt.Errorf(":value %s of a transfer: want {:from ACCOUNT, :to ACCOUNT, :amount INTEGER}", v.excerpt())
	}
	in.From, in.To, in.Amount = w.textOf(from.unquoted()), w.textOf(to.unquoted()), amount
	return nil
}

func (w *jepsenWorkload) answer(op *Operation, e *jepsenEvent, line int) (Output, error) {
	in, v := op.Input.(Input), e.value
	switch in.F {
	case Assign, Subscribe:
		return Output{}, nil
	case Read, Dequeue, Drain, Generate:
		v, err := w.withoutKey(op, v)
		if err != nil || v.isNil() {
			return Output{}, err
		}
		return w.result(in.F, v, line)
	case Txn, Send, Poll, SendPoll:
	default:
		if v.isNil() && in.F != Acquire && in.F != Release {
			return Output{Applied: in.F.output() == "applied" && !e.refused}, nil
		}
	}
	w.repeated = in.Value
	if out, ok := w.plainAnswer(&in, e); ok {
		return out, nil
	}
	repeated, err := w.input(in.F, e)
	if err := repeats(op, repeated, err); err != nil {
		return Output{}, err
	}
	if in.Key != "" {
		v = &v.items[1]
	}
	switch in.F {
	case Txn:
		steps, err := w.transaction(e.f, v, true)
		return Output{Value: steps}, err
	case Send, Poll, SendPoll:
		return w.logOutput(v)
	default:
		return Output{Applied: in.F.output() == "applied" && !e.refused}, nil
	}
}

// withoutKey returns the answer to an operation whose call has no other value than its key.
func (w *jepsenWorkload) withoutKey(op *Operation, v *value) (*value, error) {
	in := op.Input.(Input)
	ofSet := in.F == Read && (w.modelIsSet() || w.model == "" && (w.called[Add] || w.called[Insert]))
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
		op.Input = Input{F: Read}
		return v, nil
	case v.isPair():
		return nil, repeats(op, Input{F: in.F, Key: w.textOf(&v.items[0])}, nil)
	default:
		return nil, fmt.Errorf(":value %s: want [%s VALUE], since client %d has called %v",
			v.excerpt(), in.Key, op.Client, in)
	}
}

// result returns the answer to a read, dequeue, drain or generate that is not nil.
func (w *jepsenWorkload) result(f Function, v *value, line int) (Output, error) {
	switch {
	case f == Drain && v.kind != sequenceValue:
		return Output{}, fmt.Errorf(":value %s of a drain: want a vector of the elements", v.excerpt())
	case f == Drain:
		return w.elements(v), nil
	case f != Read || v.isScalar():
		w.number = w.number || f == Read
		return Output{Value: w.textOf(v), Found: true}, nil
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

func (w *jepsenWorkload) elements(v *value) Output {
	w.text = append(w.text[:0], '[')
	for i := range v.items {
		if i > 0 {
			w.text = append(w.text, ' ')
		}
		if item := &v.items[i]; item.kind == numberValue {
			w.text = append(w.text, item.text...)
		} else {
			w.text = appendWord(w.text, w.textOf(item))
		}
	}
	return Output{Value: string(append(w.text, ']')), Found: true}
}

// accounts returns the balances in a map, or in a vector, whose accounts are its indexes.
func (w *jepsenWorkload) accounts(v *value) Output {
	accounts := make([]Account, 0, 16)
	for i := 0; i < len(v.items); i++ {
		name := strconv.Itoa(i)
		if v.kind == mapValue {
			name = w.textOf(v.items[i].unquoted())
			i++
		}
		accounts = append(accounts, Account{name, w.textOf(v.items[i].unquoted())})
	}
	return sortedAccounts(accounts)
}

func sortedAccounts(accounts []Account) Output {
	sorted.StableFunc(accounts, func(a, b Account) int { // the order of a map has no meaning
		return cmp.Or(cmp.Compare(len(a.Name), len(b.Name)), cmp.Compare(a.Name, b.Name))
	})
	return Accounts(accounts...)
}

func (w *jepsenWorkload) finish() (string, error) {
	if w.model == "" && (w.called[Add] || w.called[Insert]) {
		w.readsAreOfOneSet()
	}
	if w.called[Append] {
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
	if isSet && w.called[Add] && w.model == "" {
		for op := range w.rec.operations {
			if in := op.Input.(Input); in.F == Add {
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
		in := op.Input.(Input)
		in.Value, in.Old = unquoted(in.Value), unquoted(in.Old)
		op.Input = in
		if out, ok := op.Output.(Output); ok {
			out.Value = unquoted(out.Value)
			op.Output = out
		}
	}
}

// likelyModel returns the model that the operations suggest, or "".
func (w *jepsenWorkload) likelyModel() string {
	calls := func(all ...Function) bool {
		return slices.ContainsFunc(all, func(f Function) bool { return w.called[f] })
	}
	switch {
	case calls(Send, Poll, SendPoll, Assign, Subscribe):
		return "kafka"
	case calls(Txn):
		return "transactions"
	case calls(Acquire, Release):
		return "mutex"
	case calls(Append, Delete):
		return "kv"
	case calls(Write, CAS):
		return "cas-register"
	case calls(Generate):
		return "unique-ids"
	case calls(Drain):
		return "total-queue"
	case calls(Enqueue, Dequeue):
		return "queue"
	case calls(Transfer) || w.bank != nil:
		return "bank"
	case calls(Insert) || w.set != nil:
		return w.setModel()
	case calls(Add) && w.number:
		return "counter"
	case calls(Add):
		return ""
	default:
		return "cas-register"
	}
}

// setModel returns set if each set is read only after its last element was added, and else set-full.
func (w *jepsenWorkload) setModel() string {
	read := make(map[string]bool) // nothing ranges over it
	for op := range w.rec.operations {
		if in := op.Input.(Input); in.F == Read {
			read[in.Key] = true
		} else if read[in.Key] {
			return "set-full"
		}
	}
	return "set"
}
