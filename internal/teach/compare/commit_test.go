//go:build long || slow

package compare

import (
	"testing"
	"time"

	sweep "seedbed.example/internal/dev/slow"
	"seedbed.example/protocols/transaction"
	"seedbed.example/sim"
)

func TestOnlyTwoPhaseCommitWaitsForTheCoordinator(t *testing.T) {
	for seed := range sweep.Or[uint64](2, 5) {
		blocking, other := RunCommit(CommitProtocols[0], seed, nil), RunCommit(CommitProtocols[1], seed, nil)
		if blocking.Locked < 9*time.Second || other.Locked < 500*time.Millisecond || other.Locked > 2*time.Second {
			t.Errorf("seed %d: locks are held for %v with two-phase commit, and for %v with Paxos Commit", seed, blocking.Locked, other.Locked)
		}
		if blocking.Median >= other.Median {
			t.Errorf("seed %d: a transaction takes %v with two-phase commit, and %v with Paxos Commit", seed, blocking.Median, other.Median)
		}
		if other.Others < 3*blocking.Others {
			t.Errorf("seed %d: %d transactions are committed with two-phase commit, and %d with Paxos Commit", seed, blocking.Others, other.Others)
		}
	}
}

// The first coordinator crashes some milliseconds after it could. Until then it commits transactions, too.
func TestOutageBeginsWithTheCrash(t *testing.T) {
	const own, other = 7, 8
	now := coordinatorDown
	o := &outage{end: coordinatorDown + 10*time.Second, now: func() time.Duration { return now },
		clients: map[sim.NodeID]bool{own: true}, others: make(map[transaction.ID]bool)}
	end := func(at time.Duration, client sim.NodeID, number uint64, committed bool) {
		now = at
		for shard := range sim.NodeID(2) {
			o.Ended(4+shard, transaction.ID{Client: client, Number: number}, committed)
		}
	}
	end(coordinatorDown+time.Millisecond, own, 1, true)
	end(coordinatorDown+time.Millisecond, other, 1, true)
	o.crash = coordinatorDown + 5*time.Millisecond
	end(o.crash+time.Second, other, 2, true)
	end(o.crash+2*time.Second, own, 2, true)
	end(o.crash+3*time.Second, other, 3, false)
	end(o.end+time.Millisecond, other, 4, true)
	if len(o.others) != 1 || o.locked != 2*time.Second {
		t.Errorf("the others have committed %d transactions, want 1; locks were held for %v, want 2s", len(o.others), o.locked)
	}
}
