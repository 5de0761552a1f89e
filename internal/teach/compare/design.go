package compare

import (
	"slices"
	"time"

	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

// A Design is a replicated store with fixed settings.
type Design struct {
	ID      string // "raft/index"
	Summary string // how it reads and writes

	Linearizable     bool // whether the design guarantees linearizability
	MajoritySuffices bool // whether a majority of the replicas can serve reads and writes

	// Deploy adds the servers to an empty world. RoundTrip is the longest time
	// that a message and its reply take without faults: failure detectors must
	// wait longer.
	Deploy func(w *sim.World, replicas int, roundTrip time.Duration) Deployment
}

// A Deployment is a design running in one world.
type Deployment struct {
	Replicas []sim.NodeID
	Others   []sim.NodeID // servers without data, such as a view service
	// Open returns a client's store, for a process next to the replica near.
	Open func(p *sim.Process, near sim.NodeID, deadline time.Duration) Store
	// Leader returns the replica that handles all writes, 0 if there is none.
	Leader func() sim.NodeID
	// TransferLeadership asks the leader to hand over to a replica. It is nil if
	// the design has no leader or no way to ask.
	TransferLeadership func(p *sim.Process, replica sim.NodeID)
	// Values returns the values that a replica has applied, by key.
	Values func(replica sim.NodeID) map[string]string
}

// A Store is a client's connection to a deployment.
type Store = runner.Store

// Designs returns all designs to compare.
func Designs() []Design {
	return slices.Concat(raftDesigns(), primaryBackupDesigns(), quorumDesigns(), dynamoDesigns())
}

// firstNodes returns the IDs of the first n nodes of a world.
func firstNodes(n int) []sim.NodeID {
	var ids []sim.NodeID
	for i := range n {
		ids = append(ids, sim.NodeID(i+1))
	}
	return ids
}
