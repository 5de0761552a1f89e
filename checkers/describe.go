package checkers

import (
	"fmt"
	"slices"
	"time"

	"seedbed.example/sim/history"
)

// line returns an operation with its answer and times:
//
//	client 1: read x -> "1"  [2ms, 3ms]
//
// The times are rounded to multiples of unit. If the history has no times, it gives the positions of the call and the
// return among all events.
func (c *Counterexample) line(op *history.Operation, unit time.Duration) string {
	call, end := op.Call.Round(unit).String(), op.Return.Round(unit).String()
	if op.Call == 0 && op.Return == 0 {
		call, end = fmt.Sprint("event ", op.Invoked), fmt.Sprint("event ", op.Returned)
	}
	if op.Outcome != history.OK && op.Outcome != history.Failed {
		end = "?"
	}
	return fmt.Sprintf("client %d: %s  [%s, %s]", op.Client, c.Describe(op), call, end)
}

// timeUnit returns to what the times of operations may be rounded: microseconds, unless different times would then look
// the same. Their order is the proof of a violation, and a recorder with a logical clock counts in nanoseconds.
func timeUnit(operations []history.Operation) time.Duration {
	var times []time.Duration
	for _, op := range operations {
		times = append(times, op.Call)
		if op.Outcome == history.OK {
			times = append(times, op.Return)
		}
	}
	slices.Sort(times)
	times = slices.Compact(times)
	for i := 1; i < len(times); i++ {
		if times[i-1].Round(time.Microsecond) == times[i].Round(time.Microsecond) {
			return time.Nanosecond
		}
	}
	return time.Microsecond
}

// mention names an operation within a sentence: client 1's write of "1".
func mention(op *history.Operation) string {
	what := ""
	switch in := input(op); in.F {
	case history.Write, history.Append, history.Enqueue:
		what = fmt.Sprintf(" of %q", in.Value)
	case history.Propose:
		return fmt.Sprintf("client %d's proposal of %q", op.Client, in.Value)
	case history.CAS:
		what = fmt.Sprintf(" from %q to %q", in.Old, in.Value)
	case history.Add, history.Deposit:
		what = fmt.Sprintf(" of %d", in.Amount)
	case history.Transfer:
		what = fmt.Sprintf(" of %d from %q to %q", in.Amount, in.From, in.To)
	}
	return fmt.Sprintf("client %d's %v%s", op.Client, function(op.Input), what)
}

// answerOf returns a clause with the answer of an operation: client 1 read "1".
func answerOf(op *history.Operation) string {
	in, out := input(op), op.Output.(history.Output)
	switch {
	case in.F == history.Read && out.Found:
		return fmt.Sprintf("client %d read %q", op.Client, out.Value)
	case in.F == history.Read:
		return fmt.Sprintf("client %d read nothing", op.Client)
	case in.F == history.CAS && out.Applied:
		return fmt.Sprintf("client %d's cas found %q", op.Client, in.Old)
	case in.F == history.CAS:
		return fmt.Sprintf("client %d's cas did not find %q", op.Client, in.Old)
	case in.F == history.Propose:
		return fmt.Sprintf("client %d proposed %q and learned the decision %q", op.Client, in.Value, out.Value)
	case in.F == history.Dequeue && out.Found:
		return fmt.Sprintf("client %d dequeued %q", op.Client, out.Value)
	case in.F == history.Dequeue:
		return fmt.Sprintf("client %d found the queue empty", op.Client)
	case in.F == history.Transfer && !out.Applied:
		return mention(op) + " was refused"
	default:
		return mention(op) + " succeeded"
	}
}
