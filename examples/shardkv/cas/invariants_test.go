package cas

import (
	"fmt"

	"seedbed.example/invariant"
	"seedbed.example/sim"
)

func declareInvariants(w *sim.World) {
	g, old := invariant.Of[*Server](w), invariant.Of[*Server](w)
	g.Members = func(s *Server) []sim.NodeID { return s.config.New }
	old.Members = func(s *Server) []sim.NodeID { return s.config.Old }
	invariant.Durable(g, "a ballot is used once", func(m Prepare, s, kept *Server) bool { return kept == s || kept.life > m.Ballot.Life })
	invariant.Durable(g, "a promise is kept", func(m Promise, s, kept *Server) bool {
		return !kept.registers[m.Key].Promised.Less(m.Ballot) && kept.config.Epoch >= s.config.Epoch
	})
	invariant.Durable(g, "a vote is kept", func(m Accepted, s, kept *Server) bool {
		r := kept.registers[m.Key]
		return !r.Accepted.Less(m.Ballot) && !r.Promised.Less(m.Ballot.next()) && kept.config.Epoch >= s.config.Epoch
	})
	invariant.Durable(g, "a list ends the old config", func(m Keys, _, kept *Server) bool { return kept.config.Epoch >= m.Epoch })
	promised := func(m Accept, s, kept *Server) bool {
		return m.Config.Epoch != s.config.Epoch || !kept.registers[m.Key].Promised.Less(m.Ballot) && kept.config.Epoch >= m.Config.Epoch
	}
	invariant.Majority(g, "a proposer has the promises of the acceptors", promised)
	invariant.Majority(old, "a proposer has the promises of the old acceptors", promised)
	invariant.Unique(g, "a ballot has one value", func(m Accept, _ *Server, say func(string, string)) {
		say(m.Key+" "+m.Ballot.String(), fmt.Sprint(m.Value.Text, m.Value.Found, m.Value.Config))
	})
	invariant.Unique(g, "an epoch has one config", func(m Prepare, _ *Server, say func(uint64, string)) {
		say(m.Config.Epoch, fmt.Sprint(m.Config))
	})
	invariant.GrowsWhileUp(g, "promises and votes never go back", func(s *Server, say func([2]string, uint64)) {
		for _, key := range []string{"x", configKey} {
			say([2]string{key, "promised"}, s.registers[key].Promised.N)
			say([2]string{key, "accepted"}, s.registers[key].Accepted.N)
		}
	})
	invariant.RoundTrip(w, 2)
}
