package history

import (
	"fmt"
	"slices"
	"strings"
)

// An Input is a request to the key-value pair, list, consensus, queue, counter,
// bank, lock, set or database named Key. For a single object, Key may be "".
type Input struct {
	F Function

	// Final marks an operation that looks at the outcome of a test, after the system has had time to recover.
	// A final Read must have all updates, even if the system is only eventually consistent. After a final
	// Assign, the client polls each log from its first record.
	Final bool

	Key      string
	Value    string // value to write, append, propose or enqueue; new value of a CAS; owner of a lock; steps of a Txn
	Old      string // value that a CAS expects
	From, To string // accounts: a transfer moves money from From to To, a deposit adds it to To
	Amount   int64  // amount to add, deposit or transfer
}

// An Output is the answer to an [Input].
type Output struct {
	Value   string // value that was read, decided or dequeued; fencing token; steps of a Txn with the values read
	Found   bool   // for Read, Propose, Dequeue and Acquire: whether there was a value, or a token
	Applied bool   // for CAS and Transfer: whether it changed anything
}

// A Function is the type of an operation.
type Function uint8

// The types of operations.
const (
	Read Function = iota
	Write
	Append
	CAS
	Delete
	Propose  // propose a value to a consensus; the answer is the decided value
	Enqueue  // add a value to the end of a queue
	Dequeue  // remove the value at the front of a queue
	Add      // add an amount to a counter
	Deposit  // add an amount to an account
	Transfer // move an amount from one account to another, unless the first has too little
	Acquire  // acquire a lock; the answer may have a fencing token
	Release  // release a lock
	Txn      // read, write and append to several keys in one transaction: see [Transaction]

	Insert    // add a value to a set; a Read of the set answers with [Elements]
	Drain     // remove all values from a queue; the answer is [Elements]
	Generate  // generate a unique ID, which is the answer
	Send      // append records to logs: see [SendRecords]; the answer is [Records]
	Poll      // get the client's next records from logs; the answer is [Records]
	SendPoll  // a Send and a Poll in one transaction
	Assign    // choose the logs to poll, as [Elements]; the client loses its positions in all others
	Subscribe // like Assign, but the server may move the client's positions between any two polls
)

// functions has the name of each [Function] and the fields of [Input] and
// [Output] that all its answers have, with their names in JSON. Answers with
// "found" also have "value" if found is true.
var functions = [...]struct {
	name   string
	input  []string
	output string
}{
	Read:     {"read", nil, "found"},
	Write:    {"write", []string{"value"}, ""},
	Append:   {"append", []string{"value"}, ""},
	CAS:      {"cas", []string{"old", "value"}, "applied"},
	Delete:   {"delete", nil, ""},
	Propose:  {"propose", []string{"value"}, "found"},
	Enqueue:  {"enqueue", []string{"value"}, ""},
	Dequeue:  {"dequeue", nil, "found"},
	Add:      {"add", []string{"amount"}, ""},
	Deposit:  {"deposit", []string{"to", "amount"}, ""},
	Transfer: {"transfer", []string{"from", "to", "amount"}, "applied"},
	Acquire:  {"acquire", []string{"value"}, "found"},
	Release:  {"release", []string{"value"}, ""},
	Txn:      {"txn", []string{"value"}, "value"},

	Insert:    {"insert", []string{"value"}, ""},
	Drain:     {"drain", nil, "found"},
	Generate:  {"generate", nil, "found"},
	Send:      {"send", []string{"value"}, "value"},
	Poll:      {"poll", nil, "value"},
	SendPoll:  {"send-poll", []string{"value"}, "value"},
	Assign:    {"assign", []string{"value"}, ""},
	Subscribe: {"subscribe", []string{"value"}, ""},
}

// Functions returns all functions.
func Functions() []Function {
	all := make([]Function, len(functions))
	for i := range all {
		all[i] = Function(i)
	}
	return all
}

// functionNamed returns the function with that name in JSON.
func functionNamed(name string) (Function, error) {
	var names []string
	for _, f := range Functions() {
		if f.String() == name {
			return f, nil
		}
		names = append(names, f.String())
	}
	last := len(names) - 1
	return 0, fmt.Errorf("f %s: want %s or %s", excerpt(name), strings.Join(names[:last], ", "), names[last])
}

// String returns the name of the function in JSON, such as "read".
func (f Function) String() string {
	if f.known() {
		return functions[f].name
	}
	return fmt.Sprintf("Function(%d)", uint8(f))
}

func (f Function) known() bool { return int(f) < len(functions) }

// uses reports whether the function uses a field of [Input].
func (f Function) uses(field string) bool {
	return f.known() && slices.Contains(functions[f].input, field)
}

// output returns the field of [Output] that all answers have, or "".
func (f Function) output() string {
	if f.known() {
		return functions[f].output
	}
	return ""
}

// used returns the input without the fields that its function does not use.
func (in Input) used() Input {
	used := Input{F: in.F, Final: in.Final, Key: in.Key}
	if in.F.uses("value") {
		used.Value = in.Value
	}
	if in.F.uses("old") {
		used.Old = in.Old
	}
	if in.F.uses("from") {
		used.From = in.From
	}
	if in.F.uses("to") {
		used.To = in.To
	}
	if in.F.uses("amount") {
		used.Amount = in.Amount
	}
	return used
}

// used returns the output without the fields that an answer to f does not use.
func (out Output) used(f Function) Output {
	switch {
	case f.output() == "applied":
		return Output{Applied: out.Applied}
	case f.output() == "value":
		return Output{Value: out.Value}
	case f.output() == "found" && out.Found:
		return Output{Value: out.Value, Found: true}
	default:
		return Output{}
	}
}

// String returns the input as text, such as: write x "1".
func (in Input) String() string {
	call := in.F.String()
	if in.Key != "" {
		call += " " + in.Key
	}
	if in.F.uses("amount") {
		call = fmt.Sprintf("%s %d", call, in.Amount)
	}
	if in.F.uses("from") {
		call = fmt.Sprintf("%s from %q", call, in.From)
	}
	switch {
	case in.F == Txn, in.F == Send, in.F == SendPoll:
		return fmt.Sprintf("%s [%s]", call, in.Value)
	case in.F == Assign, in.F == Subscribe:
		return call + " " + in.Value
	case in.Value == "" && (in.F == Acquire || in.F == Release): // a lock without owners
		return call
	case in.F.uses("to"):
		return fmt.Sprintf("%s to %q", call, in.To)
	case in.F.uses("old"):
		return fmt.Sprintf("%s %q to %q", call, in.Old, in.Value)
	case in.F.uses("value"):
		return fmt.Sprintf("%s %q", call, in.Value)
	default:
		return call
	}
}
