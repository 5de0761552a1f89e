package partition

import (
	"fmt"

	"seedbed.example/sim"
)

// Invariants reports keys with two owners.
type Invariants struct {
	report func(property, message string)
	owners []owner
}

type owner struct {
	node   sim.NodeID
	shards Shards
}

// NewInvariants returns invariants that call report when they are violated.
func NewInvariants(report func(property, message string)) *Invariants {
	return &Invariants{report: report}
}

// onOwns is called with the shards of a server. Those of others have no owner.
func (i *Invariants) onOwns(node sim.NodeID, shards Shards) {
	known := false
	for at, other := range i.owners {
		if other.node == node {
			i.owners[at].shards, known = shards, true
			continue
		}
		both := func(one, other sim.NodeID) bool { return one != 0 && other != 0 }
		if span, found := shards.find(other.shards, both); found {
			i.report("one owner", fmt.Sprintf("nodes %v and %v both own %v", other.node, node, span))
		}
	}
	if !known {
		i.owners = append(i.owners, owner{node, shards})
	}
}
