package sim

import (
	"time"

	"seedbed.example/internal/guest/requests"
)

// Requests returns those that the machines of a recorded run have sent, or nil.
func (w friendWorld) Requests() *requests.Recorder { return w.requests }

// A requestTrace is the [requests.Trace] of a world.
type requestTrace struct{ w *World }

func (t requestTrace) Now(node int) time.Duration { return t.w.actor(NodeID(node)).localNow() }

func (t requestTrace) Add(kind string, from, to int, protocol string) uint64 {
	return t.w.trace.add(t.Now(from), TraceEventKind(kind), t.w.cause, NodeID(from), NodeID(to), protocol, "")
}

func (t requestTrace) Describe(event uint64, detail, effect string) {
	e := &t.w.trace.Events[event-1]
	e.Detail, e.Effect = detail, effect
}

func (t requestTrace) Position() (last, cause uint64) {
	return uint64(len(t.w.trace.Events)), t.w.cause
}
