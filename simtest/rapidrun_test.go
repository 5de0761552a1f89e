package simtest

import (
	"testing"
	"time"

	"pgregory.net/rapid"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

// These are the toys of testdata/script/rapidrun.txt.

func drawnRegister(syncs *rapid.Generator[bool]) func(*rapid.T) World {
	return func(rt *rapid.T) World {
		clients, synced := rapid.IntRange(1, 4).Draw(rt, "clients"), syncs.Draw(rt, "synced")
		return func(w *sim.World) scenarios.Setup {
			setup := registerWorld(w, synced)
			setup.Workload.Clients = clients
			return setup
		}
	}
}

func impossibleWorlds(t *testing.T) {
	RapidRun(t, 1, func(rt *rapid.T) World {
		core := rapid.IntRange(-5, 1).Draw(rt, "core")
		return func(w *sim.World) scenarios.Setup {
			setup := registerWorld(w, true)
			setup.Core = core
			return setup
		}
	})
}

func drawsInside(rt *rapid.T) World {
	return func(w *sim.World) scenarios.Setup { return registerWorld(w, rapid.Just(true).Draw(rt, "synced")) }
}

// A writer changes its state in another way in each step.
type writer struct {
	env     sim.Env
	written []int
}

func (n *writer) Start(env sim.Env) {
	n.env = env
	n.write()
}

func (n *writer) write() {
	n.written = append(n.written, len(n.written))
	n.env.Log("writes %d", len(n.written))
	n.env.Always("there is room", len(n.written) < 400)
	n.env.After(time.Millisecond, n.write)
}

func (n *writer) Receive(sim.NodeID, sim.Message) {}

func longStory(rt *rapid.T, w *sim.World) {
	w.AddNode("counter", func() sim.Node { return new(writer) })
	rapid.SampledFrom(w.Servers()).Draw(rt, "server")
	w.RunFor(time.Second)
}
