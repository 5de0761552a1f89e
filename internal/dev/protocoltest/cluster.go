package protocoltest

import (
	"slices"
	"time"

	"seedbed.example/network"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/storage"
)

// A Cluster is a simulation of servers, numbered from 1, in which a message
// takes 1 ms and disks take no time.
type Cluster struct {
	*sim.World
	Servers []sim.NodeID
	imposed []network.Handle
	output
}

// NewCluster returns a cluster in w. The caller then adds n servers, as the
// first nodes of w.
func NewCluster(w *sim.World, n int) *Cluster {
	c := &Cluster{World: w}
	for i := range n {
		c.Servers = append(c.Servers, sim.NodeID(i+1))
	}
	c.Network().SetLatency(network.Constant(time.Millisecond))
	c.TimeWidth, c.Format = 11, c.FormatEvent
	return c
}

// LoseUnsynced makes a disk lose all writes that were not synced before a crash.
var LoseUnsynced = storage.Conditions{Lose: choice.Always}

// Call sends a server a request from a new client and returns the answer, or nil
// if there is none within 100 ms.
func (c *Cluster) Call(to sim.NodeID, request sim.Message) (answer sim.Message) {
	waiting := true
	c.Go("client", func(p *sim.Process) {
		if reply, err := p.Call(to, request, 100*time.Millisecond); err == nil {
			answer = reply
		}
		waiting = false
	})
	c.RunWhile(func() bool { return waiting }, c.Now()+time.Second)
	return answer
}

// Partition separates some servers from the others. Clients still reach all.
func (c *Cluster) Partition(some ...sim.NodeID) {
	var in, out []int
	for _, id := range c.Servers {
		if slices.Contains(some, id) {
			in = append(in, int(id))
		} else {
			out = append(out, int(id))
		}
	}
	c.Impose(network.Condition{From: in, To: out, Cut: true})
	c.Impose(network.Condition{From: out, To: in, Cut: true})
}

// Delay sets the latency of messages of one kind from a server to some nodes, or
// to all if none are given.
func (c *Cluster) Delay(from sim.NodeID, kind string, latency time.Duration, to ...int) {
	constant := network.Constant(latency)
	c.Impose(network.Condition{From: []int{int(from)}, To: to, Kinds: []string{kind}, Latency: &constant})
}

// Impose imposes a condition on the network until [Cluster.Heal].
func (c *Cluster) Impose(condition network.Condition) {
	c.imposed = append(c.imposed, c.Network().Impose(condition))
}

// Heal removes all that was imposed on the network. Messages in flight stay
// delayed.
func (c *Cluster) Heal() {
	for _, h := range c.imposed {
		c.Network().Remove(h)
	}
	c.imposed = nil
}
