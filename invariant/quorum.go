package invariant

import (
	"fmt"
	"slices"

	"seedbed.example/internal/plugin/versions"
	"seedbed.example/sim"
)

// A quorum is some servers, and how many of them must keep a promise or vote for a value.
type quorum struct {
	members []sim.NodeID
	needed  int
}

// keepingQuorums returns the quorums that [Majority] needs for a message.
func (g *Group[S]) keepingQuorums(m sim.Message, sender S) []quorum {
	// A server that has never started has promised nothing, and a majority of the others is no larger.
	all := g.quorums(m, sender, false)
	if len(all) > 1 && g.QuorumSize == nil { // see Group.Quorums
		for i := range all {
			all[i].needed = (len(all[i].members) + 1) / 2
		}
	}
	return all
}

// votingQuorums returns the quorums that [Chosen] needs for a message.
func (g *Group[S]) votingQuorums(m sim.Message, sender S) []quorum {
	// Without the servers that have never started, too few votes would choose a value.
	return g.quorums(m, sender, true)
}

// quorums returns a quorum for each different set of members.
func (g *Group[S]) quorums(m sim.Message, sender S, withUnstarted bool) (all []quorum) {
	for _, set := range g.memberSets(m, sender, withUnstarted) {
		members := slices.Clone(set)
		slices.Sort(members)
		members = slices.Compact(members)
		isKnown := slices.ContainsFunc(all, func(q quorum) bool { return slices.Equal(q.members, members) })
		if len(members) > 0 && !isKnown {
			all = append(all, quorum{members, g.quorumSize(m, len(members))})
		}
	}
	return all
}

// quorumSize returns how many of a number of members are a quorum for a message.
func (g *Group[S]) quorumSize(m sim.Message, members int) int {
	if g.QuorumSize == nil {
		return members/2 + 1
	}
	size := g.QuorumSize(m, members)
	if size < 1 {
		panic(fmt.Sprintf("Group.QuorumSize returns %d for %d members: want at least 1", size, members))
	}
	return size
}

// memberSets returns the sets of servers among which quorums are counted. By default there is one, with the servers whose
// nodes have the type of the group. That type is not known of a server that has never started, so the caller decides about
// those. A server with versions is a member if any of them has that type.
func (g *Group[S]) memberSets(m sim.Message, sender S, withUnstarted bool) [][]sim.NodeID {
	switch {
	case g.Quorums != nil:
		return g.Quorums(m, sender)
	case g.Members != nil:
		return [][]sim.NodeID{g.Members(sender)}
	case len(g.servers) > 0:
		return [][]sim.NodeID{g.servers}
	}
	var members []sim.NodeID
	for _, server := range g.world.Servers() {
		a := g.world.Actor(server)
		isUnstarted := a.NewNode != nil && a.LastNode == nil
		if g.isOfType(a.LastNode) || g.hasVersionWithType(server) || withUnstarted && isUnstarted {
			members = append(members, server)
		}
	}
	return [][]sim.NodeID{members}
}

// hasVersionWithType reports whether a version of a server has the type of the group, as far as that is known.
func (g *Group[S]) hasVersionWithType(server sim.NodeID) bool {
	if !versions.OfNode(g.world.World, server) {
		return false
	}
	nodes, isKnown := g.world.NodesOfVersions(server)
	return !isKnown || slices.ContainsFunc(nodes, g.isOfType)
}

// isAmong reports whether enough members are among some servers.
func (q quorum) isAmong(servers []sim.NodeID) bool {
	found := 0
	for _, member := range q.members {
		if slices.Contains(servers, member) {
			found++
		}
	}
	return found >= q.needed
}
