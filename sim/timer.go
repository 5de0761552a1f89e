package sim

import (
	"runtime"
	"time"
)

// A timer is a timer of an actor until its next crash. Setting it to a later time
// does not queue an event: when the earlier event comes, the timer is not due yet
// and queues another. This makes it cheap to reset an election timeout at every
// heartbeat.
type timer struct {
	actor       *actor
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

// NewTimer implements [Env].
func (e nodeEnv) NewTimer(f func()) Timer {
	e.enter()
	return e.newTimer(f)
}

// After implements [Env].
func (e nodeEnv) After(d time.Duration, f func()) { e.newTimer(f).Reset(d) }

func (a *actor) newTimer(f func()) *timer {
	return &timer{actor: a, incarnation: a.incarnation, queuedAt: never, f: f}
}

// Reset implements [Timer].
func (t *timer) Reset(d time.Duration) {
	a := t.actor
	a.enter()
	now := a.localNow()
	if a.client == 0 {
		a.world.noteTimer(t, min(d, MaxTime))
	}
	t.armed = true
	t.cause = a.world.cause
	t.deadline = a.clock.Monotonic(now) + min(max(d, 0), MaxTime)
	if a.world.notesSteps() {
		a.world.steps.setBy[t] = a.world.steps.runningID()
	}
	t.enqueue(now)
}

// Stop implements [Timer].
func (t *timer) Stop() { t.armed = false }

// enqueue queues an event for the time at which the timer is due, unless there is
// an earlier one.
func (t *timer) enqueue(now time.Duration) {
	c := &t.actor.clock
	at := now + c.Until(now, t.deadline-c.Monotonic(now))
	conductor := t.actor.world.conductor
	if conductor != nil {
		conductor.holdTimer(t, at)
	}
	if at < t.queuedAt {
		t.enqueueAt(at)
	}
}

func (t *timer) enqueueAt(at time.Duration) {
	w := t.actor.world
	if t.queued == 0 {
		ref, place := w.timers.place()
		t.ref, *place = ref, t
	}
	t.queuedAt = at
	t.queued++
	w.schedule(event{at: at, kind: timerEvent, ref: t.ref})
}

// done is called when an event of the timer has been removed.
func (t *timer) done() {
	if t.queued--; t.queued == 0 {
		t.actor.world.timers.release(t.ref)
	}
}

// due reports whether the timer fires now. It does not if it was stopped or reset
// since its event was queued, or if its actor has crashed. In that case, due
// removes the event.
func (t *timer) due() bool {
	a := t.actor
	if t.incarnation != a.incarnation || !t.armed {
		t.done()
		return false
	}
	if now := a.localNow(); a.clock.Monotonic(now) < t.deadline {
		t.enqueue(now)
		t.done()
		return false
	}
	return true
}

// expires handles an event of the timer from the queue. It reports whether the
// timer fires now. If it is due but the actor is busy, it waits in the inbox.
func (t *timer) expires(e event) bool {
	if t.queuedAt == e.at {
		t.queuedAt = never
	}
	if !t.due() {
		return false
	}
	conductor := t.actor.world.conductor
	if conductor != nil && !conductor.admits(t) {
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
func (w *World) fire(t *timer) {
	a := t.actor
	t.armed = false
	t.done()
	w.hash.add(uint64(w.now), uint64(a.id))
	if w.trace != nil {
		w.cause = w.traceTimer(t)
	}
	w.tick(a, "timer")
	w.timerLengths.chain = t.chain
	if w.notesSteps() {
		w.steps.fired(t)
	}
	a.begin("a timer")
	if t.f != nil {
		if w.breaks() {
			runtime.Breakpoint() // the next call is the handler: step into it
		}
		t.f()
	} else {
		a.process.step()
	}
	a.end()
}
