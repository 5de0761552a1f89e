package compare

import (
	"fmt"
	"time"

	"seedbed.example/protocols/replication/quorum"
	"seedbed.example/protocols/tally"
	"seedbed.example/sim"
)

// quorumDesigns returns leaderless registers, with read and write quorums that
// overlap and with some that do not. Each request goes to all replicas; the
// quorum is the number of replies that the client waits for.
func quorumDesigns() []Design {
	design := func(name, summary string, r, w func(replicas int) int) Design {
		const replicas = 5
		return Design{
			ID: "quorum/" + name, Summary: summary,
			Linearizable:     tally.Overlap(r(replicas), w(replicas), replicas),
			MajoritySuffices: max(r(replicas), w(replicas)) <= tally.Majority(replicas),
			Deploy: func(world *sim.World, replicas int, roundTrip time.Duration) Deployment {
				return deployQuorum(world, replicas, roundTrip, r(replicas), w(replicas))
			},
		}
	}
	one := func(int) int { return 1 }
	all := func(replicas int) int { return replicas }
	return []Design{
		design("majority", "reads and writes wait for a majority (ABD)", tally.Majority, tally.Majority),
		design("r1-wall", "a write waits for all replicas; a read asks one and writes its value back to all", one, all),
		design("rall-w1", "a write asks all replicas for the latest version, then waits for one; a read asks all", all, one),
		design("r1-w1", "reads and writes wait for one replica: the quorums do not overlap", one, one),
	}
}

func deployQuorum(w *sim.World, replicas int, roundTrip time.Duration, read, write int) Deployment {
	d := Deployment{Replicas: firstNodes(replicas)}
	options := quorum.Options{Replicas: d.Replicas, R: read, W: write, PhaseTimeout: max(time.Second, 4*roundTrip)}
	for _, id := range d.Replicas {
		w.AddNode(fmt.Sprintf("replica %v", id), func() sim.Node { return quorum.New(options) })
	}
	d.Open = func(p *sim.Process, near sim.NodeID, deadline time.Duration) Store {
		client := quorum.NewClient(p, d.Replicas, nil)
		client.Try, client.Deadline = max(client.Try, 2*roundTrip), deadline
		client.Prefer(near)
		return client
	}
	d.Leader = func() sim.NodeID { return 0 }
	d.Values = func(replica sim.NodeID) map[string]string { return w.Node(replica).(*quorum.Replica).Values() }
	return d
}
