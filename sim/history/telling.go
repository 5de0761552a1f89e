package history

import (
	"iter"
	"math"
	"strings"

	"seedbed.example/internal/core/checklog"
)

// checked adds to a history the methods that are not for users.
type checked struct{ *History }

func init() {
	checklog.Of = func(h any) checklog.History { return checked{h.(*History)} }
}

// SetChecks implements [checklog.History].
func (h checked) SetChecks(checks *checklog.Log) { h.checks = checks }

// NoteCheck implements [checklog.History].
func (h checked) NoteCheck(c checklog.Check) {
	if h.checks == nil {
		return
	}
	c.Seen = h.sequence - h.initial
	c.Preloaded = c.Preloaded || h.initial > 0
	h.checks.Add(c)
}

// NoteWindows implements [checklog.History].
func (h checked) NoteWindows(windows []checklog.Window) {
	if h.checks == nil {
		return
	}
	for i := range windows {
		windows[i].Seen = h.sequence - h.initial
	}
	h.checks.SetWindows(windows)
}

// Telling implements [checklog.History].
func (h checked) Telling(preloaded bool) iter.Seq[int] {
	return func(yield func(int) bool) {
		u := h.updates()
		operations := h.Operations()
		for i := range operations {
			if u.showIn(&operations[i], preloaded) && !yield(i) {
				return
			}
		}
	}
}

// Updates implements [checklog.History].
func (h checked) Updates() (tried, succeeded bool) {
	u := h.updates()
	return u.tried, u.succeeded != never
}

// never is a position after all events of a history.
const never = math.MaxUint64

// updates sums up the operations of a history that change objects. Its numbers are values of [Operation.Invoked].
type updates struct {
	tried      bool
	accumulate bool   // the objects are counters, sets or accounts, which have a value before the first update
	transfers  bool   // they are accounts
	succeeded  uint64 // the first that has
	deleted    uint64 // the first successful delete after that
}

func (h *History) updates() updates {
	u := updates{succeeded: never, deleted: never}
	for _, op := range h.Operations() {
		in, _ := op.Input.(Input)
		succeeded := op.Outcome == OK
		switch in.F {
		case Read, Dequeue, Drain, Poll, Assign, Subscribe:
			continue
		case Delete:
			if succeeded && u.succeeded != never {
				u.deleted = min(u.deleted, op.Invoked)
			}
			continue
		case Txn:
			// Parsing steps is slow, and after the first success they change nothing here.
			if u.succeeded != never || !hasStep(in.Value, func(s Step) bool { return s.F != Read }) {
				continue
			}
		case CAS, Transfer:
			out, _ := op.Output.(Output)
			succeeded = out.Applied
		}
		u.tried = true
		u.transfers = u.transfers || in.F == Deposit || in.F == Transfer
		u.accumulate = u.accumulate || u.transfers || in.F == Add || in.F == Insert
		if succeeded {
			u.succeeded = min(u.succeeded, op.Invoked)
		}
	}
	return u
}

// showIn reports whether the answer of an operation depends on the updates.
func (u *updates) showIn(op *Operation, preloaded bool) bool {
	if op.Outcome != OK {
		return false
	}
	in, knownInput := op.Input.(Input)
	out, knownOutput := op.Output.(Output)
	if !knownInput || !knownOutput && op.Output != nil {
		return true // only the user's model knows what it means
	}
	switch in.F {
	case Read:
		if u.accumulate {
			// An update that has timed out shows in a counter or set that is not empty. Accounts never are.
			empty := !out.Found || out.Value == "0" || out == Elements()
			return u.succeeded < op.Returned || !empty && !u.transfers
		}
		if preloaded && u.tried { // what it finds may be the initial value
			return out.Found && u.succeeded < op.Returned || u.deleted < op.Returned
		}
		return out.Found && (u.tried || preloaded) || u.deleted < op.Returned
	case Txn:
		return hasStep(out.Value, func(s Step) bool { return s.F == Read && s.Found && s.Value != "[]" })
	case CAS, Transfer:
		return out.Applied
	case Propose, Dequeue, Generate:
		return out.Found
	case Drain, Poll, SendPoll:
		// What was delivered shows an update, even if that has timed out.
		delivered := out.Value != "" && out != Elements() && in.F != SendPoll
		return u.succeeded < op.Returned || delivered && u.tried
	case Acquire:
		return true
	default:
		return out.Value != "" && out.Value != in.Value // a write may return the old value, but an echo shows nothing
	}
}

// hasStep reports whether a transaction has such a step. It is asked about each operation of each run, so it reads no
// further than it must. A step that can't be read is left to the check, which says why.
func hasStep(transaction string, such func(Step) bool) bool {
	for text := range strings.SplitSeq(transaction, ", ") {
		step, ok := parseStep(text)
		if ok && such(step) {
			return true
		}
	}
	return false
}
