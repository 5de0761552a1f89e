//go:build linux && (amd64 || arm64)

package host

import (
	"bytes"
	"time"

	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/core/engine"
)

// AddPiped adds a server, and returns its number.
func (w *Host) AddPiped(name string, p Piped) int {
	c := &Command{Package: p.Package, Executable: p.Executable, Dir: p.Dir, Args: p.Args}
	w.check(name, c)
	binary := w.buildWith(c, p.Race)
	return int(w.addServer(name, func(a *actor) {
		n := &pipe{Piped: p, isRestart: a.pipe != nil}
		a.pipe = n
		a.NewTimer(func() { n.start(startBinary(a, c, binary)) }).Reset(time.Duration(p.After))
	}).ID())
}

// A pipe connects one start of a [Piped] to the messages of its actor.
type pipe struct {
	Piped
	program *inChild // nil until it has started
	begun   []byte   // a line of the standard output without its end

	isRestart bool
}

func (n *pipe) start(p *inChild) {
	n.program, p.program, p.piped = p, p, n
	p.lives.piped = true
	input := ""
	if n.isRestart {
		input = n.Restarted()
	}
	p.kernel.AddInput(input)
	p.call(nil)
}

func (n *pipe) receive(from engine.NodeID, m engine.Message) {
	switch p := n.program; {
	case p == nil:
	case engine.IsKernelPacket(m):
		p.receive(from, m)
	case p.running != nil:
		p.kernel.AddInput(n.Input(m))
		p.arrived(from)
	}
}

// output sends a message for each line that the program has ended.
func (n *pipe) output(text []byte) {
	const longest = 64 << 20
	for piece := range bytes.Lines(text) {
		n.begun = append(n.begun, piece...)
		if piece[len(piece)-1] != '\n' && len(n.begun) <= longest {
			continue
		}
		to, m := n.Output(n.begun)
		n.begun = n.begun[:0]
		if m != nil {
			n.program.actor.Send(engine.NodeID(to), m)
		}
	}
}

// exited reports the end of the program, since nothing starts it again. Reason is nil for the status 0.
func (n *pipe) exited(reason error) {
	if reason == nil {
		reason = errExitedWell
	}
	p := n.program
	p.host.Violate(checkname.Exit, reason.Error(), "%s has ended, but must keep reading its standard input: %v\n%v",
		p.Name, reason, &p.printed)
}
