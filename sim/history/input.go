package history

import (
	"fmt"
)

// An Input is a request to the key-value pair, list, consensus, queue, counter,
// bank, lock, set or database named Key. For a single object, Key may be "".
type Input struct {
	F Function // the type of the operation

	// Final marks an operation that looks at the outcome of a test, after the system has had time to recover.
	// A final Read must have all updates, even if the system is only eventually consistent. After a final
	// Assign, the client polls each log from its first record.
	Final bool

	Key      string // the name of the object
	Value    string // value to write, append, propose or enqueue; new value of a CAS; owner of a lock; micro-operations of a Txn
	Old      string // value that a CAS expects
	From, To string // accounts: a transfer moves money from From to To, a deposit adds it to To
	Amount   int64  // amount to add, deposit or transfer
}

// An Output is the answer to an [Input].
type Output struct {
	Value   string // value that was read, decided or dequeued; fencing token; micro-operations of a Txn with the values read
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

// functionNames has the name of each [Function].
var functionNames = [...]string{
	Read: "read", Write: "write", Append: "append", CAS: "cas", Delete: "delete", Propose: "propose",
	Enqueue: "enqueue", Dequeue: "dequeue", Add: "add", Deposit: "deposit", Transfer: "transfer", Acquire: "acquire",
	Release: "release", Txn: "txn", Insert: "insert", Drain: "drain", Generate: "generate", Send: "send",
	Poll: "poll", SendPoll: "send-poll", Assign: "assign", Subscribe: "subscribe",
}

// String returns the name of the function in JSON, such as "read".
func (f Function) String() string {
	if int(f) < len(functionNames) {
		return functionNames[f]
	}
	return fmt.Sprintf("Function(%d)", uint8(f))
}

// String returns the input as text, such as: write x "1".
func (in Input) String() string {
	call := in.F.String()
	if in.Key != "" {
		call += " " + in.Key
	}
	switch in.F {
	case Add:
		return fmt.Sprintf("%s %d", call, in.Amount)
	case Deposit:
		return fmt.Sprintf("%s %d to %q", call, in.Amount, in.To)
	case Transfer:
		return fmt.Sprintf("%s %d from %q to %q", call, in.Amount, in.From, in.To)
	case Txn, Send, SendPoll:
		return fmt.Sprintf("%s [%s]", call, in.Value)
	case Assign, Subscribe:
		return call + " " + in.Value
	case CAS:
		return fmt.Sprintf("%s %q to %q", call, in.Old, in.Value)
	case Write, Append, Propose, Enqueue, Insert:
		return fmt.Sprintf("%s %q", call, in.Value)
	case Acquire, Release:
		if in.Value != "" { // a lock may have no owners
			return fmt.Sprintf("%s %q", call, in.Value)
		}
	}
	return call
}
