// Package host runs real code in a world: Go functions on machines, programs in child processes, and databases. It is the
// [engine.Guest] of their actors and the supervisor that stops and starts them, and it has the [ability.Parts] on which
// faults act. Package sim documents the methods that users call.
//
// Methods that take a node as an int take its number.
package host

import (
	"io/fs"
	"runtime/debug"

	"seedbed.example/internal/core/callstack"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/ability"
	"seedbed.example/internal/plugin/record"
	"seedbed.example/internal/plugin/watch"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/internal/realcode/assertion"
	"seedbed.example/internal/realcode/child"
	"seedbed.example/internal/realcode/machine"
	"seedbed.example/internal/realcode/requests"
	"seedbed.example/internal/run/guests"
	"seedbed.example/internal/run/surroundings"
	"seedbed.example/sim/choice"
)

// A Host is what a world knows of its real code. Every world has one.
type Host struct {
	*engine.World
	Examined *watch.Examination // of the world
	Calls    bool               // the trace has the system calls of machines, in place of their requests

	surroundings *surroundings.Run
	known        []*actor         // by ID, from 1: see [Host.actors]
	subscribed   engine.EventKind // the events that it intercepts so far

	// The machines in this process.
	machines   bool              // there are some
	ended      bool              // the world is closed, if there are machines
	isolation  machine.Isolation // see [Host.Repeat]
	noMachines error             // see [Host.Err]

	// The programs in child processes.
	children        *child.Run // nil if there is none
	releaseChildren func()
	commands        []Command // of servers, clients and calls of Exec

	certificates []fs.FS // of outside APIs, for the disk of each machine
	addresses    addresses
	starts       starts
	fullGrace    bool // see [Host.KeepGracePeriods]

	keepsConnections bool // see [Host.KeepConnections]
	preparation      preparation
	sdk              sdk
	ticks            ticks
	endless          string // see [Host.Endless]

	locations callstack.Locations // of system calls

	// What a recorded run needs.
	recorder *record.Recorder      // nil unless the run is recorded
	requests *requests.Recorder    // nil unless it also has machines
	tapped   []tappedSegment       // of the connections to databases
	offers   map[choice.Key]uint64 // the number of choices about each fault that a machine offers; Index is 0 in the keys
}

// Start gives a new world its host, after [watch.Start], [record.Start] and [life.Start].
func Start(w *engine.World) *Host {
	h := &Host{World: w, Examined: watch.Examined(w), surroundings: surroundings.Of(w)}
	w.Attach(h)
	guests.Attach(w, guests.Host{Supervisor: h, Witness: h, Shortcuts: h})
	ability.Provide(w, h.partsOf)
	h.subscribe(engine.Booting | engine.Booted | engine.Died | engine.Faulted | engine.Violating | engine.Finishing | engine.Closed)
	if assertion.Active() {
		h.listenToSDK()
		h.subscribe(engine.Closing)
	}
	if w.Trace() != nil {
		h.recorder = record.Of(w)
		w.Observe(engine.Sent, engine.ObserverFunc(h.notePacket))
	}
	return h
}

// Of returns the host of a world.
func Of(w *engine.World) *Host { return engine.Attached[Host](w) }

// subscribe lets Intercept get further events. Those that are frequent would slow down a world that does not need them.
func (w *Host) subscribe(kinds engine.EventKind) {
	if lacking := kinds &^ w.subscribed; lacking != 0 {
		w.subscribed |= lacking
		w.World.Intercept(lacking, w)
	}
}

// Intercept implements [engine.Interceptor].
func (w *Host) Intercept(e engine.Event) (taken bool) {
	switch e.Kind {
	case engine.Idle:
		if e.Actor == nil {
			w.wakeMachines()
		}
	case engine.Switching:
		w.switchTo(e.Actor)
	case engine.Booting:
		return w.actor(e.Actor.ID()).tool.holdsBack()
	case engine.Booted:
		w.actor(e.Actor.ID()).booted()
	case engine.Died:
		a := w.actor(e.Actor.ID())
		if a.server.Software != nil {
			a.noteDeath(e)
		}
		a.releaseAddress()
	case engine.Faulted:
		w.starts.faulted = w.starts.faulted || e.Name != ""
	case engine.Violating:
		v := e.Value.(*engine.Violation)
		*v = w.doubt(*v)
	case engine.Finishing:
		w.endDatabases()
		w.checkSDK()
	case engine.Closing: // the checks come after Finishing, and a test need not call End
		w.checkSDK()
	case engine.Closed:
		w.close()
	}
	return false
}

// close is called when the programs of the world have ended.
func (w *Host) close() {
	w.endMachines()
	if w.endless != "" && w.machines { // or the next run would begin with gigabytes of garbage
		debug.FreeOSMemory()
	}
	w.finishTraffic()
	w.keepDumps()
	w.closeDatabases()
	if w.releaseChildren != nil {
		w.releaseChildren()
	}
}

// Endless describes what a program has done until it exceeded a limit, or returns "". Each repetition of such a run would
// take seconds, and gigabytes.
func (w *Host) Endless() string { return w.endless }

// AddEvidence implements [guests.Witness].
func (w *Host) AddEvidence(all *evidence.Evidence) {
	w.addSlowdowns(all)
	w.addBusyTimer(all)
	for _, a := range w.known {
		if a.addressing.kept {
			all.Omit("a new address of " + a.Name + ", in runs that use its address as a static one")
		}
	}
}

// Inventory implements [guests.Witness].
func (w *Host) Inventory() guests.Inventory {
	all := guests.Inventory{Machines: w.machines, Hurried: w.starts.hurried}
	if w.children != nil {
		all.Programs, all.ReusedProcess = w.children.Builds(), w.children.Reused()
	}
	for _, a := range w.known {
		if a.database != nil {
			all.Postgres = a.database.Version()
		}
	}
	return all
}
