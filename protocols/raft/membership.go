package raft

import (
	"errors"
	"fmt"
	"slices"

	"seedbed.example/internal/base/prose"
	"seedbed.example/protocols/encoding"
	"seedbed.example/protocols/tally"
	"seedbed.example/sim"
)

// A Configuration is the set of servers that take part in consensus (§6). If
// Outgoing is not empty, it is joint: elections and commits need a majority of
// Voters and a majority of Outgoing.
type Configuration struct {
	Voters   []sim.NodeID
	Outgoing []sim.NodeID // the voters of the old configuration
	Learners []sim.NodeID // receive the log but do not vote (dissertation 4.2.1)
}

// String returns the configuration as {1 2 3}, or {3 4 5}&{1 2 3} if it is joint.
func (c Configuration) String() string {
	text := set(c.Voters)
	if c.isJoint() {
		text += "&" + set(c.Outgoing)
	}
	if len(c.Learners) > 0 {
		text += " learners " + set(c.Learners)
	}
	return text
}

func set(ids []sim.NodeID) string {
	return "{" + prose.Join(ids, " ") + "}"
}

func (c Configuration) isJoint() bool { return len(c.Outgoing) > 0 }

func (c Configuration) isVoter(id sim.NodeID) bool {
	return slices.Contains(c.Voters, id) || slices.Contains(c.Outgoing, id)
}

// members returns the servers that receive the log, sorted. The caller must not change them.
func (c Configuration) members() []sim.NodeID {
	if len(c.Outgoing)+len(c.Learners) == 0 && slices.IsSorted(c.Voters) {
		return c.Voters
	}
	all := slices.Concat(c.Voters, c.Outgoing, c.Learners)
	slices.Sort(all)
	return slices.Compact(all)
}

// quorum reports whether these servers include a majority of the voters; if the
// configuration is joint, of both sets of voters.
func (c Configuration) quorum(majority func(n int) int, servers *tally.Set) bool {
	has := func(voters []sim.NodeID) bool { return servers.CountIn(voters) >= majority(len(voters)) }
	return has(c.Voters) && (!c.isJoint() || has(c.Outgoing))
}

// reachedByQuorum returns the greatest number that a quorum has reached. The
// function reached returns the number of one server: its matchIndex, or a round.
func (c Configuration) reachedByQuorum(majority func(n int) int, reached func(sim.NodeID) uint64) uint64 {
	of := func(voters []sim.NodeID) uint64 {
		all := make([]uint64, 0, 9) // which stays on the stack
		for _, id := range voters {
			all = append(all, reached(id))
		}
		slices.Sort(all)
		return all[len(all)-majority(len(all))]
	}
	if !c.isJoint() {
		return of(c.Voters)
	}
	return min(of(c.Voters), of(c.Outgoing))
}

// valid returns an error if the configuration cannot be used.
func (c Configuration) valid() error {
	switch {
	case len(c.Voters) == 0:
		return errors.New("configuration without voters")
	case len(slices.Compact(slices.Sorted(slices.Values(c.Voters)))) != len(c.Voters):
		return fmt.Errorf("duplicate voter in configuration %v", c)
	}
	for _, id := range c.Learners {
		if c.isVoter(id) {
			return fmt.Errorf("node %v is both voter and learner in configuration %v", id, c)
		}
	}
	return nil
}

func (c Configuration) encode() []byte { return c.appendTo(nil) }

func (c Configuration) appendTo(b []byte) []byte {
	for _, ids := range [][]sim.NodeID{c.Voters, c.Outgoing, c.Learners} {
		b = encoding.AppendList(b, ids)
	}
	return b
}

func decodeConfiguration(b []byte) (Configuration, error) {
	r := encoding.Reader{Data: b}
	list := encoding.ReadList[sim.NodeID]
	c := Configuration{list(&r), list(&r), list(&r)}
	return c, r.End()
}

// configAt is a configuration and the index of its log entry.
type configAt struct {
	index uint64
	Configuration
}

// config returns the configuration that this server uses: the latest in its log,
// whether committed or not (§6).
func (n *Node) config() Configuration { return n.configs[len(n.configs)-1].Configuration }

// mayCampaign reports whether this server may start an election: it is a voter, or
// it was one until a configuration that may be uncommitted. If no other server has
// that configuration, the others cannot elect a leader without it (dissertation
// 4.2.2).
func (n *Node) mayCampaign() bool {
	for i := len(n.configs) - 1; i >= 0; i-- {
		if n.configs[i].isVoter(n.id) {
			return true
		}
		if n.configs[i].index <= n.commitIndex {
			return false
		}
	}
	return false
}

// useConfig makes this server use the configuration of an entry.
func (n *Node) useConfig(e *Entry) {
	c, err := decodeConfiguration(e.Command)
	if err != nil {
		n.env.Halt(fmt.Errorf("configuration of entry %v: %w", e, err))
	}
	n.configs = append(n.configs, configAt{e.Index, c})
	n.env.Log("uses configuration %v of entry %v", c, e)
	if n.role == leader {
		n.trackMembers()
	}
}

// dropConfigs makes this server use the configuration before index, because the
// entries from index on are deleted.
func (n *Node) dropConfigs(index uint64) {
	for len(n.configs) > 1 && n.configs[len(n.configs)-1].index >= index {
		n.configs = n.configs[:len(n.configs)-1]
	}
}

// configUpTo returns the configuration at index, and discards earlier ones.
func (n *Node) configUpTo(index uint64) Configuration {
	last := 0
	for i, c := range n.configs {
		if c.index <= index {
			last = i
		}
	}
	n.configs = n.configs[last:]
	return n.configs[0].Configuration
}

// changeMembership starts a change of the configuration by appending the joint
// one (§6).
func (n *Node) changeMembership(from sim.NodeID, m *ChangeMembership) {
	current := n.config()
	next := Configuration{Voters: m.Voters, Outgoing: current.Voters, Learners: m.Learners}
	switch {
	case n.role != leader:
		n.redirect(from)
	case (Configuration{Voters: m.Voters, Learners: m.Learners}).valid() != nil:
		n.env.Send(from, &Reply{Status: Rejected})
	case n.configs[len(n.configs)-1].index > n.commitIndex || !n.committedInTerm() || n.transferee != 0:
		n.env.Send(from, &Reply{Status: Busy})
	default:
		n.changeFrom = from
		n.propose(Entry{Kind: configEntry, Command: next.encode()})
		n.flush()
	}
}

// leaveJoint appends the new configuration once the joint one is committed. When
// the new one is committed and does not include the leader, the leader steps down
// (§6).
func (n *Node) leaveJoint() {
	c := n.configs[len(n.configs)-1]
	if c.index > n.commitIndex {
		return
	}
	if c.isJoint() {
		n.propose(Entry{Kind: configEntry, Command: Configuration{Voters: c.Voters, Learners: c.Learners}.encode()})
		n.flushLater()
		return
	}
	if n.changeFrom != 0 {
		n.env.Send(n.changeFrom, &Reply{Status: OK})
		n.changeFrom = 0
	}
	if !c.isVoter(n.id) {
		n.env.Log("is not a voter in configuration %v", c.Configuration)
		n.becomeFollower(0)
	}
}
