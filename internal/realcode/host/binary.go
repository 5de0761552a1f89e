package host

import (
	"fmt"

	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/versions"
)

// Program adds a server that runs the binary of a main package, and starts it.
func (w *Host) Program(name string, c Command, otherVersions ...Command) engine.NodeID {
	w.addMachine()
	commands := append([]Command{c}, otherVersions...)
	for i := range commands {
		w.check(name, &commands[i])
		w.build(&commands[i])
	}
	a := w.addServer(name, func(a *actor) {
		a.program = startChild(a, a.command())
		a.program.call(nil)
	})
	a.commands = commands
	versions.Declare(w.World, a.ID(), len(commands))
	return a.ID()
}

// endedWell says that the program of a server has exited with 0, or returns "".
func (a *actor) endedWell() string {
	isBinary := a.command() != nil && a.command().program() != ""
	if !a.Up || !isBinary || a.tool != nil || !a.lives.Ended {
		return ""
	}
	return "it has exited with status 0" + a.PrintedLast()
}

// ClientProgram adds a client that runs the binary of a main package once. Its exit code is its verdict: any but 0 is a
// violation.
func (w *Host) ClientProgram(name string, c Command) engine.NodeID {
	w.addMachine()
	w.check(name, &c)
	w.build(&c)
	return w.Go(name, func(p *engine.Process) {
		if err := w.Exec(p, c); err != nil {
			w.Violate(checkname.ExitCode, c.program(), "%s has failed: %v", p.Actor().Name, err)
		}
	})
}

// Exec runs the binary of a main package on the machine of the process, and waits until it has ended.
func (w *Host) Exec(p *engine.Process, c Command) error {
	a := w.actor(p.Actor().ID())
	a.Enter()
	if a.program != nil && a.executor != p {
		panic(runAndExec)
	}
	a.executor = p
	w.addMachine()
	w.check(a.Name, &c)
	err := a.exec(&c)
	if a.RepeatsRequest() {
		_ = a.exec(&c) // the client goes by the first result
	}
	return err
}

const runAndExec = "sim: a client has called both Run and Exec, but its machine has only one program: use two clients"

// An execError is an error of [sim.Process.Exec].
type execError struct {
	reason error
	code   int
	output string
}

func (e execError) Error() string { return fmt.Sprintf("%v\n%s", e.reason, e.output) }

// ExitCode returns the exit code, or -1 if a signal has ended the program.
func (e execError) ExitCode() int { return e.code }
