package sim

import (
	"errors"
	"runtime"
	"slices"
	"sort"
	"time"

	"seedbed.example/internal/base/sketch"
)

// boot queues the start of an actor. If the actor crashed within a handler, it
// starts no earlier than that crash.
func (w *World) boot(a *actor) {
	life := a.life()
	a.bootLife = life
	w.At(a.busyUntil, func() {
		if a.state == up || a.life() != life || a.retired || a.tool.holdsBack() {
			return
		}
		a.beforeBoot()
		if a.program != nil { // the new process gets its kernel
			a.lives.previous, a.program = a.program, nil
		}
		a.state, a.haltReason, a.cached = up, nil, false
		a.booted = w.now
		w.hash.add(uint64(w.now), uint64(a.id)<<48|1)
		if w.trace != nil {
			w.cause = w.trace.add(w.now, BootEvent, w.cause, a.id, 0, a.name, "")
		}
		if life > 0 && a.client == 0 {
			w.markFault() // it may have halted by itself
			w.passMark(&w.examined.firstRestart)
		}
		if life > 0 && w.notesSteps() {
			w.steps.restarted(a)
		}
		a.acquireAddress()
		w.handled, w.handledKind = "start", "start"
		a.begin("Start")
		switch {
		case a.tool != nil:
			a.node = new(toolNode)
			a.node.Start(nodeEnv{a})
		case a.newNode != nil:
			a.node = a.newNode()
			a.noteStart(a.node)
			if w.trace != nil {
				a.watchCallbacks()
			}
			if w.breaks() {
				runtime.Breakpoint() // the next call is the handler: step into it
			}
			a.node.Start(nodeEnv{a})
		default:
			a.process = newProcess(a)
			a.process.step()
		}
		a.end()
	})
}

// Restart starts a server or client if it is down. If its crash waits for the end
// of a handler, so does the restart. A program that [World.Stop] has asked to end
// is started when it has done so.
func (w *World) Restart(id NodeID) {
	switch a := w.actor(id); {
	case a.powered() && a.crashAt == a.busyUntil && a.busyUntil > w.now:
		w.At(a.busyUntil, func() { w.Restart(id) })
	case a.state == down:
		w.boot(a)
	case a.stopping == staysDown:
		a.stopping = startsAgain
	}
}

// Up reports whether a server or client is running. It may be paused.
func (w *World) Up(id NodeID) bool { return w.actor(id).state == up }

// Crash crashes a server or client. It loses its memory, its timers and the
// events that wait for it, and its disk may lose writes that were not synced. If
// it is handling an event, it finishes that first; only [World.CrashAt] can
// interrupt a handler. Crashing a node that is down cancels its restart. A
// node that was killed, or whose program has exited, is still powered, and crashes like any other.
func (w *World) Crash(id NodeID) {
	a := w.actor(id)
	switch {
	case !a.powered() && !a.cached:
		a.incarnation++
	case w.handling == a:
		w.At(w.now, func() { w.Crash(id) })
	case a.busyUntil > w.now:
		w.CrashAt(a.busyUntil, id)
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
	a := w.actor(id)
	firstLater := sort.Search(len(a.planned), func(i int) bool { return a.planned[i].at > end.at })
	a.planned = slices.Insert(a.planned, firstLater, end)
	a.crashAt = a.planned[0].at
	w.At(end.at, func() {
		pending := a.unplan(end)
		a.crashAt = never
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
func (a *actor) unplan(end plannedEnd) bool {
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
func (a *actor) removePlanned(i int) {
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
	a := w.actor(id)
	a.planned, a.crashAt = nil, never
}

// Interruptions returns the IDs of the crash events that have come within a handler, mostly while it waited for the disk.
func (w friendWorld) Interruptions() []uint64 { return w.interruptions }

// die takes the actor down at virtual time at, and records that as an event of
// the given kind. It returns the ID of the event.
func (a *actor) die(at time.Duration, kind TraceEventKind, reason string) (crash uint64) {
	w := a.world
	w.hash.add(uint64(at), uint64(a.id)<<48|2)
	a.noteDeath(at, kind)
	a.releaseAddress()
	if kind != HaltEvent {
		w.markFault()
	}
	name, killed := string(kind), kind == killEvent
	if killed {
		kind = HaltEvent
	}
	crash = w.trace.add(at, kind, w.cause, a.id, 0, name, reason)
	if w.trace != nil && kind == CrashEvent && (a.ending == crashed || a.waitsForDisk) {
		w.interruptions = append(w.interruptions, crash)
	}
	if w.notesSteps() {
		w.steps.died(a, TraceEventKind(name))
	}
	if w.trace != nil {
		delete(w.sketches.States, int(a.id))
	}
	a.waitsForDisk = false
	a.state, a.paused, a.role, a.status = down, false, "", ""
	a.suspended, a.stopping = false, notStopping
	a.spent, a.busyUntil, a.node, a.easel = 0, at, nil, sketch.NewEasel(a.world.sketches)
	if a.isMachine() && kind == HaltEvent { // its kernel stays up, with its timers and packets
		a.exits++
		return crash
	}
	machine := a.program != nil
	if machine {
		a.program.kill()
		a.program = nil
	}
	a.incarnation++
	a.cached = killed
	for a.inbox.len() > 0 {
		e := a.inbox.pop()
		if e.kind == deliverEvent {
			w.drop(e.ref, "receiver crashed")
		} else {
			w.timers.values[e.ref].done()
		}
	}
	if a.disk != nil && !killed && !(machine && kind == HaltEvent) { // what a program has written when it exits stays
		cause := w.cause
		w.cause = crash
		a.disk.Crash()
		w.cause = cause
		if kind == CrashEvent {
			a.keepCrashedDisk(at)
		}
	}
	if p := a.process; p != nil {
		a.process = nil
		p.kill()
	}
	return crash
}

// Halt ends the process, as log.Fatal would: it does not return. A supervisor
// starts it again after [Options.RestartAfter].
func (a *actor) Halt(reason error) {
	a.enter()
	if reason == nil {
		reason = errNoReason
	}
	if a.state == down {
		return
	}
	a.haltReason = reason
	if a.world.handling == a {
		a.leave(halted)
	}
	a.haltNow() // called by a test, not by a handler
}

var errNoReason = errors.New("no reason given")

// haltNow takes down an actor that halted itself, and schedules its restart.
func (a *actor) haltNow() {
	w, reason, stopping := a.world, a.haltReason, a.stopping
	crash := a.die(a.localNow(), HaltEvent, reason.Error())
	life, cause := a.life(), w.cause
	w.cause = crash
	if a.isMachine() {
		a.endProgram()
	}
	if stopping != notStopping {
		a.stopped(crash, stopping)
	} else {
		a.bootLife = life
		w.At(a.busyUntil+a.restartDelay(), func() {
			if a.life() == life {
				w.Restart(a.id)
			}
		})
	}
	w.cause = cause
}

// HaltReason returns the error with which a node halted itself. It returns nil
// if the node did not halt or has started again. A program halts when it exits with
// an error or dies of a signal, unless [World.Stop] has asked it to end.
func (w *World) HaltReason(id NodeID) error { return w.actor(id).haltReason }
