package faults

import (
	"fmt"
	"slices"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// In a cluster of three, the loss of one server leaves a bare quorum, and two quorums meet in one server. In a cluster of
// nine, a fault of one server changes nothing. So a large cluster is divided into a few zones, and the servers of a zone
// suffer the same faults. Then it fails as a cluster of three would.
//
// Taking some servers down for the whole run does not have that effect, since the quorums of the rest still overlap widely.

// A scope says how a strike gets to all servers of a zone.
type scope int

const (
	wholeZone   scope = iota // the strike itself takes care of that
	eachServer               // the others meet the same strike, if they do the same at once
	eachMessage              // likewise, and all messages to one zone get the same fate
)

// zoning is the division of the servers into zones. Without any, each server is a zone of its own.
type zoning struct {
	zones  [][]sim.NodeID    // none is empty, and no server is in two
	echoes map[echoKey]*echo // nothing ranges over it
}

// An echoKey names the triggers with one type and cause in one zone.
type echoKey struct {
	causeKey
	zone sim.NodeID // its first server
}

// An echo is the latest occasion of a zone, with the strikes that it has met.
type echo struct {
	at      time.Duration
	node    sim.NodeID
	strikes []occasion
}

func newZoning(zones [][]sim.NodeID) zoning {
	if len(zones) == 0 {
		return zoning{}
	}
	return zoning{zones, make(map[echoKey]*echo)}
}

// checkZones returns an error unless zones have the invariant of [zoning].
func checkZones(zones [][]sim.NodeID) error {
	var seen []sim.NodeID
	for i, zone := range zones {
		if len(zone) == 0 {
			return fmt.Errorf("zones: zone %d is empty: want at least one server in each", i+1)
		}
		for _, node := range zone {
			if has(seen, node) {
				return fmt.Errorf("zones: node %v twice: want each server in at most one zone", node)
			}
			seen = append(seen, node)
		}
	}
	return nil
}

// zoneOf returns the servers that are struck together with one. The caller must not change them.
func (z *zoning) zoneOf(node sim.NodeID) []sim.NodeID {
	for _, zone := range z.zones {
		if has(zone, node) {
			return zone
		}
	}
	return []sim.NodeID{node}
}

// firstOfZone returns the server that stands for the zone of a node. Unlike zoneOf, it does not allocate.
func (z *zoning) firstOfZone(node sim.NodeID) sim.NodeID {
	for _, zone := range z.zones {
		if has(zone, node) {
			return zone[0]
		}
	}
	return node
}

func (z *zoning) together(a, b sim.NodeID) bool { return z.firstOfZone(a) == z.firstOfZone(b) }

// victims returns the zone of a server, without those that the rule must spare.
func (r *rule) victims(node sim.NodeID) []sim.NodeID {
	spared := func(other sim.NodeID) bool { return !has(r.Nodes, other) }
	return slices.DeleteFunc(slices.Clone(r.zoneOf(node)), spared)
}

// without returns the nodes of a list that are not in another one.
func without(all, some []sim.NodeID) []sim.NodeID {
	return slices.DeleteFunc(slices.Clone(all), func(node sim.NodeID) bool { return has(some, node) })
}

// echoOf returns the echo of a trigger, or nil if there are no zones.
func (z *zoning) echoOf(s *source, cause string) *echo {
	if z.zones == nil {
		return nil
	}
	key := echoKey{causeKey{s.inCluster, cause}, z.firstOfZone(s.Node)}
	if z.echoes[key] == nil {
		z.echoes[key] = &echo{at: -sim.MaxTime}
	}
	return z.echoes[key]
}

// repeats reports whether an occasion of a node follows that of another server of its zone.
func (e *echo) repeats(node sim.NodeID, now time.Duration) bool {
	return e != nil && e.node != node && now-e.at < roundTrips
}

// strikeAgain gives an occasion the strikes of the one that it repeats.
func (r *reactor) strikeAgain(e *echo, s *source) {
	for _, o := range e.strikes {
		if o.reaction.scope != wholeZone && has(o.Nodes, s.Node) && slices.Contains(r.rules, o.rule) {
			o.source = s
			r.struck = append(r.struck, o)
		}
	}
}

// strikeIn lets an occasion strike at one of its passes.
func (o *occasion) strikeIn(p *engine.Operation) {
	const mostPasses = 10_000 // each strike is kept, and a handler may never end
	if o.passes > mostPasses {
		return
	}
	if o.zones == nil || o.reaction.scope != eachMessage {
		o.reaction.strike(o, p)
		return
	}
	own := o.dice
	o.dice = dice{seed: own.seed + choice.Seed(o.firstOfZone(sim.NodeID(p.Peer)))}
	o.reaction.strike(o, p)
	o.dice = own
}

// drawZones divides the servers of a large cluster in most runs, and otherwise returns nil. Each zone but the last has as many
// servers as the cluster can spare. With majorities there are three, and with Byzantine quorums four.
func drawZones(source choice.Source, s Shape) (zones [][]sim.NodeID) {
	d := &draw{Stream: choice.NewStream(source, "plan", "zones"), shape: s}
	if s.Groups != nil {
		return d.zonesOfGroups()
	}
	servers := without(d.others(0), s.Reliable)
	size := (len(servers) - 1) / 2
	if s.Core > 0 && s.Core < len(servers) {
		size = min(size, len(servers)-s.Core)
	}
	if s.MaxDown > 0 {
		size = min(size, s.MaxDown)
	}

	// The servers may have different roles, so some runs strike single ones. The larger a cluster, the less these find.
	if size < 2 || d.N(uint64(size)) == 0 {
		return nil
	}
	for zone := range slices.Chunk(d.shuffled(servers), size) {
		slices.Sort(zone)
		zones = append(zones, zone)
	}
	return zones
}

// spreadOver lets the crashes and the reactions of a plan strike whole zones.
func (p Plan) spreadOver(zones [][]sim.NodeID) {
	z := zoning{zones: zones}
	for i, e := range p {
		switch f := e.Fault.(type) {
		case React:
			f.Zones = zones
			p[i].Fault = f
		case Crash:
			var victims []sim.NodeID
			for _, node := range f.Nodes {
				victims = append(victims, z.zoneOf(node)...)
			}
			slices.Sort(victims)
			p[i].Fault = Crash{slices.Compact(victims)}
		}
	}
}
