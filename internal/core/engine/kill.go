package engine

import (
	"time"

	"seedbed.example/internal/core/faultkind"
)

// killEvent is recorded as a [HaltEvent] with this name.
const killEvent = TraceEventKind(faultkind.Kill)

// Kill ends the process of a server or client at once, as kill -9 does. It is down until [World.Restart]. Unlike
// [World.Crash], it leaves the page cache: the next process reads all that this one has written, but a later crash can
// still lose what was neither synced nor written back. The kernel of a machine stays up. It closes the connections of
// the process, and answers further packets with a reset.
//
// If the node is handling an event, it finishes that first; only [World.KillAt] can interrupt a handler. Killing a node
// that is down cancels its restart.
func (w *World) Kill(id NodeID) {
	a := w.Actor(id)
	switch {
	case !a.Up && a.IsMachine():
		a.Exits++
	case !a.Up:
		a.incarnation++
	case w.current.actor == a:
		w.At(w.now, func() { w.Kill(id) })
	case a.BusyUntil > w.now:
		w.KillAt(a.BusyUntil, id)
	default:
		a.kill(w.now)
	}
}

// KillAt is like [World.CrashAt] for [World.Kill]. [World.CancelCrashes] cancels it.
func (w *World) KillAt(at time.Duration, id NodeID) { w.plan(plannedEnd{max(at, w.now), true}, id) }

// kill ends the process of an actor that is up.
func (a *Actor) kill(at time.Duration) {
	w := a.world
	event := a.die(at, killEvent, "SIGKILL")
	if a.HasKernel() {
		cause := w.current.cause
		w.current.cause = event
		a.endProgram()
		w.current.cause = cause
	}
}

// endProgram ends the process of a machine whose handler may have been interrupted. Its kernel goes on, and may send.
func (a *Actor) endProgram() {
	a.ending, a.calls = running, 0
	a.Guest.EndProcess()
}
