package paxos

import (
	"fmt"
	"time"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"seedbed.example/internal/dev/protocoltest"
	"seedbed.example/sim"
)

// A cluster has servers numbered from 1. A message takes 1 ms, and a disk no
// time. Violated invariants are recorded in the world.
type cluster struct{ *protocoltest.Cluster }

// newCluster returns a cluster that has not started. The argument options may be
// nil.
func newCluster(w *sim.World, servers int, options func(*Options)) *cluster {
	c := &cluster{protocoltest.NewCluster(w, servers)}
	o := Options{
		Servers:  c.Servers,
		Observer: NewInvariants(servers, func(_, property, message string) { c.Violate("invariants", property, "%s", message) }),
	}
	if options != nil {
		options(&o)
	}
	for _, id := range c.Servers {
		c.AddNode(fmt.Sprintf("node %v", id), func() sim.Node { return New(o) })
	}
	return c
}

// ask starts a client that sends one request and waits for the reply up to an
// hour. It logs the reply, and passes it to reply if that is not nil.
func (c *cluster) ask(to sim.NodeID, m sim.Message, reply func(*Reply)) {
	c.Go(fmt.Sprintf("client of %v", to), func(p *sim.Process) {
		answer, err := p.Call(to, m, time.Hour)
		if err != nil {
			return
		}
		p.Log("%v", answer)
		if reply != nil {
			reply(answer.(*Reply))
		}
	})
}

func expect[T any](t rapid.TB, what string, got, want T) {
	t.Helper()
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("%s (-want +got):\n%s", what, diff)
	}
}
