//seedbed:allow the programs of machines change nothing outside, and their goroutines run in the order of choices

package host

import (
	"context"
	"fmt"
	"slices"
	"time"
	"unsafe"

	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/ability"
	"seedbed.example/internal/plugin/versions"
	"seedbed.example/internal/realcode/machine"
	"seedbed.example/internal/realcode/tcp"
)

// Machine adds a server that runs an unmodified Go program, and starts it.
func (w *Host) Machine(name string, main func()) engine.NodeID {
	w.addMachine()
	return w.addServer(name, func(a *actor) { a.startProgram().call(main) }).ID()
}

// MachineWith is like [Host.Machine], but the program has the arguments, environment, files and standard streams of a
// command.
func (w *Host) MachineWith(name string, main func(), c Command) engine.NodeID {
	if c.Package+c.Dir+c.Tags+c.LDFlags != "" {
		w.cannotRun(fmt.Errorf("the command of %s has Package, Dir, Tags or LDFlags, but MachineWith builds nothing: "+
			"leave them out, or use World.Program", name))
	}
	w.check(name, &c)
	c.Args, c.Env = slices.Clone(c.Args), slices.Clone(c.Env)
	id := w.Machine(name, main)
	w.actor(id).commands = []Command{c}
	versions.Declare(w.World, id, 1)
	return id
}

// HasMachines reports whether a machine was added.
func (w *Host) HasMachines() bool { return w.machines }

// Err implements [guests.Supervisor].
func (w *Host) Err() error { return w.noMachines }

// addMachine is called before the first machine starts.
func (w *Host) addMachine() {
	if w.machines {
		return
	}
	w.surroundings.Output.End()
	w.Monitor().SetBuilding(true)
	err := machine.Require()
	w.Monitor().SetBuilding(false)
	if err != nil {
		w.cannotRun(fmt.Errorf("no machines: %w", err))
	}
	w.machines = true
	ability.Announce(w.World, ofMachines)
	w.subscribe(engine.Idle | engine.Switching)
	for _, a := range w.actors() {
		a.Guest = a
	}
	allVariables := w.surroundings.AllVariables || w.Trace() != nil // somebody will read a recorded run
	machine.Begin(&w.watch().Claim, allVariables, func() []unsafe.Pointer {
		objects := []unsafe.Pointer{unsafe.Pointer(w), unsafe.Pointer(w.World)}
		for _, a := range w.actors() {
			objects = append(objects, unsafe.Pointer(a), unsafe.Pointer(a.Actor))
			if a.Process != nil {
				objects = append(objects, unsafe.Pointer(a.Process))
			}
		}
		return objects
	})
}

// cannotRun ends a run for a reason that says nothing about its programs.
func (w *Host) cannotRun(err error) {
	w.noMachines = err
	panic("sim: " + err.Error())
}

// Run calls f in a program on the machine of the process, and waits until f returns. F may use the
// network and any library, as programs of [Host.Machine] can, but not the process.
func (w *Host) Run(p *engine.Process, f func()) {
	a := w.actor(p.Actor().ID())
	a.Enter()
	if a.Busy() {
		panic("sim: a function passed to Process.Run called Run: call it outside")
	}
	if a.executor == p {
		panic(runAndExec)
	}
	w.addMachine()
	a.startProgram().call(f)
	if a.RepeatsRequest() {
		a.startProgram().call(f)
	}
}

// Within is like [Host.Run] for a function with a context, which ends after a timeout.
func (w *Host) Within(p *engine.Process, timeout time.Duration, f func(context.Context) error) (err error) {
	w.Run(p, func() {
		ctx, cancel := context.WithTimeout(context.Background(), timeout)
		defer cancel()
		err = f(ctx)
	})
	return err
}

// A program runs on the machine of a node or process.
type program interface {
	// call calls f for the process of the machine.
	call(f func())
	// receive handles a packet from the network.
	receive(from engine.NodeID, packet engine.Message)
	// reset resets the connection of a segment that it does not receive.
	reset(lost *tcp.Segment)
	// readdress tells its kernel that the machine has another address.
	readdress()
	// busy reports whether goroutines of the program are running.
	busy() bool
	// sleep blocks the current goroutine of the program for d. It reports false if none is running.
	sleep(d time.Duration) bool
	// signal sends it a signal from outside.
	signal(number int)
	// proceed lets it run soon. What says why.
	proceed(what string)
	// lastOutput returns what it has printed last.
	lastOutput() *lastLines
	// missingCalls returns the system calls that it has made, and that the simulated Linux lacks.
	missingCalls() []string
	// end ends its process at once, if it still runs. The kernel stays up.
	end()
	kill()
}

// startProgram returns the program of an actor. If there is none, it starts one without goroutines.
func (a *actor) startProgram() program {
	if a.program == nil {
		a.program = newProgram(a)
	}
	return a.program
}

// leaveMachines is called before code runs that does not belong to a machine.
func (w *Host) leaveMachines() {
	if w.machines && !w.ended {
		machine.Restore()
	}
}

// switchTo is called before the code of an actor runs that belongs to no machine, or with nil that of the test.
func (w *Host) switchTo(a *engine.Actor) {
	if a == nil {
		w.leaveMachines()
	} else if w.machines {
		machine.Restore()
	}
}

// wakeMachines lets the programs run whose goroutines the test or another program has woken.
func (w *Host) wakeMachines() {
	if !w.machines || w.ended || !machine.Woken() {
		return
	}
	for _, a := range w.actors() {
		if p, ok := a.program.(interface{ wakeUp() }); ok {
			p.wakeUp()
		}
	}
}

// doubt returns a violation, or why it proves nothing about the programs of machines.
func (w *Host) doubt(v engine.Violation) engine.Violation {
	if w.ended || checkname.Is(v.Checker, checkname.Unsupported) {
		return v
	}
	why := w.blameMissingPart(v)
	if why != "" {
		return engine.Violation{Checker: string(checkname.Unsupported), Kind: "lacks a part", Message: why, At: v.At}
	}
	if w.machines {
		why = machine.Doubt(v.Checker + ": " + v.Message)
	}
	if why != "" {
		return engine.Violation{Checker: string(checkname.Unsupported), Kind: "needs a goroutine of the test", Message: why, At: v.At}
	}
	why = w.blameMissingCall(v)
	if why != "" {
		return engine.Violation{Checker: string(checkname.Unsupported), Kind: "needs a system call", Message: why, At: v.At}
	}
	return v
}

// Doubt implements [guests.Witness].
func (w *Host) Doubt(violation string) string {
	if !w.machines {
		return ""
	}
	return machine.Doubt(violation)
}

// endMachines is called when the world is closed.
func (w *Host) endMachines() {
	if w.machines && !w.ended {
		w.ended = true
		w.isolation = machine.End()
	}
}

// Repeat reports, after [sim.World.Close], whether the run must be repeated to be the same as later ones
// with the same choices. That happens only if there are machines: in the first run of a process, when a
// change of a package variable was found too late to keep it from other machines, and when a run turns out to need a
// PostgreSQL server that no other run has used.
func (w *Host) Repeat() bool { return w.isolation.Unsettled }

// Unsupported ends the run because its code needs something that the simulation does not have. Its verdict is unknown.
func (w *Host) Unsupported(what, format string, args ...any) {
	w.Violate(checkname.Unsupported, what, format, args...)
}
