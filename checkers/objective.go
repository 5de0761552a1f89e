package checkers

import (
	"fmt"
	"time"

	"seedbed.example/sim/history"
)

// An Objective is a promise about the operations of clients, such as "99.9 % are answered within 200 ms".
// With From, it says that a system recovers: "10 s after the fault, 99 % are answered within 200 ms".
type Objective struct {
	PerMille int           // how many of 1,000 operations must be good
	Within   time.Duration // a good operation is answered in this time
	From, To time.Duration // of operations called in this time; To 0 is the end of the history

	// Allowed is how many operations may be bad, however few there are; default 1, or none if PerMille is 1,000.
	// A short burst makes a few of them late, which is a large share if the load is small.
	Allowed int
}

// good reports whether an operation was answered in time.
func (o Objective) good(op *history.Operation) bool {
	return op.Outcome == history.OK && op.Return-op.Call <= o.Within
}

func (o Objective) covers(call time.Duration) bool {
	return call >= o.From && (o.To == 0 || call < o.To)
}

// mayBeBad returns how many of some operations may be bad.
func (o Objective) mayBeBad(all int) int {
	if o.PerMille >= 1000 {
		return max(o.Allowed, 0)
	}
	return max(o.Allowed, 1, all*(1000-o.PerMille)/1000)
}

// Objectives finds the objectives that were not met. A time without operations meets every objective: clients that hang call none.
func Objectives(h *history.History, objectives ...Objective) (found []Violation) {
	needOperations(h, objectives)
	for _, o := range objectives {
		all, good := 0, 0
		operations := h.Operations()
		for i := range operations {
			if op := &operations[i]; o.covers(op.Call) {
				all++
				if o.good(op) {
					good++
				}
			}
		}
		if tooMany := all - good - o.mayBeBad(all); tooMany > 0 {
			excess := max(tooMany*1000/all, 1) // 0 would say that the violation is no matter of degree
			found = append(found, Violation{Checker: "objectives", Excess: excess, Message: fmt.Sprintf(
				"%d of %d operations were answered within %v, %s; want %s", good, all, o.Within, percent(good*1000/all), percent(o.PerMille))})
		}
	}
	return found
}

func percent(perMille int) string {
	if perMille%10 == 0 {
		return fmt.Sprintf("%d%%", perMille/10)
	}
	return fmt.Sprintf("%d.%d%%", perMille/10, perMille%10)
}
