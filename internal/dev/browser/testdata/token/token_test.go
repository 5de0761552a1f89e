// Package token is a user's protocol with two bugs, each of which needs a crash.
package token

import (
	"fmt"
	"testing"
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/simtest"
)

type (
	Ask     struct{ Attempt int }
	Granted struct{}
)

// A keeper grants one token, and forgets that in a crash.
type keeper struct {
	env    sim.Env
	holder sim.NodeID
	latest int // the attempt of the holder
}

func (k *keeper) Start(env sim.Env) { k.env = env }

func (k *keeper) Receive(from sim.NodeID, m sim.Message) {
	attempt := m.(Ask).Attempt
	if k.holder != 0 && k.holder != from {
		return
	}
	k.env.Always("attempts count up", attempt > k.latest)
	k.holder, k.latest = from, attempt
	fmt.Println("granted in attempt", attempt)
	k.env.Send(from, Granted{})
}

// An asker forgets in a crash how often it has asked.
type asker struct {
	env      sim.Env
	keeper   sim.NodeID
	attempts int
	holds    bool
}

func (a *asker) Start(env sim.Env) {
	a.env = env
	env.After(10*time.Millisecond*time.Duration(env.ID()), a.ask)
}

func (a *asker) ask() {
	if a.holds {
		return
	}
	a.attempts++
	a.env.Send(a.keeper, Ask{a.attempts})
	a.env.After(time.Second, a.ask)
}

func (a *asker) Receive(sim.NodeID, sim.Message) {
	a.holds = true
}

func TestToken(t *testing.T) {
	simtest.Run(t, 200, func(w *sim.World) scenarios.Setup {
		k := w.AddNode("keeper", func() sim.Node { return &keeper{} })
		a := w.AddNode("a", func() sim.Node { return &asker{keeper: k} })
		b := w.AddNode("b", func() sim.Node { return &asker{keeper: k} })
		holds := func(id sim.NodeID) bool {
			node, up := w.Node(id).(*asker)
			return up && node.holds
		}
		w.AfterEach(func() { w.Always("one holder", !holds(a) || !holds(b)) })
		return scenarios.Setup{Faults: "crash"}
	})
}
