package quorum

import "seedbed.example/protocols/mistake"

// Mistakes returns the mistakes that can be planted in the rules.
func Mistakes() mistake.List[Rules] {
	return mistake.List[Rules]{
		{
			ID:      "quorum.noWriteBack",
			Summary: "a read returns the latest version that it found without writing it back: a later read can return an older value",
			Source:  "Attiya, Bar-Noy and Dolev 1995",
			FoundBy: []string{"linearizability"},
			Plant:   func(r *Rules) { r.WriteBack = func(bool) bool { return false } },
		},
		{
			ID:      "quorum.tieTimestamps",
			Summary: "timestamps do not include the writer: two concurrent writes can have the same one, and replicas keep different values",
			Source:  "Lynch and Shvartsman 1997",
			FoundBy: []string{"invariants", "linearizability"},
			Plant: func(r *Rules) {
				r.NewTimestamp = func(number uint64, _ Writer) Timestamp { return Timestamp{Number: number} }
			},
		},
		{
			ID:      "quorum.quorumsDontMeet",
			Summary: "half of an even number of replicas counts as a quorum: a read can miss all replicas that have a write",
			Source:  "Gifford, Weighted Voting for Replicated Data, SOSP 1979",
			FoundBy: []string{"invariants", "linearizability"},
			Needs:   []mistake.Setting{{Parameter: "nodes", Value: "4"}},
			Plant:   func(r *Rules) { r.Quorum = func(n int) int { return (n + 1) / 2 } },
		},
		{
			ID:      "quorum.numberUsedAgain",
			Summary: "a writer ignores the numbers that it has used: after a write that timed out, two values can have the same timestamp",
			Source:  "after Lynch and Shvartsman 1997, whose tags are unique",
			FoundBy: []string{"invariants", "linearizability"},
			Plant:   func(r *Rules) { r.NextNumber = func(found, _ uint64) uint64 { return found + 1 } },
		},
		{
			ID:      "quorum.readersAgree",
			Summary: "a read does not write back a version that all of its quorum have, although writes need a larger quorum: a later read can miss it",
			Source:  "after Attiya, Bar-Noy and Dolev 1995, with the write-back left out where it is not needed",
			FoundBy: []string{"linearizability"},
			Needs:   []mistake.Setting{{Parameter: "r", Value: "1"}, {Parameter: "w", Value: "3"}},
			Plant:   func(r *Rules) { r.HeldByQuorum = func(holders, answered, _ int) bool { return holders == answered } },
		},
		{
			ID:      "quorum.ackBeforeSync",
			Summary: "a replica acknowledges a version before it is durable: a crash can erase a write that has completed",
			Source:  "after Attiya, Bar-Noy and Dolev 1995, where a processor that fails does not come back",
			FoundBy: []string{"invariants", "linearizability", "durability"},
			Plant:   func(r *Rules) { r.SyncBeforeAck = false },
		},
	}
}
