package hotstuff

import (
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

// World has seven validators. They must agree on each block, and the chain must grow when the faults have ended.
func World(w *sim.World, flaws Flaws) scenarios.Setup {
	chain := scenarios.NewReplicas(w, "the chain")
	top, goal := 0, 0
	for _, name := range []string{"a", "b", "c", "d", "e", "f", "g"} {
		state := NewState()
		onCommit := func(block *Block) {
			chain.Applied(name, uint64(block.Height), block.ID.String())
			top = max(top, block.Height)
		}
		w.AddNode(name, func() sim.Node {
			return &Validator{State: state, Peers: w.Servers(), Flaws: flaws, OnCommit: onCommit}
		})
	}
	return scenarios.Setup{
		Span: 600 * time.Millisecond, // thirty timeouts
		Core: 5,                      // a quorum is more than two thirds
		Heal: func([]sim.NodeID) { goal = top + 3 },
		Done: func() bool { return top >= goal },
	}
}
