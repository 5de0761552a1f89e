package paxos

import (
	"slices"

	"seedbed.example/invariant"
)

// Invariants declares what each message of Paxos says about its sender, as in Lamport's proof.
func Invariants(g *invariant.Group[*Replica]) {
	invariant.Durable(g, "a ballot is used once", func(m Prepare, _, kept *Replica) bool { return !kept.promised.Less(m.Ballot) })
	invariant.Durable(g, "a promise is kept", func(m Promise, _, kept *Replica) bool { return !kept.promised.Less(m.Ballot) })
	invariant.Durable(g, "a vote is kept", func(m Accepted, r, kept *Replica) bool {
		lost := func(slot uint64) bool { return slot > r.chosen && kept.log[slot].Ballot.Less(m.Ballot) }
		return !kept.promised.Less(m.Ballot) && !slices.ContainsFunc(m.Slots, lost) && (!r.Leases || kept.loyal >= r.loyal)
	})
	invariant.Majority(g, "a leader has its promises", func(m Accept, _, kept *Replica) bool { return !kept.promised.Less(m.Ballot) })
	invariant.Majority(g, "a majority has what is chosen", func(_ any, r, kept *Replica) bool {
		own, known := r.log[r.chosen]
		e, has := kept.log[r.chosen]
		return r.chosen <= kept.snapshot.Slot || has && (!known || e.Cmd == own.Cmd)
	})
	invariant.Unique(g, "a ballot has one command for a slot", func(m Accept, _ *Replica, say func(Entry, string)) {
		for _, e := range m.Entries {
			say(Entry{Slot: e.Slot, Ballot: e.Ballot}, e.Cmd)
		}
	})
}
