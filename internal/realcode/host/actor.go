package host

import (
	"time"

	"seedbed.example/internal/core/engine"
)

// An actor is what the host knows of a server or client. In a world with machines it is the [engine.Guest] of each.
type actor struct {
	*engine.Actor
	host *Host

	start    func()          // starts the process of a machine; nil for other actors
	program  program         // of a machine, or of a process that has called Run or Exec; nil without a kernel
	lives    *lives          // of those programs
	pipe     *pipe           // nil unless it is a server of [Host.AddPiped]
	executor *engine.Process // its process, if that has called Exec
	database Database        // nil unless it is one
	api      API             // nil unless it stands in for an outside API

	commands []Command // the versions of its program, if it has any
	nodes    []Version // the versions of its state machine, if it has any
	version  int       // that starts next
	age      int       // without versions of its own: how far its last message was behind the newest one of its receiver
	tool     *tool     // runs in place of them, if it is not nil
	mayExit  bool      // see [Host.ExpectStarts]
	stock    bool      // see [Host.SetStock]

	endings  []Ending // of its earlier starts
	over     bool     // its latest start is among those
	overruns []overrun
	stopEnds time.Duration // see [Host.StopsEnd]
	remains  *remains      // see keptRemains

	// Its faults.
	saboteur
	lookups     lookups // of its name
	addressing  addressing
	preemptions preemptions // of its goroutines
	slowStarts  []*slowStart
}

// actors returns all, in the order of their IDs.
func (w *Host) actors() []*actor {
	for _, added := range w.Actors()[len(w.known):] {
		w.known = append(w.known, &actor{Actor: added, host: w})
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
	return a
}

// booted is called when the actor is up, before its code starts.
func (a *actor) booted() {
	if a.host.machines {
		a.Guest = a
	}
	if a.program != nil { // the new process gets its kernel
		a.lives.previous, a.program = a.program, nil
	}
	a.over = false
	a.acquireAddress()
}

// Start implements [engine.Guest].
func (a *actor) Start() {
	if a.tool != nil {
		a.startTool()
		return
	}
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

// Waiting is [engine.World.Waiting], which for a program describes the goroutines that wait for a mutex.
func (w *Host) Waiting(id engine.NodeID) string {
	if program, ok := w.actor(id).program.(interface{ blocked() string }); ok {
		if in := program.blocked(); in != "" {
			return in
		}
	}
	return w.World.Waiting(id)
}
