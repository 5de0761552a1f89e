package explain

import (
	"seedbed.example/scenarios"
)

// Evidence returns the trace events in which the operations of the counterexample
// begin and end. There are none if the violation has no counterexample.
func Evidence(r *scenarios.Result) []uint64 {
	x := newExplainer(r)
	if x.counterexample() == nil {
		return nil
	}
	var ids []uint64
	for i := range x.counterexample().Operations {
		call, end := x.callAndReturn(&x.counterexample().Operations[i])
		if call != nil {
			ids = append(ids, call.ID)
		}
		if end != nil {
			ids = append(ids, end.ID)
		}
	}
	return ids
}
