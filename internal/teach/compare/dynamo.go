package compare

import (
	"fmt"
	"strings"
	"time"

	"seedbed.example/protocols/replication/dynamo"
	"seedbed.example/protocols/rpc"
	"seedbed.example/sim"
)

// dynamoDesigns returns a store that sorts out conflicts after a partition. All replicas
// store all keys.
func dynamoDesigns() []Design {
	return []Design{{
		ID: "dynamo/r1-w1", Summary: "reads and writes wait for one replica; replicas exchange what they have missed, and the last writer wins",
		MajoritySuffices: true,
		Deploy:           deployDynamo,
	}}
}

func deployDynamo(w *sim.World, replicas int, roundTrip time.Duration) Deployment {
	d := Deployment{Replicas: firstNodes(replicas)}
	options := dynamo.Options{Nodes: d.Replicas, N: replicas, R: 1, W: 1, LastWriterWins: true, Timeout: max(time.Second, 4*roundTrip)}
	for _, id := range d.Replicas {
		w.AddNode(fmt.Sprintf("replica %v", id), func() sim.Node { return dynamo.New(options) })
	}
	d.Open = func(p *sim.Process, near sim.NodeID, deadline time.Duration) Store {
		client := dynamo.NewClient(p, options)
		client.Timeouts = rpc.Timeouts{Try: max(100*time.Millisecond, 2*roundTrip), Deadline: deadline}
		client.Prefer(near)
		return client
	}
	d.Leader = func() sim.NodeID { return 0 }
	d.Values = func(replica sim.NodeID) map[string]string {
		values := make(map[string]string)
		node := w.Node(replica).(*dynamo.Node)
		for _, key := range node.Keys() {
			values[key] = strings.Join(node.Values(key), " ")
		}
		return values
	}
	return d
}
