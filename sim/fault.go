package sim

import (
	"time"

	"seedbed.example/clock"
	"seedbed.example/internal/plugin/life"
	"seedbed.example/internal/plugin/watch"
	"seedbed.example/sim/choice"
)

// Crash crashes a server or client. It loses its memory, its timers and the
// events that wait for it, and its disk may lose writes that were not synced. If
// it is handling an event, it finishes that first; only [World.CrashAt] can
// interrupt a handler. Crashing a node that is down cancels its restart. A
// node that was killed, or whose program has exited, is still powered, and crashes like any other.
func (w *World) Crash(id NodeID) { w.engine().Crash(id) }

// CrashAt schedules a crash at virtual time at, or now if that has passed. If
// the node is then in a handler that takes virtual time, for a sync of its disk
// for example, the crash interrupts the handler at that point.
func (w *World) CrashAt(at time.Duration, id NodeID) { w.engine().CrashAt(at, id) }

// Kill ends the process of a server or client at once, as kill -9 does. It is down until [World.Restart]. Unlike
// [World.Crash], it leaves the page cache: the next process reads all that this one has written, but a later crash can
// still lose what was neither synced nor written back. The kernel of a machine stays up. It closes the connections of
// the process, and answers further packets with a reset.
//
// If the node is handling an event, it finishes that first; only [World.KillAt] can interrupt a handler. Killing a node
// that is down cancels its restart.
func (w *World) Kill(id NodeID) { w.engine().Kill(id) }

// KillAt is like [World.CrashAt] for [World.Kill].
func (w *World) KillAt(at time.Duration, id NodeID) { w.engine().KillAt(at, id) }

// Restart starts a server or client if it is down. If its crash waits for the end
// of a handler, so does the restart. A program that [World.Stop] has asked to end
// is started when it has done so.
func (w *World) Restart(id NodeID) { w.engine().Restart(id) }

// Up reports whether a server or client is running. It may be paused.
func (w *World) Up(id NodeID) bool { return w.engine().Up(id) }

// HaltReason returns the error with which a node halted itself. It returns nil
// if the node did not halt or has started again. A program halts when it exits with
// an error or dies of a signal, unless [World.Stop] has asked it to end.
func (w *World) HaltReason(id NodeID) error { return w.engine().HaltReason(id) }

// Pause pauses a server or client, as a long garbage collection does. Virtual
// time goes on, and events for the node wait until [World.Resume]. Pause has no
// effect on a node that is down. On a machine it pauses only the program: the
// kernel goes on accepting connections and acknowledging data.
func (w *World) Pause(id NodeID) { w.engine().Pause(id) }

// Resume ends a pause. The node then handles the events that have waited.
func (w *World) Resume(id NodeID) { w.engine().Resume(id) }

// AdjustClock calls f to change a node's clock, and reschedules the node's
// timers accordingly. Now is the current virtual time, or the time at which the
// node will have finished the event that it is handling.
func (w *World) AdjustClock(id NodeID, f func(c *clock.Clock, now time.Duration)) {
	w.engine().AdjustClock(id, f)
}

// Buggify sets how often [Env.Buggify] returns true for an alternative, from now
// on. The default is 0, never.
func (w *World) Buggify(alternative string, rate choice.Rate) {
	w.engine().Buggify(alternative, rate)
}

// NoteFault records in the trace that a fault begins now. Detail describes it
// for people. The function that it returns records that the fault has ended.
func (w *World) NoteFault(name, detail string) (ended func()) {
	return w.engine().NoteFault(name, detail)
}

// AtSend calls f once, when a node has sent the n-th message of a type, counted
// from now. F runs inside the node's handler: if it crashes the node with
// [World.CrashAt] at time now, the handler is interrupted there. The function
// that AtSend returns cancels the call.
func (w *World) AtSend(id NodeID, n int, messageType string, f func(now time.Duration)) (cancel func()) {
	return watch.AtSend(w.engine(), id, n, messageType, f)
}

// AtPoint is like [World.AtSend] for the n-th time that a node reaches the
// [Env.Point] with the given name.
func (w *World) AtPoint(id NodeID, n int, point string, f func(now time.Duration)) (cancel func()) {
	return watch.AtPoint(w.engine(), id, n, point, f)
}

// An Ending says how one start of a server has ended.
type Ending struct {
	Began, At time.Duration // when it was started, and when it ended

	// How is one of these:
	//
	//   - "stop": it was asked to end, as by [World.Stop], and did so within its grace period
	//   - "exit": it ended by itself, or of a signal other than SIGKILL
	//   - "kill": it was killed, which includes a stop whose grace period ran out
	//   - "crash": its machine lost power, which can also happen while the program is not running
	How string

	// Err is nil after a crash, a kill, or an exit with status 0.
	Err error
}

// Endings returns how the earlier starts of a server have ended, the oldest first. With it, a check can excuse a loss
// after a crash, and still object to one after a graceful stop.
func (w *World) Endings(id NodeID) []Ending {
	var all []Ending
	for _, e := range life.Of(w.engine(), id).Endings() {
		all = append(all, Ending(e))
	}
	return all
}
