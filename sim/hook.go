package sim

import (
	"slices"
	"time"

	"seedbed.example/internal/base/envelope"
	"seedbed.example/internal/base/friend"
)

// A hook calls a function when its actor reaches a trigger for the count-th
// time.
type hook struct {
	trigger trigger
	count   int
	f       func(now time.Duration)
}

// A trigger is something that an actor does and that hooks wait for.
type trigger struct {
	kind triggerKind
	name string // the type of the message, or the name of the point
}

type triggerKind uint8

const (
	onSend triggerKind = iota
	onPoint
)

// AtSend calls f once, when a node has sent the n-th message of a type, counted
// from now. F runs inside the node's handler: if it crashes the node with
// [World.CrashAt] at time now, the handler is interrupted there. The function
// that AtSend returns cancels the call.
func (w *World) AtSend(id NodeID, n int, messageType string, f func(now time.Duration)) (cancel func()) {
	w.friend.ExpectKind(messageType)
	return w.actor(id).addHook(trigger{onSend, messageType}, n, f)
}

// AtPoint is like [World.AtSend] for the n-th time that a node reaches the
// [Env.Point] with the given name.
func (w *World) AtPoint(id NodeID, n int, point string, f func(now time.Duration)) (cancel func()) {
	return w.actor(id).addHook(trigger{onPoint, point}, n, f)
}

func (a *actor) addHook(on trigger, n int, f func(now time.Duration)) (cancel func()) {
	h := &hook{on, n, f}
	a.hooks = append(a.hooks, h)
	return func() { a.hooks = slices.DeleteFunc(a.hooks, func(other *hook) bool { return other == h }) }
}

// Point marks a code location where a fault would be interesting. See
// [Env.Point].
func (a *actor) Point(name string) {
	a.enter()
	if w := a.world; w.trace != nil {
		w.trace.add(a.localNow(), PointEvent, w.cause, a.id, 0, name, "")
	}
	if a.world.observer != nil {
		a.observe(a, friend.Pass{Operation: "point", Name: name}, 0)
	}
	if len(a.hooks) > 0 {
		a.runHooks(onPoint, envelope.Kind{Type: name})
	}
	if a.program != nil && a.program.busy() { // the passes of a machine are its system calls
		return
	}
	a.crashIfDue()
	if len(a.world.watchers) > 0 {
		a.passed(a.passNamed(a, "point", name, name, 0))
	}
}

// runHooks counts a trigger for each hook that waits for it, and calls the
// functions of those that have reached their count.
func (a *actor) runHooks(on triggerKind, reached envelope.Kind) {
	var due []*hook
	a.hooks = slices.DeleteFunc(a.hooks, func(h *hook) bool {
		if h.trigger.kind != on || !reached.Is(h.trigger.name) {
			return false
		}
		if h.count--; h.count > 0 {
			return false
		}
		due = append(due, h)
		return true
	})
	for _, h := range due {
		h.f(a.localNow())
	}
	a.crashIfDue()
}

// crashIfDue interrupts the running handler if a crash is planned for now.
func (a *actor) crashIfDue() {
	if a.world.handling == a && a.localNow() >= a.crashAt {
		a.leave(crashed)
	}
}
