package transaction_test

import (
	"testing"
	"time"

	"seedbed.example/protocols/transaction"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// What a shard commits after it has answered from a snapshot must not become a part of that snapshot, although the
// time of the snapshot comes from another clock.
func TestVotesAreLaterThanAllSnapshotsSoFar(t *testing.T) {
	const snapshot = 100
	o := transaction.Options{Coordinators: []sim.NodeID{2}, Shards: []sim.NodeID{1}, Rules: transaction.Correct()}
	o.Rules.Isolate("snapshot-isolation")
	w := sim.NewWorld(sim.Options{})
	defer w.Close()
	shard := w.AddNode("shard", func() sim.Node { return transaction.NewShard(o) })
	var answer sim.Message
	w.Go("coordinator", func(p *sim.Process) {
		p.Send(shard, &transaction.Prepare{
			ID: transaction.ID{Client: 3, Number: 1}, Snapshot: snapshot, Participants: o.Shards,
			Steps: []history.Step{{F: history.Read, Key: "x"}},
		})
		_, answer, _ = p.Receive(time.Second)
	})
	w.RunFor(time.Second)
	if vote, ok := answer.(*transaction.Vote); !ok || !vote.Yes || vote.Time <= snapshot {
		t.Errorf("got %#v, want a vote for yes at a time after %d", answer, snapshot)
	}
}
