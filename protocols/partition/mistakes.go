package partition

import "seedbed.example/protocols/mistake"

// Mistakes returns the mistakes that can be planted in the rules.
func Mistakes() mistake.List[Rules] {
	return mistake.List[Rules]{
		{
			ID:      "partition.deletesTooEarly",
			Summary: "the old owner deletes a shard when it has sent it, not when the new one has stored it: if the message is lost, so is the shard",
			Source:  "Microsoft Garnet, issue 1912 (2026): the source of a migration deletes keys that the destination has not stored",
			FoundBy: []string{"linearizability", "durability"},
			Plant:   func(r *Rules) { r.KeepUntilStored = false },
		},
		{
			ID:      "partition.missesWrites",
			Summary: "writes that arrive while a shard is copied are not sent to its new owner",
			Source:  "MongoDB, SERVER-26885 (2016): a write during a chunk migration succeeds, but is not transferred",
			FoundBy: []string{"linearizability", "durability"},
			Plant: func(r *Rules) {
				r.Number = func(before, last uint64) uint64 {
					if before > 0 {
						return before
					}
					return last + 1
				}
			},
		},
		{
			ID:      "partition.oldOwnerReads",
			Summary: "the old owner refuses writes after it has handed a shard over, but still answers reads: they miss the writes at the new one",
			Source:  "MongoDB, SERVER-26886 (2016): a donor that does not know of the commit allows reads of data that may have changed on the recipient",
			FoundBy: []string{"linearizability"},
			Plant:   func(r *Rules) { r.Answers = func(owned, handed, read bool) bool { return owned || handed && read } },
		},
		{
			ID:      "partition.forgetsRequests",
			Summary: "a shard moves without the numbers of executed requests: a request that is repeated is executed by the old and the new owner",
			Source:  "MIT 6.824, lab 4: duplicate detection for client requests across shard movement",
			FoundBy: []string{"linearizability"},
			Plant:   func(r *Rules) { r.MoveRequests = false },
		},
		{
			ID:      "partition.acceptsOldMove",
			Summary: "a server accepts a delayed message of an earlier move: it owns a shard again that has moved on",
			Source:  "MIT 6.5840, lab 5 (2025): servers must remember the largest configuration number, to reject old FreezeShard, InstallShard and DeleteShard",
			FoundBy: []string{"invariants", "linearizability", "durability", "liveness"},
			Plant:   func(r *Rules) { r.Outdated = func(uint64, uint64) bool { return false } },
		},
	}
}
