package faults

import (
	"fmt"

	"seedbed.example/network"
	"seedbed.example/sim"
)

// Clog stalls one direction of a link: messages from From to To are held and
// arrive together when the fault ends. An entry with a Clog needs a duration.
type Clog struct {
	From sim.NodeID `json:"from" doc:"the sender"`
	To   sim.NodeID `json:"to" doc:"the receiver"`
}

// Bandwidth limits the bandwidth of every link.
type Bandwidth struct {
	BytesPerSecond int64 `json:"bytesPerSecond" doc:"bandwidth of each link" range:"1..1000000000000"`
}

// Latency replaces the latency of links.
type Latency struct {
	Model network.Latency `json:"model" doc:"one-way latency"`
	From  []sim.NodeID    `json:"from,omitempty" doc:"only on links from these nodes"`
	To    []sim.NodeID    `json:"to,omitempty" doc:"only on links to these nodes"`
}

// Ordered makes links deliver messages in the order in which they were sent,
// as one connection of TCP does. A delayed message also delays those behind it.
type Ordered struct {
	From []sim.NodeID `json:"from,omitempty" doc:"only on links from these nodes"`
	To   []sim.NodeID `json:"to,omitempty" doc:"only on links to these nodes"`
}

func (f Clog) String() string {
	return fmt.Sprintf("stall messages from node %v to node %v", f.From, f.To)
}
func (f Bandwidth) String() string {
	return fmt.Sprintf("limit bandwidth to %d bytes/s", f.BytesPerSecond)
}
func (f Latency) String() string {
	return fmt.Sprintf("set latency of messages%s: %v", between(f.From, f.To), f.Model)
}
func (f Ordered) String() string {
	return fmt.Sprintf("deliver messages%s in order", between(f.From, f.To))
}

// between describes the links from some nodes to others: " from node 1 to
// nodes 2, 3". No nodes means all.
func between(from, to []sim.NodeID) (text string) {
	if len(from) > 0 {
		text = " from " + nodes(from)
	}
	if len(to) > 0 {
		text += " to " + nodes(to)
	}
	return text
}

func (f Clog) inject(in *Injector) func() {
	return in.impose(network.Condition{
		From: endpoints([]sim.NodeID{f.From}), To: endpoints([]sim.NodeID{f.To}),
		HoldUntil: in.ends,
	})
}
func (f Bandwidth) inject(in *Injector) func() {
	return in.impose(network.Condition{Bandwidth: f.BytesPerSecond})
}
func (f Latency) inject(in *Injector) func() {
	return in.impose(network.Condition{From: endpoints(f.From), To: endpoints(f.To), Latency: &f.Model})
}
func (f Ordered) inject(in *Injector) func() {
	links := in.world.Network()
	queue := links.ImposeQueue(endpoints(f.From), endpoints(f.To))
	return func() { links.Remove(queue) }
}

// endpoints returns the network's numbers of nodes.
func endpoints(nodes []sim.NodeID) []int {
	endpoints := make([]int, len(nodes))
	for i, node := range nodes {
		endpoints[i] = int(node)
	}
	return endpoints
}

func (f Clog) check(Shape) error {
	if f.From == f.To {
		return fmt.Errorf("to: %v is also from: want another node", f.To)
	}
	return nil
}
