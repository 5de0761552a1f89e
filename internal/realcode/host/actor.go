package host

import (
	"context"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/ability"
	"seedbed.example/internal/plugin/life"
)

// An actor is what the host knows of a server or client. In a world with machines it is the [engine.Guest] of each.
type actor struct {
	*engine.Actor
	host   *Host
	server *life.Server

	start    func()          // starts the process of a machine; nil for other actors
	program  program         // of a machine, or of a process that has called Run or Exec; nil without a kernel
	lives    *lives          // of those programs
	pipe     *pipe           // nil unless it is a server of [Host.AddPiped]
	executor *engine.Process // its process, if that has called Exec
	database Database        // nil unless it is one
	api      ability.API     // nil unless it stands in for an outside API

	commands []Command                           // the versions of its program, if it has any
	tool     *tool                               // runs in place of them, if it is not nil
	probe    func(context.Context, string) error // of the one that has started last; may be nil
	probed   bool                                // a process has been added to call it
	mayExit  bool                                // see [Host.ExpectStarts]

	startsWithin time.Duration // of the command that has started last
	passedProbe  bool          // in the current start
	startHasHung bool          // some start has failed its probe as often as would have ended it later on
	unhealthy    error         // why its probe is ending the current start, or nil

	overruns []overrun

	// Its faults.
	lookups     lookups // of its name
	addressing  addressing
	preemptions preemptions // of its goroutines
	slowStarts  slowStarts
}

// actors returns all, in the order of their IDs.
func (w *Host) actors() []*actor {
	for _, added := range w.Actors()[len(w.known):] {
		w.known = append(w.known, &actor{Actor: added, host: w, server: life.Of(w.World, added.ID())})
	}
	return w.known
}

// actor returns the one at id. It panics if there is none.
func (w *Host) actor(id engine.NodeID) *actor { return w.actors()[w.Actor(id).ID()-1] }

// addServer adds a server that is real code. Start starts its process, and sets its program.
func (w *Host) addServer(name string, start func(*actor)) *actor {
	a := w.actor(w.AddGuest(name).ID())
	a.Guest = a
	a.start = func() { start(a) }
	a.runRealCode()
	return a
}

// ofMachines are the abilities that the simulated Linux gives to the code on it.
const ofMachines = ability.Connect | ability.CallSystem | ability.RunThreads

// runRealCode tells the simulator that the actor has software.
func (a *actor) runRealCode() {
	a.server.Software = software{a}
	if a.host.machines { // a piped program has a kernel too, but the world sees only its messages
		ability.Grant(a.host.World, a.ID(), ofMachines)
	}
}

// booted is called when the actor is up, before its code starts.
func (a *actor) booted() {
	if a.host.machines {
		a.Guest = a
	}
	if a.program != nil { // the new process gets its kernel
		a.lives.previous, a.program = a.program, nil
	}
	a.acquireAddress()
}

// Start implements [engine.Guest].
func (a *actor) Start() {
	if a.tool != nil {
		a.startTool()
		return
	}
	a.beginProbing()
	a.start()
}

// Receive implements [engine.Guest].
func (a *actor) Receive(from engine.NodeID, m engine.Message) {
	if a.pipe != nil && a.Up {
		a.pipe.receive(from, m)
		return
	}
	a.startProgram().receive(from, m)
}

// KernelUp implements [engine.Guest].
func (a *actor) KernelUp() bool { return a.program != nil }

// Busy implements [engine.Guest].
func (a *actor) Busy() bool { return a.program != nil && a.program.busy() }

// Proceed implements [engine.Guest].
func (a *actor) Proceed() { a.program.proceed("resume") }

// EndProcess implements [engine.Guest].
func (a *actor) EndProcess() { a.program.end() }

// PowerOff implements [engine.Guest].
func (a *actor) PowerOff() {
	a.program.kill()
	a.program = nil
}
