package compare

import (
	"fmt"
	"time"

	"seedbed.example/protocols/raft"
	"seedbed.example/protocols/raft/kv"
	"seedbed.example/sim"
)

// raftDesigns returns Raft with each of its ways to read.
func raftDesigns() []Design {
	design := func(name, summary string, reads raft.ReadMode) Design {
		return Design{
			ID: "raft/" + name, Summary: summary, Linearizable: true, MajoritySuffices: true,
			Deploy: func(w *sim.World, replicas int, roundTrip time.Duration) Deployment {
				return deployRaft(w, replicas, roundTrip, reads)
			},
		}
	}
	return []Design{
		design("log", "reads and writes are log entries: each waits for a majority", raft.ReadLog),
		design("index", "a write waits for a majority; a read waits until a majority confirms the leader", raft.ReadIndex),
		design("lease", "a write waits for a majority; the leader reads locally while its lease is valid", raft.ReadLease),
	}
}

func deployRaft(w *sim.World, replicas int, roundTrip time.Duration, reads raft.ReadMode) Deployment {
	d := Deployment{Replicas: firstNodes(replicas)}
	options := raft.Options{Voters: d.Replicas, Machine: kv.NewStore, Reads: reads, ElectionTimeout: max(150*time.Millisecond, 4*roundTrip)}
	for _, id := range d.Replicas {
		w.AddNode(fmt.Sprintf("replica %v", id), func() sim.Node { return raft.New(options) })
	}
	d.Open = func(p *sim.Process, near sim.NodeID, deadline time.Duration) Store {
		client := kv.NewClient(p, d.Replicas)
		client.Prefer(near)
		client.Try, client.Deadline = max(client.Try, 2*roundTrip), deadline
		return client
	}
	d.Leader = func() (leader sim.NodeID) {
		latest := uint64(0)
		for _, id := range d.Replicas {
			if term, leads := w.Node(id).(*raft.Node).Leads(); leads && term > latest {
				leader, latest = id, term
			}
		}
		return leader
	}
	d.TransferLeadership = func(p *sim.Process, replica sim.NodeID) {
		if leader := d.Leader(); leader != 0 && leader != replica {
			p.Call(leader, &raft.TransferLeadership{Target: replica}, roundTrip+time.Second) //nolint:errcheck // the caller checks who leads
		}
	}
	d.Values = func(replica sim.NodeID) map[string]string {
		return w.Node(replica).(*raft.Node).Machine().(*kv.Store).Values()
	}
	return d
}
