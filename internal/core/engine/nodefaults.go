package engine

import (
	"time"

	"seedbed.example/clock"
	"seedbed.example/internal/core/faultkind"
)

// Pause pauses a server or client, as a long garbage collection does. Virtual
// time goes on, and events for the node wait until [World.Resume]. Pause has no
// effect on a node that is down. On a machine it pauses only the program: the
// kernel goes on accepting connections and acknowledging data.
func (w *World) Pause(id NodeID) {
	if a := w.Actor(id); a.Up && !a.Paused && !a.Suspended {
		a.Paused, a.Suspended = !a.IsMachine(), a.IsMachine()
		w.noteNodeFault(a, string(faultkind.Pause))
	}
}

// Resume ends a pause. The node then handles the events that have waited.
func (w *World) Resume(id NodeID) {
	switch a := w.Actor(id); {
	case a.Paused:
		a.Paused = false
		w.noteNodeFault(a, "resume")
		a.wakeLater()
	case a.Suspended:
		a.Suspended = false
		w.noteNodeFault(a, "resume")
		a.Guest.Proceed()
	}
}

// Slow makes each event take the node perEvent of virtual time from now on. 0
// restores its normal speed.
func (w *World) Slow(id NodeID, perEvent time.Duration) {
	a := w.Actor(id)
	a.perEvent = min(perEvent, MaxTime)
	w.noteNodeFault(a, string(faultkind.Slow))
}

// AdjustClock calls f to change a node's clock, and reschedules the node's
// timers accordingly. Now is the current virtual time, or the time at which the
// node will have finished the event that it is handling.
func (w *World) AdjustClock(id NodeID, f func(c *clock.Clock, now time.Duration)) {
	a := w.Actor(id)
	f(&a.Clock, a.LocalNow())
	w.noteNodeFault(a, "clock")
	w.Requeue(a)
}

func (w *World) noteNodeFault(a *Actor, name string) {
	w.MarkFault()
	w.hash.add(uint64(w.now)^HashText(name), uint64(a.id)<<48|3)
	w.Record(w.now, FaultEvent, w.current.cause, a.id, 0, name, "")
}

// Freeze stops machines together with their kernels, as a hypervisor can, until thaw is called. Their timers then fire
// late and only once, so any time passes in a few events. It is no fault, and a run that fails after it proves nothing.
// Nodes that are no machines go on.
func (w *World) Freeze(ids []NodeID) (thaw func()) {
	var frozen []*Actor
	for _, id := range ids {
		a := w.Actor(id)
		if a.HasKernel() && a.Up && !a.Paused {
			a.Paused = true
			frozen = append(frozen, a)
		}
	}
	return func() {
		for _, a := range frozen {
			if a.Paused { // otherwise it has crashed or was resumed meanwhile
				a.Paused = false
				a.wakeLater()
			}
		}
	}
}

// MarkFault is called when a fault takes effect, whether a plan has it or the test injects it by itself.
func (w *World) MarkFault() {
	if w.Wants(Faulted) {
		w.Tell(Event{Kind: Faulted})
	}
}

// Heal is the name with which [World.NoteFault] is told that the faults end.
const Heal = "heal"

// NoteFault records in the trace that a fault begins now. Detail describes it
// for people. The function that it returns records that the fault has ended.
func (w *World) NoteFault(name, detail string) (ended func()) {
	if name != Heal {
		w.Tell(Event{Kind: Faulted, Name: name})
	}
	w.hash.add(uint64(w.now), HashText(name))
	began := w.Record(w.now, FaultEvent, 0, 0, 0, name, detail)
	return func() {
		w.hash.add(uint64(w.now), HashText(name))
		w.Record(w.now, FaultEndEvent, began, 0, 0, name, detail)
	}
}
