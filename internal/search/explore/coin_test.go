package explore_test

import (
	"sync/atomic"
	"time"

	"seedbed.example/internal/run/runner"
	"seedbed.example/protocols/mistake"
	"seedbed.example/sim"
)

// coin is a scenario with one node that tosses a coin. A run fails if it begins
// with seven heads. With the mistake coin.spin, a run that begins with three
// heads does not end while spinning is true.
func coin(spinning *atomic.Bool) *runner.Scenario {
	return &runner.Scenario{
		ID:         "coin",
		Summary:    "a node that tosses a coin",
		Parameters: []runner.Parameter{runner.Nodes(1, 1, 1), runner.Faults("calm")},
		Mistakes:   []mistake.Mistake{{ID: "coin.spin"}},
		Build: func(w *sim.World, values runner.Values, mistake string) runner.Setup {
			w.AddNode("node 1", func() sim.Node { return &tosser{w: w, spins: mistake != "", spinning: spinning} })
			return runner.Setup{Span: time.Second}
		},
	}
}

type tosser struct {
	w        *sim.World
	spins    bool
	spinning *atomic.Bool
}

func (n *tosser) Start(env sim.Env) {
	heads := 0
	for env.Rand("coin").N(2) == 1 {
		heads++
	}
	env.Sometimes("three heads in a row", heads >= 3)
	env.Sometimes("a hundred heads in a row", heads >= 100)
	if n.spins && heads >= 3 {
		for n.spinning.Load() { //seedbed:allow the test ends the loop
		}
	}
	if heads >= 7 {
		n.w.Violate("coin", "", "%d heads in a row", heads)
	}
}

func (n *tosser) Receive(sim.NodeID, sim.Message) {}
