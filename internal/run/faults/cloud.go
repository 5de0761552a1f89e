package faults

import (
	"fmt"
	"slices"

	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/plugin/ability"
	"seedbed.example/internal/plugin/connections"
	"seedbed.example/sim"
)

// NewAddress lets a server come back with a new address whenever it goes down while the entry lasts, as a pod does. Other
// faults take it down. Its name then resolves to the new address, and nothing answers at the old one for the rest of the
// run. An outside API is never down: it moves once, when the entry begins.
//
// A server keeps its address if another machine uses that without having looked it up, as a literal in its configuration.
// NewAddress has no effect on nodes that are neither machines nor databases.
type NewAddress struct {
	Node        sim.NodeID `json:"node" doc:"the server"`
	Unreachable bool       `json:"unreachable,omitempty" doc:"connecting to the old address fails with EHOSTUNREACH after 3s, instead of timing out"`
}

func (NewAddress) row() row {
	return row{
		id:        faultkind.NewAddress,
		family:    Links,
		summary:   "a server that goes down comes back with a new address, and nothing answers at the old one",
		standsFor: "pod or instance that is replaced",
		onRequest: true,
		notesHits: true,
		generator: generator{needs: hasConnections, make: (*draw).newAddress, series: (*draw).newAddresses},
	}
}

// NXDomain makes the name server answer that the name of a server does not exist, whenever that is down while the entry
// lasts. Other faults take it down.
type NXDomain struct {
	Node sim.NodeID `json:"node" doc:"the server"`
}

func (NXDomain) row() row {
	return row{
		id:        faultkind.NXDomain,
		family:    Links,
		summary:   "the name of a server does not exist while it is down",
		standsFor: "headless service of Kubernetes, DNS of Docker or Consul",
		onRequest: true,
		notesHits: true,
		generator: generator{needs: hasConnections, make: (*draw).nxDomain, series: (*draw).nxDomains},
	}
}

// Blackhole loses one TCP segment, which it selects as [Reset] does, and all others of its connection for the rest of the
// run. Neither end is told, and new connections work. Only a client of the test gets a reset, when the entry ends.
// Blackhole has no effect on nodes that don't use TCP.
type Blackhole struct {
	Node    sim.NodeID `json:"node" doc:"one end of the connection"`
	When    string     `json:"when" doc:"what the node does with the first message that is lost" range:"receives|sends"`
	Times   int        `json:"times" doc:"which message, counted from when the entry begins" range:"1..1000000000"`
	Clients bool       `json:"clients,omitempty" doc:"only messages from and to clients count"`
}

func (Blackhole) row() row {
	return row{
		id:        faultkind.Blackhole,
		family:    Links,
		summary:   "one connection dies for good without a reset, while new ones work",
		standsFor: "NAT gateway or load balancer that forgets a connection",
		onRequest: true,
		effects:   []faultkind.ID{faultkind.Loss},
		notesHits: true,
		generator: generator{needs: hasConnections, make: (*draw).blackhole, series: (*draw).blackholes},
	}
}

func (f NewAddress) String() string {
	text := fmt.Sprintf("give node %v a new address when it is replaced", f.Node)
	if f.Unreachable {
		text += ", with no route to the old one"
	}
	return text
}

func (f NXDomain) String() string {
	return fmt.Sprintf("remove the name of node %v while it is down", f.Node)
}

func (f Blackhole) String() string {
	return "silence the connection " + Reset(f).message() + ", for good"
}

func (f NewAddress) prepare(in *Injector) { in.useNameServer(f.Node) }
func (f NXDomain) prepare(in *Injector)   { in.useNameServer(f.Node) }

func (f NewAddress) inject(in *Injector) func() {
	former := ability.Silent
	if f.Unreachable {
		former = ability.Unreachable
	}
	hit := in.awaitHit()
	return atPart(in.partsOf(f.Node).Name, func(name ability.Name) func() { return name.RenewAddress(former, hit) })
}

func (f NXDomain) inject(in *Injector) func() {
	hit := in.awaitHit()
	return atPart(in.partsOf(f.Node).Name, func(name ability.Name) func() { return name.RemoveWhileDown(hit) })
}

