package shrinker_test

import (
	"time"

	"seedbed.example/sim"
)

type rumor struct{}

// A gossiper sends each message on to the two other servers.
type gossiper struct {
	env   sim.Env
	start func(*gossiper)
}

func (g *gossiper) Start(env sim.Env) {
	g.env = env
	g.start(g)
}

func (g *gossiper) Receive(sim.NodeID, sim.Message) { g.spread() }

func (g *gossiper) spread() {
	g.env.Send(g.env.ID()%3+1, rumor{})
	g.env.Send((g.env.ID()+1)%3+1, rumor{})
}

func (g *gossiper) retry() { g.env.After(0, g.retry) }

func (g *gossiper) fork() {
	g.env.After(time.Millisecond, g.fork)
	g.env.After(time.Millisecond, g.fork)
}

func (g *gossiper) flood() {
	for {
		g.spread()
	}
}

func (g *gossiper) fill() {
	f, err := g.env.Disk().Create("log")
	for block := make([]byte, 4096); err == nil; {
		_, err = f.Write(block)
	}
}
