package sim

import (
	"time"

	"seedbed.example/clock"
)

// Pause pauses a server or client, as a long garbage collection does. Virtual
// time goes on, and events for the node wait until [World.Resume]. Pause has no
// effect on a node that is down. On a machine it pauses only the program: the
// kernel goes on accepting connections and acknowledging data.
func (w *World) Pause(id NodeID) {
	if a := w.actor(id); a.state == up && !a.paused && !a.suspended {
		a.paused, a.suspended = !a.isMachine(), a.isMachine()
		w.noteNodeFault(a, "pause")
	}
}

// Resume ends a pause. The node then handles the events that have waited.
func (w *World) Resume(id NodeID) {
	switch a := w.actor(id); {
	case a.paused:
		a.paused = false
		w.noteNodeFault(a, "resume")
		a.wakeLater()
	case a.suspended:
		a.suspended = false
		w.noteNodeFault(a, "resume")
		a.program.proceed("resume")
	}
}

// Slow makes each event take the node perEvent of virtual time from now on. 0
// restores its normal speed.
func (w *World) Slow(id NodeID, perEvent time.Duration) {
	a := w.actor(id)
	a.perEvent = min(perEvent, MaxTime)
	w.noteNodeFault(a, "slow")
}

// AdjustClock calls f to change a node's clock, and reschedules the node's
// timers accordingly. Now is the current virtual time, or the time at which the
// node will have finished the event that it is handling.
func (w *World) AdjustClock(id NodeID, f func(c *clock.Clock, now time.Duration)) {
	a := w.actor(id)
	f(&a.clock, a.localNow())
	w.noteNodeFault(a, "clock")
	for _, t := range w.timers.values {
		if t != nil && t.actor == a && t.armed && t.incarnation == a.incarnation {
			t.enqueue(a.localNow())
		}
	}
}

func (w *World) noteNodeFault(a *actor, name string) {
	w.markFault()
	w.hash.add(uint64(w.now)^hashText(name), uint64(a.id)<<48|3)
	w.trace.add(w.now, FaultEvent, w.cause, a.id, 0, name, "")
}
