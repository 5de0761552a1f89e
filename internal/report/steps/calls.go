package steps

import (
	"seedbed.example/internal/core/engine"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// Calls connects the operations in the history of a recorded run with the events of its trace.
type Calls struct {
	events map[uint64]*sim.TraceEvent    // by their positions in the history
	of     map[uint64]*history.Operation // by the IDs of the events
}

// CallsOf returns the calls of a run. An operation that the test has put into the history by itself has no events.
func CallsOf(w *engine.World) Calls {
	c := Calls{make(map[uint64]*sim.TraceEvent), make(map[uint64]*history.Operation)}
	if w.Trace() == nil {
		return c
	}
	operations := w.History().Operations()
	byPosition := make(map[uint64]*history.Operation)
	for i := range operations {
		op := &operations[i]
		byPosition[op.Invoked], byPosition[op.Returned] = op, op
	}
	// The trace and the history have the same order.
	next := uint64(1)
	for i := range w.Trace().Events {
		e := &w.Trace().Events[i]
		if e.Kind != sim.InvokeEvent && e.Kind != sim.ReturnEvent {
			continue
		}
		for ; byPosition[next] != nil && c.of[e.ID] == nil; next++ {
			op := byPosition[next]
			if op.Client == w.Client(e.Node) && (op.Invoked == next) == (e.Kind == sim.InvokeEvent) {
				c.events[next], c.of[e.ID] = e, op
			}
		}
	}
	return c
}

// Events returns the events in which an operation begins and ends; nil if there is none.
func (c Calls) Events(op *history.Operation) (call, end *sim.TraceEvent) {
	return c.events[op.Invoked], c.events[op.Returned]
}

// Operation returns the operation that begins or ends in an event, or nil.
func (c Calls) Operation(e *sim.TraceEvent) *history.Operation { return c.of[e.ID] }
