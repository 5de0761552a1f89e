package explain

import (
	"seedbed.example/internal/report/steps"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

// Evidence returns the trace events in which the operations of the counterexample
// begin and end. There are none if the violation has no counterexample.
func Evidence(r *runner.Result) []uint64 {
	c := newRun(r).counterexample()
	if c == nil {
		return nil
	}
	calls := steps.CallsOf(r.World)
	var ids []uint64
	for i := range c.Operations {
		call, end := calls.Events(&c.Operations[i])
		if call != nil {
			ids = append(ids, call.ID)
		}
		if end != nil {
			ids = append(ids, end.ID)
		}
	}
	return ids
}

// Undelivered returns the sendings of the messages that a list of steps has left out, and that its story marks as lost.
// The trace has no event for such a loss, or has it long after the sending.
func Undelivered(r *runner.Result) (sendings []uint64) {
	if r.Config.Steps == nil {
		return nil
	}
	n := newNodeRun(newRun(r))
	for i := range n.events[:n.listEnd] {
		e := &n.events[i]
		if e.Kind == sim.SendEvent && n.Arrival[e.ID] == nil && n.isLost(e) {
			sendings = append(sendings, e.ID)
		}
	}
	return sendings
}
