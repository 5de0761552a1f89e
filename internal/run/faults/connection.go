package faults

import (
	"fmt"
	"time"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/plugin/ability"
	"seedbed.example/internal/plugin/connections"
	"seedbed.example/sim"
)

// Reset loses one message, and resets its connection at both ends, as a proxy or a firewall can. If Node "receives"
// the message, a request does not take effect. If Node "sends" it, the request has taken effect and its reply is lost.
// The other end can't tell which. Reset counts messages from when the entry begins, and happens once.
//
// The messages of a machine are its TCP segments with data. Between other nodes, all messages are on one connection.
// Those that are on their way are lost too, and neither node is told.
type Reset struct {
	Node    sim.NodeID `json:"node" doc:"one end of the connection"`
	When    string     `json:"when" doc:"what the node does with the message that is lost" range:"receives|sends"`
	Times   int        `json:"times" doc:"which message, counted from when the entry begins" range:"1..1000000000"`
	Clients bool       `json:"clients,omitempty" doc:"only messages from and to clients count"`
}

func (Reset) row() row {
	return row{
		id:        faultkind.Reset,
		family:    Links,
		summary:   "one connection is reset, before or just after a request took effect",
		standsFor: "proxy or load balancer that restarts, firewall that forgets a connection",
		effects:   []faultkind.ID{faultkind.Loss},
		relative:  faultkind.Loss,
		notesHits: true,
		generator: generator{max: 6, make: func(d *draw) Fault { return d.reset() }},
		aim: &aim{
			verb:   "reset the connection of",
			before: connected,
			fault:  func(f Place) Fault { return f.reset() },
		},
		worst: func(node sim.NodeID, _ Shape) Fault { return Reset{Node: node, When: "sends", Times: 1, Clients: true} },
	}
}

// Stall stalls the connection of one message, which it selects as [Reset] does. What is due on that connection in
// either direction arrives when the fault ends. Other connections between the same machines go on.
type Stall struct {
	Node    sim.NodeID `json:"node" doc:"one end of the connection"`
	When    string     `json:"when" doc:"what the node does with the first message that is held" range:"receives|sends"`
	Times   int        `json:"times" doc:"which message, counted from when the entry begins" range:"1..1000000000"`
	Clients bool       `json:"clients,omitempty" doc:"only messages from and to clients count"`
}

func (Stall) row() row {
	return row{
		id:        faultkind.Stall,
		family:    Links,
		summary:   "one connection stalls while the others go on",
		standsFor: "bad path among several, full buffer of a proxy",
		effects:   []faultkind.ID{faultkind.Clog, faultkind.Delay},
		relative:  faultkind.Clog,
		notesHits: true,
		generator: generator{max: 3, make: func(d *draw) Fault {
			if d.shape.MaxDelay > 0 && !d.shape.Connections { // without TCP, it would add to the other delays of a message
				return nil
			}
			return Stall(d.reset())
		}},
		aim: &aim{
			verb: "stall a connection of", lasts: 2 * time.Second,
			before: connected,
			fault:  func(f Place) Fault { return Stall(f.reset()) },
		},
		worst: func(node sim.NodeID, _ Shape) Fault { return Stall{Node: node, When: "receives", Times: 1} },
	}
}

// Lookup makes the name server fail for the names of some nodes, on all other machines. In a run with this fault they
// are not in /etc/hosts there. It has no effect on nodes that are no machines.
type Lookup struct {
	Nodes  []sim.NodeID `json:"nodes" doc:"the nodes whose names can't be looked up"`
	Silent bool         `json:"silent,omitempty" doc:"queries time out, instead of getting the answer SERVFAIL"`
}

func (Lookup) row() row {
	return row{
		id:        faultkind.Lookup,
		family:    Links,
		summary:   "name lookups of some machines fail or time out",
		standsFor: "overloaded or restarting DNS server",
		relative:  faultkind.Loss,
		notesHits: true,
		generator: generator{max: 2, needs: hasConnections, make: func(d *draw) Fault {
			return Lookup{d.victims(), d.N(4) == 1}
		}},
	}
}

func (f Reset) String() string { return "reset the connection " + f.message() }
func (f Stall) String() string { return "stall the connection " + Reset(f).message() }
func (f Lookup) String() string {
	if f.Silent {
		return "leave name lookups of " + nodes(f.Nodes) + " unanswered"
	}
	return "fail name lookups of " + nodes(f.Nodes)
}

// message describes the message of the fault: "of the 2nd message that node 1 sends to a client".
func (f Reset) message() string {
	text := fmt.Sprintf("of the %s message that node %v %s", prose.Ordinal(f.Times), f.Node, f.When)
	switch {
	case !f.Clients:
		return text
	case f.When == "sends":
		return text + " to a client"
	default:
		return text + " from a client"
	}
}

func (f Reset) selects() connections.Message {
	return connections.Message{Node: f.Node, Sends: f.When == "sends", Clients: f.Clients, Times: f.Times}
}

func (f Reset) inject(in *Injector) func() {
	return connections.Reset(in.world, f.selects(), in.awaitHit())
}

func (f Stall) inject(in *Injector) func() {
	return connections.Stall(in.world, Reset(f).selects(), in.awaitHit())
}

func (Stall) longestDelay(length time.Duration) time.Duration { return length }

func (f Lookup) prepare(in *Injector) {
	for _, node := range f.Nodes {
		in.useNameServer(node)
	}
}

func (f Lookup) inject(in *Injector) func() {
	hit := in.awaitHit()
	return each(f.Nodes, func(node sim.NodeID) (heal func()) {
		return atPart(in.partsOf(node).Name, func(name ability.Name) func() { return name.FailLookups(f.Silent, hit) })
	})
}

// reset draws the message of a fault. Half are those of clients, which are rare among heartbeats.
func (d *draw) reset() Reset {
	when := []string{"sends", "receives"}[d.N(2)]
	return Reset{Node: d.node(), When: when, Times: int(1 + d.N(4)), Clients: d.N(2) == 1}
}
