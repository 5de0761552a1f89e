package faults

import (
	"slices"

	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// A sharded system needs a quorum of each of its groups, so a majority of all servers means nothing to it.

// spareOf returns how many servers a group can do without.
func (s *Shape) spareOf(group []sim.NodeID) int {
	if s.Core > 0 {
		return max(len(group)-s.Core, 0)
	}
	return max(len(group)-1, 0) / 2
}

// canSpare reports whether a server is in some of the [Shape.Groups], and each of those can do without it.
func (s *Shape) canSpare(server sim.NodeID) bool {
	isMember := false
	for _, group := range s.Groups {
		if !has(group, server) {
			continue
		}
		if s.spareOf(group) == 0 {
			return false
		}
		isMember = true
	}
	return isMember
}

// mayLoseDisk reports whether a plan may damage the synced data of a server.
func (s *Shape) mayLoseDisk(server sim.NodeID) bool {
	return !s.AllNeeded && !has(s.Needed, server) && (s.Groups == nil || s.canSpare(server))
}

// spareMembers returns the servers that their groups can do without, one at a time.
func (s *Shape) spareMembers() (spare []sim.NodeID) {
	for n := range s.Nodes {
		server := sim.NodeID(n + 1)
		if s.canSpare(server) {
			spare = append(spare, server)
		}
	}
	return spare
}

// drawBadDisk draws the only server whose synced data a plan may damage.
func drawBadDisk(source choice.Source, s Shape) sim.NodeID {
	d := choice.NewStream(source, "plan", "rotten")
	spare := s.spareMembers()
	if len(spare) > 0 {
		return spare[d.N(uint64(len(spare)))]
	}
	return sim.NodeID(1 + d.N(uint64(s.Nodes)))
}

// zonesOfGroups is [drawZones] for a shape with groups. Each zone has as many servers of each group as that can spare.
func (d *draw) zonesOfGroups() (zones [][]sim.NodeID) {
	if d.shape.MaxDown > 0 || d.N(2) == 0 {
		return nil
	}
	var placed []sim.NodeID
	for _, group := range d.shape.Groups {
		members := without(without(group, d.shape.Reliable), placed)
		placed = append(placed, members...)
		size := max(d.shape.spareOf(group), 1)
		for i, server := range d.shuffled(members) {
			if i/size == len(zones) {
				zones = append(zones, nil)
			}
			zones[i/size] = append(zones[i/size], server)
		}
	}
	for _, zone := range zones {
		slices.Sort(zone)
	}
	if len(zones) == len(placed) { // each is a single server
		return nil
	}
	return zones
}

// UseGroups gives the faults that react a function which returns the groups of the moment.
func (in *Injector) UseGroups(groups func() [][]sim.NodeID) { in.groups = groups }
