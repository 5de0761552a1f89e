package engine

import (
	"errors"
	"runtime"
	"slices"
	"sort"
	"time"

	"seedbed.example/internal/core/faultkind"
)

// boot queues the start of an actor. If the actor crashed within a handler, it
// starts no earlier than that crash.
func (w *World) boot(a *Actor) {
	life := a.Life()
	a.bootLife = life
	w.At(a.BusyUntil, func() {
		if a.Up || a.Life() != life {
			return
		}
		heldBack := w.Tell(Event{Kind: Booting, Actor: a})
		if heldBack {
			return
		}

		a.Up, a.HaltReason, a.Cached = true, nil, false
		a.Booted = w.now
		w.hash.add(uint64(w.now), uint64(a.id)<<48|1)
		if w.trace != nil {
			w.current.cause = w.Record(w.now, BootEvent, w.current.cause, a.id, 0, a.Name, "")
		}
		w.Tell(Event{Kind: Booted, Actor: a})

		w.current.kind = startKind
		a.begin("Start")
		switch {
		case a.NewNode != nil:
			a.Node = a.NewNode()
			w.Tell(Event{Kind: Created, Actor: a})
			a.LastNode = a.Node
			if w.breaks() {
				runtime.Breakpoint() // the next call is the handler: step into it
			}
			a.start(a.Node, a)
		case a.body != nil:
			a.Process = newProcess(a)
			a.Process.step()
		default:
			a.Guest.Start()
		}
		a.end()
	})
}

// Restart starts a server or client if it is down. If its crash waits for the end
// of a handler, so does the restart. A guest that has been asked to end
// is started when it has done so.
func (w *World) Restart(id NodeID) {
	switch a := w.Actor(id); {
	case a.Powered() && a.crashAt == a.BusyUntil && a.BusyUntil > w.now:
		w.At(a.BusyUntil, func() { w.Restart(id) })
	case !a.Up:
		w.boot(a)
	case a.Stopping == StaysDown:
		a.Stopping = StartsAgain
	}
}

// Up reports whether a server or client is running. It may be paused.
func (w *World) Up(id NodeID) bool { return w.Actor(id).Up }

// Crash crashes a server or client. It loses its memory, its timers and the
// events that wait for it, and its disk may lose writes that were not synced. If
// it is handling an event, it finishes that first; only [World.CrashAt] can
// interrupt a handler. Crashing a node that is down cancels its restart. A
// node that was killed or has halted is still powered, and crashes like any other.
func (w *World) Crash(id NodeID) {
	a := w.Actor(id)
	switch {
	case !a.Powered() && !a.Cached:
		a.incarnation++
	case w.current.actor == a:
		w.At(w.now, func() { w.Crash(id) })
	case a.BusyUntil > w.now:
		w.CrashAt(a.BusyUntil, id)
	default:
		a.die(w.now, CrashEvent, "")
	}
}

// CrashAt schedules a crash at virtual time at, or now if that has passed. If
// the node is then in a handler that takes virtual time, for a sync of its disk
// for example, the crash interrupts the handler at that point.
func (w *World) CrashAt(at time.Duration, id NodeID) { w.plan(plannedEnd{at: max(at, w.now)}, id) }

// A plannedEnd is a crash or a kill that may interrupt a handler.
type plannedEnd struct {
	at   time.Duration
	kill bool
}

func (w *World) plan(end plannedEnd, id NodeID) {
	a := w.Actor(id)
	firstLater := sort.Search(len(a.planned), func(i int) bool { return a.planned[i].at > end.at })
	a.planned = slices.Insert(a.planned, firstLater, end)
	a.crashAt = a.planned[0].at
	w.At(end.at, func() {
		pending := a.unplan(end)
		a.crashAt = Never
		if len(a.planned) > 0 {
			a.crashAt = a.planned[0].at
		}
		switch {
		case !pending:
		case end.kill:
			w.Kill(id)
		default:
			w.Crash(id)
		}
	})
}

// unplan removes a planned end that is due. It reports false if that was canceled, or has interrupted a handler.
func (a *Actor) unplan(end plannedEnd) bool {
	for i := 0; i < len(a.planned) && a.planned[i].at <= end.at; i++ {
		if a.planned[i] == end {
			a.removePlanned(i)
			return true
		}
	}
	return false
}

