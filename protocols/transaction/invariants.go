package transaction

import (
	"fmt"

	"seedbed.example/sim"
)

// An Observer is informed by shards of the end of each transaction for which they had voted yes. It is not part of the
// protocol.
//
//seedbed:simulated
type Observer interface {
	Ended(shard sim.NodeID, id ID, committed bool)
}

type noObserver struct{}

func (noObserver) Ended(sim.NodeID, ID, bool) {}

// Invariants is an [Observer] that reports a transaction that one shard commits and another one aborts.
type Invariants struct {
	report func(transaction, property, message string)
	first  map[ID]ending
}

type ending struct {
	shard     sim.NodeID
	committed bool
}

// NewInvariants returns invariants that call report when they are violated.
func NewInvariants(report func(transaction, property, message string)) *Invariants {
	return &Invariants{report: report, first: make(map[ID]ending)}
}

// Ended implements [Observer].
func (i *Invariants) Ended(shard sim.NodeID, id ID, committed bool) {
	first, known := i.first[id]
	if !known {
		i.first[id] = ending{shard, committed}
		return
	}
	if first.committed != committed {
		commits, aborts := shard, first.shard
		if first.committed {
			commits, aborts = aborts, commits
		}
		i.report(id.String(), "atomicity", fmt.Sprintf("%v is committed by node %v and aborted by node %v", id, commits, aborts))
	}
}
