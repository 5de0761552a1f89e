package explain

import (
	"seedbed.example/internal/report/steps"
	"seedbed.example/scenarios"
)

// Evidence returns the trace events in which the operations of the counterexample
// begin and end. There are none if the violation has no counterexample.
func Evidence(r *scenarios.Result) []uint64 {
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
