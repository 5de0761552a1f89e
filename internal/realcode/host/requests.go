package host

import (
	"time"

	"seedbed.example/internal/core/engine"
)

// A requestTrace is the [requests.Trace] of a world.
type requestTrace struct{ w *Host }

func (t requestTrace) Now(node int) time.Duration { return t.w.actor(engine.NodeID(node)).LocalNow() }

func (t requestTrace) Add(kind string, from, to int, protocol string) uint64 {
	return t.w.Record(t.Now(from), engine.TraceEventKind(kind), t.w.Cause(), engine.NodeID(from), engine.NodeID(to), protocol, "")
}

func (t requestTrace) Describe(event uint64, detail, effect string) {
	e := &t.w.Trace().Events[event-1]
	e.Detail, e.Effect = detail, effect
}

func (t requestTrace) Position() (last, cause uint64) {
	return t.w.LastEvent(), t.w.Cause()
}
