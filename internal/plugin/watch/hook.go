package watch

import (
	"slices"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/envelope"
)

// hooks is the interceptor that calls functions when actors send messages or reach points.
type hooks struct {
	waiting []*hook
	cancel  func() // ends its subscription; nil while no hook waits
}

// A hook calls a function when its actor has done something for the count-th time.
type hook struct {
	actor *engine.Actor
	on    engine.EventKind
	name  string // the type of the message, or the name of the point
	count int
	f     func(now time.Duration)
}

// AtSend calls f once, when a node has sent the n-th message of a type, counted from now. F runs inside the node's
// handler: if it plans a crash for now, the handler is interrupted there.
func AtSend(w *engine.World, id engine.NodeID, n int, messageType string, f func(now time.Duration)) (cancel func()) {
	w.ExpectKind(messageType)
	return addHook(w, &hook{w.Actor(id), engine.Departed, messageType, n, f})
}

// AtPoint is like [AtSend] for the n-th time that a node reaches the point with a name.
func AtPoint(w *engine.World, id engine.NodeID, n int, point string, f func(now time.Duration)) (cancel func()) {
	return addHook(w, &hook{w.Actor(id), engine.PointReached, point, n, f})
}

func addHook(w *engine.World, h *hook) (cancel func()) {
	all := engine.Attached[hooks](w)
	if all == nil {
		all = new(hooks)
		w.Attach(all)
	}
	if all.cancel == nil {
		all.cancel = w.Intercept(engine.Departed|engine.PointReached, all)
	}
	all.waiting = append(all.waiting, h)
	return func() { all.remove(func(other *hook) bool { return other == h }) }
}

func (all *hooks) remove(selected func(*hook) bool) {
	all.waiting = slices.DeleteFunc(all.waiting, selected)
	if len(all.waiting) == 0 && all.cancel != nil {
		all.cancel()
		all.cancel = nil
	}
}

// Intercept implements [engine.Interceptor]. It counts the event for each hook that waits for it, and calls the functions
// of those that have reached their count.
func (all *hooks) Intercept(e engine.Event) bool {
	a := e.Actor
	if !slices.ContainsFunc(all.waiting, func(h *hook) bool { return h.actor == a }) {
		return false
	}
	reached := envelope.Kind{Type: e.Name}
	if e.Kind == engine.Departed {
		reached = e.Packet.Kind.Both()
	}

	var due []*hook
	all.remove(func(h *hook) bool {
		if h.actor != a || h.on != e.Kind || !reached.Is(h.name) {
			return false
		}
		h.count--
		if h.count > 0 {
			return false
		}
		due = append(due, h)
		return true
	})
	for _, h := range due {
		h.f(a.LocalNow())
	}
	a.CrashIfDue()
	return false
}