func (f Blackhole) inject(in *Injector) func() {
	return connections.Blackhole(in.world, Reset(f).selects(), in.awaitHit())
}

// cloudGenerators are used only by the profile "cloud", or if [Shape.With] has their kinds.
var cloudGenerators = requested(generatorsOf(NewAddress{}, NXDomain{}, Blackhole{}, Failover{}))

// cloudRestarts take servers down, which new addresses and missing names need. They are few, because a restart also
// cures a program that is stuck on an old address or a dead connection.
var cloudRestarts = []generator{
	atMost(2, crashGenerators[0]), atMost(2, kills), atMost(2, stops),
}

// cloudProfile has the generators of the profile "cloud".
var cloudProfile = slices.Concat(cloudGenerators, cloudRestarts, []generator{atMost(1, restartGenerators[0]), powerLoss})

// atMost returns a generator that draws up to n entries, whatever the tempo of the plan is.
func atMost(n uint64, g generator) generator {
	limited := g
	limited.series = func(d *draw) (plan Plan) {
		for range d.N(n + 1) {
			e := g.entry(d)
			if g.kind == faultkind.Place { // nobody knows when its operation comes
				e.For = 0
			}
			if e.Fault != nil {
				plan = append(plan, e)
			}
		}
		return plan
	}
	return limited
}

// withCloud returns the profile with the kinds of "cloud" that a shape requests, and with restarts if they need some.
func (p Profile) withCloud(a *Allowance) Profile {
	has := func(wanted generator) bool {
		return slices.ContainsFunc(p.generators, func(g generator) bool { return g.kind == wanted.kind && a.generates(&g) })
	}
	for _, g := range cloudGenerators {
		if !a.permits(g.kind) || !a.generates(&g) || has(g) {
			continue
		}
		p.generators = append(slices.Clip(p.generators), g)
		needsRestarts := g.kind == faultkind.NewAddress || g.kind == faultkind.NXDomain
		if needsRestarts && !slices.ContainsFunc(cloudRestarts, has) {
			p.generators = append(p.generators, cloudRestarts...)
		}
	}
	return p
}

// replaceable returns the servers that faults may take down.
func (d *draw) replaceable() []sim.NodeID {
	return slices.DeleteFunc(d.others(0), func(node sim.NodeID) bool { return slices.Contains(d.shape.Reliable, node) })
}

func (d *draw) newAddress() Fault {
	servers := append(d.replaceable(), d.shape.APIs...)
	if len(servers) == 0 {
		return nil
	}
	return NewAddress{servers[d.N(uint64(len(servers)))], d.N(2) == 1}
}

// newAddresses draws entries for the whole run, and for outside APIs the moment at which they move.
func (d *draw) newAddresses() (plan Plan) {
	for _, node := range d.replaceable() {
		if d.N(3) > 0 {
			plan = append(plan, Entry{Fault: NewAddress{node, d.N(2) == 1}})
		}
	}
	for _, node := range d.shape.APIs {
		if d.N(2) == 1 {
			plan = append(plan, Entry{At: d.between(0, d.shape.Span*9/10), Fault: NewAddress{node, d.N(2) == 1}})
		}
	}
	return plan
}

func (d *draw) nxDomain() Fault {
	servers := d.replaceable()
	if len(servers) == 0 {
		return nil
	}
	return NXDomain{servers[d.N(uint64(len(servers)))]}
}

func (d *draw) nxDomains() (plan Plan) {
	for _, node := range d.replaceable() {
		if d.N(2) == 1 {
			plan = append(plan, Entry{Fault: NXDomain{node}})
		}
	}
	return plan
}

// blackhole does not aim at clients, since the connections between servers are those that live long.
func (d *draw) blackhole() Fault {
	f := Blackhole(d.reset())
	f.Clients = false
	return f
}

// blackholes draws entries without an end, since a connection may be idle for long.
func (d *draw) blackholes() (plan Plan) {
	for range d.N(3) {
		plan = append(plan, Entry{At: d.between(0, d.shape.Span*9/10), Fault: d.blackhole()})
	}
	return plan
}