// removePlanned removes the planned end with the given index. A short list keeps its array, so that a run which plans one
// crash after another allocates nothing.
func (a *Actor) removePlanned(i int) {
	const longPlan = 64
	if len(a.planned) < longPlan {
		a.planned = slices.Delete(a.planned, i, i+1)
		return
	}
	// A long plan has many ends after this one, and hardly any before it.
	copy(a.planned[1:], a.planned[:i])
	a.planned = a.planned[1:]
}

// CancelCrashes cancels the crashes scheduled for a node with [World.CrashAt], and the kills.
func (w *World) CancelCrashes(id NodeID) {
	a := w.Actor(id)
	a.planned, a.crashAt = nil, Never
}

// die takes the actor down at virtual time at, and records that as an event of
// the given kind. It returns the ID of the event.
func (a *Actor) die(at time.Duration, kind TraceEventKind, reason string) (crash uint64) {
	w := a.world
	w.hash.add(uint64(at), uint64(a.id)<<48|2)
	name := string(kind)
	if kind == killEvent {
		kind = HaltEvent
	}
	crash = w.Record(at, kind, w.current.cause, a.id, 0, name, reason)
	w.Tell(Event{Kind: Died, Actor: a, ID: crash, Time: at, Name: name})

	a.waitsForDisk = false
	a.Up, a.Paused, a.role = false, false, ""
	a.Suspended, a.Stopping = false, NotStopping
	a.spent, a.BusyUntil, a.Node = 0, at, nil
	if a.IsMachine() && kind == HaltEvent { // its kernel stays up, with its timers and packets
		a.Exits++
		return crash
	}
	if a.HasKernel() {
		a.Guest.PowerOff()
	} else {
		w.network.CloseConnections(int(a.id))
	}
	a.incarnation++
	a.Cached = kind == HaltEvent // only the process has ended
	for a.inbox.len() > 0 {
		e := a.inbox.pop()
		if e.kind == deliverEntry {
			w.Drop(e.ref, "receiver crashed")
		} else {
			w.timers.values[e.ref].done()
		}
	}
	if a.disk != nil && !a.Cached {
		cause := w.current.cause
		w.current.cause = crash
		a.disk.Crash()
		w.current.cause = cause
		w.Tell(Event{Kind: DiskCrashed, Actor: a, Time: at})
	}
	if p := a.Process; p != nil {
		a.Process = nil
		p.kill()
	}
	return crash
}

// Halt ends the process, as log.Fatal would: it does not return. A supervisor
// starts it again after [Options.RestartAfter].
func (a *Actor) Halt(reason error) {
	a.Enter()
	if reason == nil {
		reason = errNoReason
	}
	if !a.Up {
		return
	}
	a.HaltReason = reason
	if a.world.current.actor == a {
		a.leave(halted)
	}
	a.haltNow() // called by a test, not by a handler
}

var errNoReason = errors.New("no reason given")

// haltNow takes down an actor that halted itself, and schedules its restart.
func (a *Actor) haltNow() {
	w, reason, stopping := a.world, a.HaltReason, a.Stopping
	crash := a.die(a.LocalNow(), HaltEvent, reason.Error())
	life, cause := a.Life(), w.current.cause
	w.current.cause = crash
	if a.IsMachine() {
		a.endProgram()
	}
	if stopping != NotStopping {
		a.stopped(crash, stopping)
	} else {
		a.bootLife = life
		delay := w.options.RestartAfter
		if a.Guest != nil {
			delay = a.Guest.RestartDelay()
		}
		w.At(a.BusyUntil+delay, func() {
			if a.Life() == life {
				w.Restart(a.id)
			}
		})
	}
	w.current.cause = cause
}

// HaltReason returns the error with which a node halted itself. It returns nil
// if the node did not halt or has started again. A guest halts when it exits with
// an error or dies of a signal, unless it has been asked to end.
func (w *World) HaltReason(id NodeID) error { return w.Actor(id).HaltReason }

// Stopping says whether a supervisor has asked a guest to end, and what comes after that.
type Stopping uint8

const (
	NotStopping Stopping = iota
	StaysDown
	StartsAgain
)

// stopped is called after the event in which a program has ended that was asked to.
func (a *Actor) stopped(event uint64, next Stopping) {
	a.HaltReason = nil
	if t := a.world.trace; t != nil {
		t.Events[event-1].Name = string(faultkind.Stop)
	}
	if next == StartsAgain {
		a.world.boot(a)
	}
}
