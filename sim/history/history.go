package history

import (
	"slices"
	"time"

	"seedbed.example/internal/core/checklog"
)

// A History is a list of operations in the order of their calls. The zero value
// is an empty history.
//
// Calls and returns have happened in the order in which they are recorded, also if their times are equal. But if a time
// goes back, as when finished operations are copied one by one, the times alone decide. An operation then precedes
// another one only if it returns strictly before that is called. An operation with 0 for both times has none, and
// does not count as going back.
type History struct {
	operations []Operation
	sequence   uint64
	checks     *checklog.Log // nil unless it is the history of an open world, or a copy of that
	initial    uint64        // the calls and returns that [History.After] has put before those of that world

	latest time.Duration      // of the events, until a time goes back
	atZero uint64             // how many events came before the first with a time after 0
	sorted func() []Operation // returns the operations by time; nil unless a time has gone back
}

// An Operation is a request of a client and its outcome.
type Operation struct {
	Client  int           // the number of the client that called it
	Input   any           // the request, usually an [Input]; it must not contain pointers
	Output  any           // the answer, usually an [Output]; nil unless the outcome is OK, except for [Records]
	Outcome Outcome       // whether it took effect
	Call    time.Duration // virtual time of the call
	Return  time.Duration // virtual time at which the client got the answer, or timed out

	// Invoked and Returned are the positions of the call and the return among
	// all calls and returns of the history, from 1, because several of them may
	// have the same time. Returned is 0 if the operation has not returned.
	Invoked, Returned uint64
}

// An Outcome says whether an operation took effect.
type Outcome uint8

// The outcomes of an operation.
const (
	Unknown Outcome = iota // it may have taken effect, or may still do so
	OK                     // it took effect between its call and its return
	Failed                 // it did not take effect, and never will
)

// String returns the outcome as in JSON: "ok", "fail" or "unknown".
func (o Outcome) String() string {
	switch o {
	case OK:
		return "ok"
	case Failed:
		return "fail"
	default:
		return "unknown"
	}
}

// An ID identifies an operation in a history.
type ID int

// Of returns the history that has these operations, which must be in the order of their calls. Their fields Invoked and
// Returned give the order of events, whatever their times are. The history keeps the slice.
func Of(operations []Operation) *History {
	h := &History{operations: operations}
	for i := range operations {
		h.sequence = max(h.sequence, operations[i].Invoked, operations[i].Returned)
	}
	return h
}

// Invoke records the call of an operation.
func (h *History) Invoke(client int, now time.Duration, input any) ID {
	h.sequence++
	if n := len(h.operations); n == cap(h.operations) && n < 256 { // in fewer steps than append takes
		h.operations = slices.Grow(h.operations, max(3*n, 16))
	}
	h.operations = append(h.operations, Operation{Client: client, Input: input, Call: now, Invoked: h.sequence})
	h.noteTime(now, now == 0) // whether 0 is a time shows at the return
	return ID(len(h.operations) - 1)
}

// Return records the return of an operation. Output is nil unless outcome is
// [OK], or it is the [Records] that the client had sent and polled by then.
// A time before that of the call stands for the latest time so far.
func (h *History) Return(id ID, now time.Duration, outcome Outcome, output any) {
	h.sequence++
	op := &h.operations[id]
	op.Output, op.Outcome, op.Return, op.Returned = output, outcome, now, h.sequence
	missing := now < op.Call || now == 0 && op.Call == 0
	if op.Call == 0 && !missing && op.Invoked > h.atZero {
		h.noteTime(op.Call, false)
	}
	h.noteTime(now, missing)
}

// Operations returns all operations in the order of their calls. The caller
// must not modify them.
func (h *History) Operations() []Operation {
	if h.sorted != nil {
		return h.sorted()
	}
	return h.operations
}

// Len returns the number of operations.
func (h *History) Len() int { return len(h.operations) }
