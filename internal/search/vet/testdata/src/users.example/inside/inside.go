// Package inside shows which code is simulated: the uses of time.Now that are
// findings.
package inside

import (
	"time"

	"seedbed.example/sim"
)

type node struct {
	env       sim.Env
	onTimeout func()
	rules     rules
	timer     sim.Timer
}

type rules struct{ mayVote, mayRead func() bool }

func (n *node) Start(env sim.Env) {
	n.env = env
	n.rules = rules{mayVote: mayVote}
	n.timer = env.NewTimer(n.onTimeout)
	n.onTimeout = func() { time.Now() } // want `time.Now uses the real clock; use Now, Elapsed`
}

func (n *node) Receive(from sim.NodeID, m sim.Message) {
	_ = time.Now() // want `time.Now`
	n.handle()
	n.rules.mayVote()
	read := generic[int]
	read(1)
}

func (n *node) handle() { _ = time.Now() } // want `time.Now .*called from inside.node.Receive`

func mayVote() bool { return time.Now().IsZero() } // want `time.Now`

func mayRead() bool { return time.Now().IsZero() }

var _ = rules{mayRead: mayRead} // no simulated code calls it

func generic[T any](T) { _ = time.Now() } // want `time.Now`

// Serve is not a method of sim.Node.
func (n *node) Serve() { _ = time.Now() }

type server struct{}

func (s *server) Start()                             { _ = time.Now() }
func (s *server) Receive(from string, m sim.Message) { _ = time.Now() }

// wider is an Env with one more method.
type wider interface {
	sim.Env
	Zone() string
}

func helper(env sim.Env) { _ = time.Now() } // want `time.Now`
func wide(env wider)     { _ = time.Now() } // want `time.Now`

func client(p *sim.Process) { _ = time.Now() } // want `time.Now`

// realEnv is an Env outside of a simulation.
type realEnv struct{ sim.Env }

func (e *realEnv) Now() time.Time { return time.Now() }

func serve(e *realEnv) { _ = time.Now() }

func drive(w *sim.World, fresh func() sim.Node) {
	began := time.Now()
	w.AddNode("node", func() sim.Node {
		_ = time.Now() // want `time.Now`
		return &node{}
	})
	w.Go("client", client)
	w.Go("another", func(*sim.Process) { _ = time.Now() })   // want `time.Now`
	w.Serve("server", func(*sim.Process) { _ = time.Now() }) // want `time.Now`
	tick := func() { _ = time.Now() }                        // want `time.Now`
	w.At(time.Second, tick)
	w.At(time.Second, tock)
	w.Machine("program", program)
	w.Go("third", func(p *sim.Process) {
		p.Run(func() { _ = time.Now() })
		p.Run(program)
	})
	idle := func() { _ = time.Now() }
	idle()
	_ = time.Since(began)
}

func tock() { _ = time.Now() } // want `time.Now`

// program runs on a machine, which has a clock of its own.
func program() { _ = time.Now() }
