package raft37

import (
	"fmt"
	"slices"
	"strings"

	"seedbed.example/sim"
)

// A fact is something on which all servers must agree, at all times.
type fact struct {
	format string // describes it, with the two numbers
	a, b   uint64
}

// A claim is what the first server has said of a fact.
type claim struct {
	server sim.NodeID
	value  string
}

// The facts.
const (
	leaderOfTerm = "the leader of term %[1]d"
	entryInLog   = "entry %d of term %d"
	appliedEntry = "the entry applied at index %[1]d"
	membersAfter = "the configuration after index %[1]d"
)

// agree checks a server's value of a fact against the first one.
func (c *cluster) agree(server sim.NodeID, f fact, value string) {
	first, known := c.facts[f]
	if !known {
		c.facts[f] = claim{server, value}
	} else if first.value != value && len(c.world.Violations()) == 0 {
		c.world.Violate("agreement", strings.Split(f.format, " %")[0],
			"%s is %q on server %d, but was %q on server %d (%s)",
			fmt.Sprintf(f.format, f.a, f.b), value, server, first.value, first.server, c.loop)
	}
}

// running returns the servers that have started.
func (c *cluster) running() (all []*server) {
	for _, id := range c.servers {
		if s, up := c.world.Node(id).(*server); up && s.raft != nil {
			all = append(all, s)
		}
	}
	return all
}

// caughtUp reports whether all members have applied what any server has.
func (c *cluster) caughtUp() bool {
	all := c.running()
	if len(all) < len(c.servers) {
		return false
	}
	latest := &slices.MaxFunc(all, func(a, b *server) int { return int(a.state.Index) - int(b.state.Index) }).state
	return !slices.ContainsFunc(all, func(s *server) bool {
		return isMember(latest.Members, s.id) && s.state.Index < latest.Index
	})
}
