package cluster

import (
	"fmt"

	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

// ServerIDs returns the addresses of the servers that the parameter nodes counts.
func ServerIDs(values runner.Values) (ids []sim.NodeID) {
	for i := range values.Int("nodes") {
		ids = append(ids, sim.NodeID(i+1))
	}
	return ids
}

// AddServers adds a server at each of these addresses.
func AddServers(w *sim.World, ids []sim.NodeID, boot func() sim.Node) {
	for _, id := range ids {
		w.AddNode(fmt.Sprintf("node %v", id), boot)
	}
}

// Violates returns a function that reports a violated invariant.
func Violates(w *sim.World) func(property, message string) {
	return func(property, message string) { w.Violate("invariants", property, "%s", message) }
}
