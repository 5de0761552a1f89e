package paxos

import (
	"seedbed.example/invariant"
	"seedbed.example/sim"
)

// DeclarePromises has a world check what the messages of its servers promise, also if the power failed at that moment. These
// are the lemmas from which the properties of [Invariants] follow, so a wrong step breaks them sooner.
func DeclarePromises(w *sim.World) {
	servers := invariant.Of[*Node](w)
	invariant.Durable(servers, "a ballot is used once", func(m *Prepare, _, kept *Node) bool {
		return kept.durableOf(m.Decree).round >= m.Ballot.Round
	})
	invariant.Durable(servers, "a promise is kept", func(m *Promise, _, kept *Node) bool {
		return kept.durableOf(m.Decree).promised.compare(m.Ballot) >= 0
	})
	invariant.Durable(servers, "an accepted proposal is kept", func(m *Accepted, _, kept *Node) bool {
		d := kept.durableOf(m.Decree)
		return d.accepted.Ballot.compare(m.Ballot) >= 0 && d.promised.compare(m.Ballot) >= 0
	})
	invariant.Majority(servers, "a majority has promised the ballot of a proposal", func(m *Accept, _, kept *Node) bool {
		return kept.durableOf(m.Decree).promised.compare(m.Ballot) >= 0
	})
	invariant.Majority(servers, "a majority has accepted what is chosen", func(m *Chosen, _, kept *Node) bool {
		accepted := kept.durableOf(m.Decree).accepted
		return accepted.exists() && accepted.Value == m.Value
	})
	invariant.Unique(servers, "a ballot has one value", func(m *Accept, _ *Node, say func(Prepare, string)) {
		say(Prepare{m.Decree, m.Ballot}, m.Value)
	})
}

// durableOf returns the durable state of a decree. Unlike [Node.decree], it changes nothing.
func (n *Node) durableOf(name string) durable {
	d := n.decrees[name]
	if d == nil {
		return durable{}
	}
	return d.durable
}
