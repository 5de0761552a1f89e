package engine

import (
	"runtime"
	"time"
)

// A Timer is a timer of an actor until its next crash. Setting it to a later time
// does not queue an event: when the earlier event comes, the timer is not due yet
// and queues another. This makes it cheap to reset an election timeout at every
// heartbeat.
type Timer struct {
	actor       *Actor
	incarnation uint32
	ref         uint32 // its number in World.timers, while events are queued
	armed       bool
	chain       uint8         // how many timers in a row have each set the next one, up to this
	queued      int           // number of its events in the queue or an inbox
	queuedAt    time.Duration // time of its earliest event in the queue, or never
	deadline    time.Duration // on the actor's monotonic clock
	cause       uint64        // the trace event whose handler set it
	f           func()        // nil for the alarm of a process, which it resumes
}

// NewTimer returns a stopped timer that calls f.
func (a *Actor) NewTimer(f func()) *Timer {
	return &Timer{actor: a, incarnation: a.incarnation, queuedAt: Never, f: f}
}

// Reset makes the timer fire once, after d on the monotonic clock of its actor. It replaces any earlier setting.
func (t *Timer) Reset(d time.Duration) {
	a, w := t.actor, t.actor.world
	a.Enter()
	now := a.LocalNow()
	if a.Client == 0 {
		t.chain = 0
		if w.InTimer() {
			t.chain = min(w.current.chain+1, periodicChain)
		}
	}
	if w.Wants(TimerSet) {
		w.Tell(Event{Kind: TimerSet, Actor: a, Timer: t, Time: min(d, MaxTime)})
	}
	t.armed = true
	t.cause = w.current.cause
	t.deadline = a.Clock.Monotonic(now) + min(max(d, 0), MaxTime)
	t.enqueue(now)
}

// FireSoon is like Reset(0), which only the handlers of the timer's own actor may call.
func (t *Timer) FireSoon() {
	a := t.actor
	now := a.LocalNow()
	t.armed, t.cause, t.deadline = true, a.world.current.cause, a.Clock.Monotonic(now)
	t.enqueue(now)
}

// Actor returns the actor that has made the timer.
func (t *Timer) Actor() *Actor { return t.actor }

// Armed reports whether the timer is set, and its actor has not crashed since.
func (t *Timer) Armed() bool { return t.armed && t.incarnation == t.actor.incarnation }

// Deadline returns when it is due, on the monotonic clock of its actor.
func (t *Timer) Deadline() time.Duration { return t.deadline }

// Requeue queues the armed timers of an actor again, or with nil those of all actors.
func (w *World) Requeue(a *Actor) {
	for _, t := range w.timers.values {
		if t.Armed() && (a == nil || t.actor == a) {
			t.enqueue(t.actor.LocalNow())
		}
	}
}

// Stop prevents the timer from firing.
func (t *Timer) Stop() { t.armed = false }

// enqueue queues an event for the time at which the timer is due, unless there is
// an earlier one.
func (t *Timer) enqueue(now time.Duration) {
	c := &t.actor.Clock
	at := now + c.Until(now, t.deadline-c.Monotonic(now))
	if w := t.actor.world; w.Wants(TimerQueued) {
		w.Tell(Event{Kind: TimerQueued, Actor: t.actor, Timer: t, Time: at})
	}
	if at < t.queuedAt {
		t.EnqueueAt(at)
	}
}

// EnqueueAt queues an event of the timer for any time.
func (t *Timer) EnqueueAt(at time.Duration) {
	w := t.actor.world
	if t.queued == 0 {
		ref, place := w.timers.place()
		t.ref, *place = ref, t
		w.notePending(ref)
	}
	t.queuedAt = at
	t.queued++
	w.schedule(entry{at: at, kind: timerEntry, ref: t.ref})
}

// done is called when an event of the timer has been removed.
func (t *Timer) done() {
	if t.queued--; t.queued == 0 {
		t.actor.world.timers.release(t.ref)
	}
}

// dropStoppedTimers removes the events of all timers that are not armed from the agenda.
func (w *World) dropStoppedTimers() {
	w.agenda.removeFunc(func(e entry) bool {
		if e.kind != timerEntry {
			return false
		}
		t := w.timers.values[e.ref]
		if t.Armed() {
			return false
		}
		t.queuedAt = Never
		t.done()
		return true
	})
}

// due reports whether the timer fires now. It does not if it was stopped or reset
// since its event was queued, or if its actor has crashed. In that case, due
// removes the event.
func (t *Timer) due() bool {
	a := t.actor
	if !t.Armed() {
		t.done()
		return false
	}
	if now := a.LocalNow(); a.Clock.Monotonic(now) < t.deadline {
		t.enqueue(now)
		t.done()
		return false
	}
	return true
}

// expires handles an event of the timer from the queue. It reports whether the
// timer fires now. If it is due but the actor is busy, it waits in the inbox.
func (t *Timer) expires(e entry) bool {
	if t.queuedAt == e.at {
		t.queuedAt = Never
	}
	if !t.due() {
		return false
	}
	w := t.actor.world
	if w.Wants(TimerDue) && w.Tell(Event{Kind: TimerDue, Actor: t.actor, Timer: t}) {
		t.done()
		return false
	}
	if !t.actor.free() {
		t.actor.hold(e)
		return false
	}
	return true
}

// fire calls the function of a timer that is due.
func (w *World) fire(t *Timer) {
	a := t.actor
	t.armed = false
	t.done()
	w.hash.add(uint64(w.now), uint64(a.id))
	if w.trace != nil {
		w.current.cause = w.Record(w.now, TimerEvent, t.cause, a.id, 0, "timer", "")
	}
	w.tick(a, timerKind, t)
	w.current.chain = t.chain
	if w.Wants(TimerFired) {
		w.Tell(Event{Kind: TimerFired, Actor: a, Timer: t, ID: w.current.cause})
	}
	a.begin("a timer")
	if t.f != nil {
		if w.breaks() {
			runtime.Breakpoint() // the next call is the handler: step into it
		}
		t.f()
	} else {
		a.Process.step()
	}
	a.end()
}

// A timer counts as periodic at the end of a chain of this length. Shorter ones are the timeouts of successive steps.
const periodicChain = 3

// InPeriodicTimer reports whether the running handler is that of a timer which keeps setting itself.
func (w *World) InPeriodicTimer() bool {
	return w.InTimer() && w.current.chain == periodicChain
}

// InTimer reports whether the latest event is that of a timer.
func (w *World) InTimer() bool { return w.current.kind == timerKind }
