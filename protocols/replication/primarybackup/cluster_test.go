package primarybackup

import (
	"fmt"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"seedbed.example/internal/dev/protocoltest"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// A cluster has a view service, server 1, and replicas, servers 2 and up. A
// message takes 1 ms, and a disk no time. Violated invariants are recorded in
// the world.
type cluster struct {
	*protocoltest.Cluster
	replicas   []sim.NodeID
	invariants *Invariants
	sequence   uint64
}

// newCluster returns a cluster that has not started. The argument options may
// be nil.
func newCluster(w *sim.World, replicas int, mode Mode, options func(*Options)) *cluster {
	c := &cluster{Cluster: protocoltest.NewCluster(w, 1+replicas)}
	c.replicas = c.Servers[1:]
	c.invariants = NewInvariants(mode, func(property, message string) { c.Violate("invariants", property, "%s", message) })
	o := Options{ViewService: 1, Replicas: c.replicas, Mode: mode, Invariants: c.invariants}
	if options != nil {
		options(&o)
	}
	c.AddNode("view service", func() sim.Node { return NewViewService(o) })
	for _, id := range c.replicas {
		c.AddNode(fmt.Sprintf("node %v", id), func() sim.Node { return New(o) })
	}
	return c
}

// replica returns a replica, or nil while it is down.
func (c *cluster) replica(id sim.NodeID) *Replica {
	n, _ := c.Node(id).(*Replica)
	return n
}

// ask sends a request of a client, and returns the reply, or nil if there is
// none within 100 ms.
func (c *cluster) ask(to sim.NodeID, m sim.Message) *Reply {
	reply, _ := c.Call(to, m).(*Reply)
	return reply
}

// append asks a replica to append a word to the value of key k.
func (c *cluster) append(to sim.NodeID, word string) *Reply {
	c.sequence++
	return c.retry(to, word)
}

// retry repeats the last append.
func (c *cluster) retry(to sim.NodeID, word string) *Reply {
	return c.ask(to, &Command{Session: 7, Sequence: c.sequence, Input: history.Input{F: history.Append, Key: "k", Value: word}})
}

func (c *cluster) read(to sim.NodeID) *Reply {
	return c.ask(to, &Read{history.Input{F: history.Read, Key: "k"}})
}

func expect[T any](t rapid.TB, what string, got, want T) {
	t.Helper()
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("%s (-want +got):\n%s", what, diff)
	}
}
