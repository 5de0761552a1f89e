package quorum

import (
	"fmt"
	"testing"
	"time"

	"seedbed.example/internal/dev/protocoltest"
	"seedbed.example/sim"
)

// A cluster has replicas numbered from 1. A message takes 1 ms, and a disk no
// time. Violated invariants are recorded in the world.
type cluster struct{ *protocoltest.Cluster }

// newCluster returns a cluster that has not started. The argument options may
// be nil.
func newCluster(t testing.TB, replicas int, options func(*Options)) *cluster {
	c := &cluster{protocoltest.NewCluster(sim.NewWorld(sim.Options{Record: true}), replicas)}
	t.Cleanup(c.Close)
	o := Options{
		Replicas:   c.Servers,
		Invariants: NewInvariants(func(_, property, message string) { c.Violate("invariants", property, "%s", message) }),
	}
	if options != nil {
		options(&o)
	}
	for _, id := range c.Servers {
		c.AddNode(fmt.Sprintf("node %v", id), func() sim.Node { return New(o) })
	}
	return c
}

// newIDs returns the IDs of the first n nodes.
func newIDs(n int) (ids []sim.NodeID) {
	for i := range n {
		ids = append(ids, sim.NodeID(i+1))
	}
	return ids
}

// replica returns a running replica.
func (c *cluster) replica(id sim.NodeID) *Replica { return c.Node(id).(*Replica) }

// ask runs work with a new client of some replicas. Operations time out after
// 100 ms.
func (c *cluster) ask(at []sim.NodeID, rules *Rules, work func(client *Client)) {
	waiting := true
	c.Go("client", func(p *sim.Process) {
		client := NewClient(p, at, rules)
		client.Deadline = 100 * time.Millisecond
		client.Try = client.Deadline / time.Duration(len(at))
		work(client)
		waiting = false
	})
	c.RunWhile(func() bool { return waiting }, c.Now()+time.Second)
}
