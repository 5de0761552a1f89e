package host

import (
	"fmt"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/life"
)

// toolGrace is the grace period of a server that is stopped for a tool. It is the default of Kubernetes.
const toolGrace = 30 * time.Second

// ExecOn is like [sim.Process.Exec], but runs the binary on the machine of a server, with its disk, as an operator does for
// an offline backup or a restore. A machine runs one program at a time, so the server is stopped first, with 30 seconds
// to shut down. It starts again afterwards, unless the process calls ExecOn for it again at once. If a kill or a crash interrupts the
// tool, it runs again when the machine is back.
//
// A limit on the servers that faults take down does not count this one. ExecOn panics if the server is no machine or program.
func (w *Host) ExecOn(p *engine.Process, server engine.NodeID, c Command) error {
	p.Actor().Enter()
	a := w.actor(server)
	if a.lives == nil || a.IsProcess() {
		panic(fmt.Sprintf("sim: ExecOn(%v): %s has no simulated Linux: want a server of World.Program or World.Machine",
			server, a.Name))
	}
	w.check(a.Name, &c)
	w.build(&c)
	waiting := "ExecOn for " + a.Name
	p.Await(waiting, func() bool { return a.tool == nil || a.tool.caller == p })

	t := &tool{command: c, caller: p}
	a.tool = t
	w.At(w.Now(), a.makeWayForTool)
	p.Await(waiting, func() bool { return t.ended })

	// This comes after the caller has blocked again, perhaps in another call of ExecOn.
	w.At(w.Now(), func() {
		if a.tool == t {
			a.tool = nil
			w.Restart(server)
			w.Notify()
		}
	})
	return t.err
}

// A tool is a call of [sim.Process.ExecOn].
type tool struct {
	command Command
	caller  *engine.Process
	running bool
	ended   bool // by itself
	err     error
}

// holdsBack reports whether the server must stay down, because the caller has not yet seen the result. T may be nil.
func (t *tool) holdsBack() bool { return t != nil && t.ended }

// makeWayForTool lets the machine start again. One that has no power does so when it is restarted.
func (a *actor) makeWayForTool() {
	if a.tool == nil || a.tool.running || !a.Powered() {
		return
	}
	if a.Up && !a.server.StopAtOnce() {
		a.stop(toolGrace, true)
	}
	a.host.Restart(a.ID())
}

// toolEnded is called when the machine goes down while its tool runs.
func (a *actor) toolEnded(how string, err error) {
	t := a.tool
	t.running = false
	if how != life.ByStop {
		return
	}
	t.ended = true
	if err != nil {
		code := a.program.(interface{ exitCode() int }).exitCode()
		t.err = execError{err, code, a.program.lastOutput().String()}
	}
	a.host.Notify()
}

// startTool starts the tool in place of the program of the machine.
func (a *actor) startTool() {
	a.Log("runs the tool %s", a.tool.command.program())
	a.program = startChild(a, &a.tool.command)
	a.tool.running = true
	a.Stopping = engine.StartsAgain // so that its exit, with any status, is no failure of the server
	a.program.call(nil)
}
