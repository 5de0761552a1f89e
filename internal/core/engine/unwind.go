package engine

import (
	"fmt"
	"runtime"

	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/core/callstack"
)

// ending is the reason for which a handler is interrupted.
type ending uint8

const (
	running ending = iota // it is not interrupted
	crashed               // a planned crash
	halted                // its own call of Halt
	stopped               // it exceeded callLimit; this is already reported
	killed                // the process crashed while it was blocked
)

// An Interruption is the panic value that unwinds an interrupted handler.
type Interruption struct{ Actor *Actor }

// leave interrupts the running handler. Its deferred functions run, but their
// calls of the Env have no effect: each ends in leave again.
func (a *Actor) leave(how ending) {
	a.ending, a.calls = how, callLimit
	if a.body != nil {
		runtime.Goexit() // ends the coroutine; unlike a panic, it cannot be recovered
	}
	panic(Interruption{a})
}

// Interrupted reports whether the running handler has been interrupted.
func (a *Actor) Interrupted() bool { return a.ending != running }

// Unwind goes on with that, on the goroutine of the handler.
func (a *Actor) Unwind() { a.leave(a.ending) }

// CrashedInHandler reports, for an event of the kind [Died], whether a planned crash or kill has interrupted a handler.
func (a *Actor) CrashedInHandler() bool { return a.ending == crashed }

// WaitsForDisk reports whether the actor's process is blocked in a call of the disk.
func (a *Actor) WaitsForDisk() bool { return a.waitsForDisk }

// settle carries out the crash or halt for which a handler was interrupted.
func (a *Actor) settle() {
	a.world.tellEnd(a, false)
	switch a.ending {
	case crashed:
		a.world.current.cause = 0
		kill := a.planned[0].kill
		a.removePlanned(0)
		if kill {
			a.kill(a.crashAt)
		} else {
			a.die(a.crashAt, CrashEvent, "")
		}
	case halted:
		a.haltNow()
	}
	a.ending = running
}

// handlePanic handles a panic that has unwound a handler: the handler was
// interrupted, or its code panicked, which is a violation.
func (w *World) handlePanic(thrown any) {
	who := w.current.actor
	w.current.actor = nil
	if stop, ok := thrown.(Interruption); ok {
		who = stop.Actor
	}
	if who != nil && who.ending != running {
		who.settle() // also if a deferred function panicked
		return
	}
	p, ok := thrown.(Panic)
	if !ok {
		p = Panic{thrown, callstack.Callers(0)}
	}
	w.ViolateByPanic(who, p.Value, callstack.OfHandler(p.Stack))
	w.tellEnd(who, false)
}

// ViolateByPanic reports the panic of a node, a machine or a program. If who is nil, it was none of them.
func (w *World) ViolateByPanic(who *Actor, value any, frames string) {
	name, printed := "the simulation", ""
	if who != nil {
		name = fmt.Sprintf("%s (node %v)", who.Name, who.id)
	}
	if who != nil && who.Guest != nil {
		printed = who.Guest.PrintedLast()
	}
	w.Violate(checkname.Panic, callstack.PanicFunction(frames), "%s panicked: %s\n%s%s", name, callstack.PanicText(value), frames, printed)
}

// A Panic is one in a coroutine or a guest, with its stack.
type Panic struct {
	Value any
	Stack []uintptr
}
