package faults

import (
	"slices"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/core/simnet"
	"seedbed.example/sim"
)

// These reactions cut or stall links between servers.

// minority draws up to half of the servers, including one. If there are zones, it returns that of the server.
func (o *occasion) minority(node sim.NodeID) (few, rest []sim.NodeID) {
	if o.zones != nil {
		few = o.zoneOf(node)
		return few, without(o.in.nodes, few)
	}
	all := o.in.nodes
	few = []sim.NodeID{node}
	rest = slices.DeleteFunc(slices.Clone(all), func(other sim.NodeID) bool { return other == node })
	for len(few) < len(all)/2 && len(few) != o.MaxDown && o.dice.roll(2) == 1 {
		i := o.dice.roll(len(rest))
		few = append(few, rest[i])
		rest = slices.Delete(rest, i, i+1)
	}
	slices.Sort(few)
	return few, rest
}

func (o *occasion) partition(p *engine.Operation) {
	few, rest := o.minority(o.source.Node)
	if len(rest) > 0 {
		o.replaceCut(Entry{o.begins(p), o.length(), o.partitionInto(few, rest)})
	}
}

// partitionInto returns a partition into two groups. With [React.Sides], some clients are with the first one.
func (o *occasion) partitionInto(few, rest []sim.NodeID) Partition {
	f := Partition{Groups: [][]sim.NodeID{few, rest}}
	clients := o.in.world.Clients()
	if !o.Sides || len(clients) < 2 {
		return f
	}
	// Each side has a client, so that one can read what the other has overwritten.
	first := o.dice.roll(len(clients))
	for i := range 1 + o.dice.roll(len(clients)/2) {
		f.Clients = append(f.Clients, o.in.world.Name(clients[(first+i)%len(clients)]))
	}
	return f
}

// repartition cuts off any minority, so that each step of an election may have another quorum.
func (o *occasion) repartition(p *engine.Operation) {
	all := o.in.nodes
	few, rest := o.minority(all[o.dice.roll(len(all))])
	if len(rest) > 0 {
		o.replaceCut(Entry{o.duringAnswers(p), o.length(), o.partitionInto(few, rest)})
	}
}

func (o *occasion) oneWay(p *engine.Operation) {
	from, to := o.minority(o.source.Node)
	if len(to) == 0 {
		return
	}
	if o.dice.roll(2) == 1 {
		from, to = to, from
	}
	o.replaceCut(Entry{o.begins(p), o.length(), OneWay{from, to}})
}

func (o *occasion) bridge(p *engine.Operation) {
	if o.zones != nil {
		o.bridgeZones(p)
		return
	}
	few, rest := o.minority(o.source.Node)
	if len(rest) < 2 {
		return
	}
	i := o.dice.roll(len(rest))
	between := rest[i]
	rest = slices.Delete(rest, i, i+1)
	o.replaceCut(Entry{o.begins(p), o.length(), Bridge{few, rest, between}})
}

// bridgeZones cuts two zones off from each other. A server of another one reaches both, and completes the quorum of each.
func (o *occasion) bridgeZones(p *engine.Operation) {
	left := o.zones[0]
	rest := without(o.in.nodes, left)
	if len(rest) < 2 {
		return
	}
	between := o.zones[len(o.zones)-1][0]
	right := without(rest, []sim.NodeID{between})
	if has(rest, between) {
		o.replaceCut(Entry{o.begins(p), o.length(), Bridge{left, right, between}})
	}
}

// sever cuts the link of a message, beginning with that message. Unlike the other cuts, several can last at once.
func (o *occasion) sever(p *engine.Operation) {
	from, to := o.source.Node, sim.NodeID(p.Peer)
	if !has(o.Nodes, to) || o.together(from, to) || p.Fate != (simnet.Fate{}) {
		return
	}
	o.drop(p)
	o.strikeAt(Entry{soon(p.Now), o.longLength(), OneWay{o.zoneOf(from), o.zoneOf(to)}})
}

// silence drops a broadcast, and lets nobody hear its sender for a while. If that has just got a quorum, it alone knows
// that. Unlike with a oneway cut, the silences of successive leaders overlap.
func (o *occasion) silence(p *engine.Operation) {
	if p.Fate == (simnet.Fate{}) && has(o.Nodes, sim.NodeID(p.Peer)) {
		o.drop(p)
	}
	from := []sim.NodeID{o.source.Node}
	to := without(o.in.nodes, from)
	if o.passes == 0 && len(to) > 0 {
		o.strikeAt(Entry{soon(p.Now), o.longLength(), OneWay{from, to}})
	}
}

// clog holds up a message, and all that follow it on its link.
func (o *occasion) clog(p *engine.Operation) {
	from, to := o.source.Node, sim.NodeID(p.Peer)
	if !has(o.Nodes, to) || p.Fate != (simnet.Fate{}) {
		return
	}
	length := o.longLength()
	o.strikeMessage(faultkind.Delay, length, p)
	o.strikeAt(Entry{soon(p.Now), length, Clog{From: from, To: to}})
}
