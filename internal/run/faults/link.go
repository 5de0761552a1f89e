package faults

import (
	"fmt"
	"time"

	"seedbed.example/internal/core/faultkind"
	"seedbed.example/network"
	"seedbed.example/sim"
)

// Clog stalls one direction of a link: messages from From to To are held and
// arrive together when the fault ends. An entry with a Clog needs a duration.
type Clog struct {
	From sim.NodeID `json:"from" doc:"the sender"`
	To   sim.NodeID `json:"to" doc:"the receiver"`
}

func (Clog) row() row {
	return row{
		id:        faultkind.Clog,
		family:    Links,
		summary:   "stalled link: messages are held, then arrive together",
		standsFor: "stalled TCP connection",
		effects:   []faultkind.ID{faultkind.Delay},
		needsEnd:  true,
		generator: generator{max: 2, make: func(d *draw) Fault {
			from := d.node()
			others := d.others(from)
			if len(others) == 0 {
				return nil
			}
			return Clog{From: from, To: others[d.N(uint64(len(others)))]}
		}},
		worst: func(node sim.NodeID, _ Shape) Fault {
			next := node%3 + 1
			return Clog{From: node, To: next}
		},
	}
}

// Bandwidth limits the bandwidth of every link.
type Bandwidth struct {
	BytesPerSecond int64 `json:"bytesPerSecond" doc:"bandwidth of each link" range:"1..1000000000000"`
}

func (Bandwidth) row() row {
	return row{
		id:        faultkind.Bandwidth,
		family:    Links,
		summary:   "low bandwidth: messages queue",
		standsFor: "saturated link",
		effects:   []faultkind.ID{faultkind.Delay},
		generator: generator{max: 1, make: func(d *draw) Fault { return Bandwidth{1000 * int64(20+d.N(981))} }},
		worst:     func(sim.NodeID, Shape) Fault { return Bandwidth{BytesPerSecond: 1} },
	}
}

// Latency replaces the latency of links.
type Latency struct {
	Model network.Latency `json:"model" doc:"one-way latency"`
	From  []sim.NodeID    `json:"from,omitempty" doc:"only on links from these nodes"`
	To    []sim.NodeID    `json:"to,omitempty" doc:"only on links to these nodes"`
}

func (Latency) row() row {
	return row{
		id:        faultkind.Latency,
		family:    Links,
		summary:   "another latency distribution",
		standsFor: "route through another region, congestion",
		effects:   []faultkind.ID{faultkind.Delay},
		generator: generator{max: 1, make: func(d *draw) Fault {
			f := Latency{Model: d.latency()}
			if d.shape.Nodes > 1 && d.N(2) == 1 { // a distant region
				f.From, f.To = d.split(0)
			}
			return f
		}},
		worst: func(sim.NodeID, Shape) Fault { return Latency{Model: network.Constant(time.Hour)} },
	}
}

// Ordered makes links deliver messages in the order in which they were sent,
// as one connection of TCP does. A delayed message also delays those behind it.
type Ordered struct {
	From []sim.NodeID `json:"from,omitempty" doc:"only on links from these nodes"`
	To   []sim.NodeID `json:"to,omitempty" doc:"only on links to these nodes"`
}

func (Ordered) row() row {
	return row{
		id:        faultkind.Ordered,
		family:    Links,
		summary:   "in-order delivery: a delayed message blocks those behind it",
		standsFor: "TCP instead of UDP",
		generator: generator{each: wholeCluster, make: func(*draw) Fault { return Ordered{} }},
		worst:     func(sim.NodeID, Shape) Fault { return Ordered{} },
	}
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

// latency draws a latency with a typical value of 1 to 60 milliseconds: from a
// good local network to a connection between continents.
func (d *draw) latency() network.Latency {
	typical := time.Millisecond * time.Duration(1+min(d.N(60), d.N(60)))
	switch d.N(4) {
	case 0:
		return network.Exponential(typical/2, typical)
	case 1:
		return network.LogNormal(typical, int(10*(1+d.N(15))))
	case 2:
		return network.Uniform(0, 2*typical)
	default:
		return network.Constant(typical)
	}
}
