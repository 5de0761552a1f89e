//seedbed:allow the programs of machines change nothing outside, and their goroutines run in the order of choices

package sim

import (
	"fmt"
	"slices"
	"time"
	"unsafe"

	"seedbed.example/internal/base/friend"
	"seedbed.example/internal/base/reason"
	"seedbed.example/internal/guest/machine"
	"seedbed.example/internal/tcp"
)

// Machine adds a server that runs an unmodified Go program, and starts it. Main may use goroutines,
// files, the network, the time and any library, as on a Linux machine of its own: [net.Dial] reaches
// the other machines by their names, and files are on the machine's simulated disk. All faults of
// a simulation have their effect on it.
//
// Each start of the machine calls main anew, with package variables as they were when the world was
// made. What main does to them is not seen outside. The program ends when main returns. If it
// exits with a nonzero code, it is started again after [Options.RestartAfter]: see [World.AwaitPrograms].
//
// A panic that ends the program is a violation, unless it carries an error that the disk has returned since the program
// started, or the disk has harmed synced data silently. In these cases the program is started again. The same holds for a
// panic of a handler that an HTTP or gRPC server recovers, whose checker is "recovered panic".
//
// The program has the environment of a container, and none of the test's variables. Its os.Args[0] is the name of the
// machine, and its arguments are those of the test, without the flags of package testing. If it needs
// something that it would share with the test, such as a goroutine that init has started, the run ends with the
// checker "unsupported", which package scenarios reports as unknown.
//
// Machines need Linux and a changed Go runtime. In a binary without it, Machine builds the binary
// again and runs that in place of this one.
func (w *World) Machine(name string, main func()) NodeID {
	w.addMachine()
	return w.AddNode(name, func() Node { return &machineNode{main: main} })
}

// MachineWith is like [World.Machine], but the program has the arguments, environment, files and standard streams of a
// command. The fields that say what to build must be empty.
func (w *World) MachineWith(name string, main func(), c Command) NodeID {
	if c.Package+c.Dir+c.Tags+c.LDFlags != "" {
		w.cannotRun(fmt.Errorf("the command of %s has Package, Dir, Tags or LDFlags, but MachineWith builds nothing: "+
			"leave them out, or use World.Program", name))
	}
	w.check(name, &c)
	c.Args, c.Env = slices.Clone(c.Args), slices.Clone(c.Env)
	id := w.Machine(name, main)
	w.actor(id).commands = []Command{c}
	return id
}

// HasMachines reports whether a machine was added.
func (w *World) HasMachines() bool { return w.machines }

// NoMachines returns why machines are impossible here, if one was added, or why a program cannot be built or started.
// Then the world is of no use.
func (w *World) NoMachines() error { return w.noMachines }

// addMachine is called before the first machine starts.
func (w *World) addMachine() {
	if w.machines {
		return
	}
	w.surroundings.Output.End()
	w.monitor.builds.Store(true)
	err := machine.Require()
	w.monitor.builds.Store(false)
	if err != nil {
		w.cannotRun(fmt.Errorf("no machines: %w", err))
	}
	w.machines = true
	allVariables := w.surroundings.AllVariables || w.trace != nil // somebody will read a recorded run
	machine.Begin(&w.watch().Claim, allVariables, func() []unsafe.Pointer {
		objects := []unsafe.Pointer{unsafe.Pointer(w)}
		for _, a := range w.actors[1:] {
			if objects = append(objects, unsafe.Pointer(a)); a.process != nil {
				objects = append(objects, unsafe.Pointer(a.process))
			}
		}
		return objects
	})
}

// cannotRun ends a run for a reason that says nothing about its programs.
func (w *World) cannotRun(err error) {
	w.noMachines = err
	panic("sim: " + err.Error())
}

// A machineNode is a machine as a node.
type machineNode struct {
	main    func()
	program program
}

// Start implements [Node].
func (n *machineNode) Start(env Env) {
	n.program = env.(nodeEnv).startProgram()
	n.program.call(n.main)
}

// Receive implements [Node].
func (n *machineNode) Receive(from NodeID, m Message) { n.program.receive(from, m) }

// Run calls f in a program on the machine of the process, and waits until f returns. F may use the
// network and any library, as programs of [World.Machine] can, but not the process.
func (p *Process) Run(f func()) {
	p.enter()
	if p.program != nil && p.program.busy() {
		panic("sim: a function passed to Process.Run called Run: call it outside")
	}
	if p.executes {
		panic(runAndExec)
	}
	p.world.addMachine()
	p.startProgram().call(f)
	if p.repeatsRequest() {
		p.startProgram().call(f)
	}
}

// A program runs on the machine of a node or process.
type program interface {
	// call calls f for the process of the machine.
	call(f func())
	// receive handles a packet from the network.
	receive(from NodeID, packet Message)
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
func (w *World) leaveMachines() {
	if w.machines && !w.ended {
		machine.Restore()
	}
}

// wakeMachines lets the programs run whose goroutines the test or another program has woken.
func (w *World) wakeMachines() {
	if !w.machines || w.ended || !machine.Woken() {
		return
	}
	for _, a := range w.actors[1:] {
		if p, ok := a.program.(interface{ wakeUp() }); ok {
			p.wakeUp()
		}
	}
}

// doubt returns a violation, or why it proves nothing about the programs of machines.
func (w *World) doubt(v Violation) Violation {
	if w.ended || v.Checker == string(reason.Unsupported) {
		return v
	}
	why := w.blameMissingPart(v)
	if why != "" {
		return Violation{Checker: string(reason.Unsupported), Kind: "lacks a part", Message: why, At: v.At}
	}
	if w.machines {
		why = machine.Doubt(v.Checker + ": " + v.Message)
	}
	if why != "" {
		return Violation{Checker: string(reason.Unsupported), Kind: "needs a goroutine of the test", Message: why, At: v.At}
	}
	why = w.blameMissingCall(v)
	if why != "" {
		return Violation{Checker: string(reason.Unsupported), Kind: "needs a system call", Message: why, At: v.At}
	}
	return v
}

// endMachines is called when the world is closed.
func (w *World) endMachines() {
	if w.machines && !w.ended {
		w.ended = true
		w.isolation = machine.End()
	}
}

// Repeat reports, after [World.Close], whether the run must be repeated to be the same as later ones
// with the same choices. That happens only if there are machines: in the first run of a process, when a
// change of a package variable was found too late to keep it from other machines, and when a run turns out to need a
// PostgreSQL server that no other run has used.
func (w *World) Repeat() bool { return w.isolation.Unsettled }

// Isolation says, after [World.Close], whether something that the run has shared could have changed it.
func (w friendWorld) Isolation() machine.Isolation { return w.isolation }

// Points returns the points that the programs of machines reach, for faults: see [Env.Point].
// It returns nil if there are no machines.
func (w *World) Points() []string {
	if !w.machines {
		return nil
	}
	var points []string
	for _, call := range []string{"create", "write", "truncate", "sync", "rename", "remove"} {
		points = append(points, call, call+" done")
	}
	if slices.ContainsFunc(w.actors[1:], func(a *actor) bool { return a.database != nil }) {
		points = append(points, friend.DatabasePoints...)
	}
	return points
}
