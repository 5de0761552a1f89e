package transaction

import (
	"seedbed.example/protocols/mistake"
	"seedbed.example/sim/history"
)

// Mistakes returns the mistakes that can be planted in the rules: first those that break atomicity, then those that let an
// isolation anomaly through, with the name that package isolation has for it.
func Mistakes() mistake.List[Rules] {
	return mistake.List[Rules]{
		{
			ID:      "transaction.decisionNotDurable",
			Summary: "the coordinator sends commits before its decision is durable: after a crash it tells the other shards that the transaction was aborted",
			Source:  "after Gray, Notes on Data Base Operating Systems, 1978",
			FoundBy: []string{"invariants", "isolation", "effects"},
			Plant:   func(r *Rules) { r.SyncDecision = false },
		},
		{
			ID:      "transaction.preparedAbortsAlone",
			Summary: "a shard that has voted yes aborts when it has waited too long, although the others may have committed",
			Source:  "after Gray 1978",
			FoundBy: []string{"invariants", "isolation", "effects"},
			Plant:   func(r *Rules) { r.MayAbortAlone = func(bool) bool { return true } },
		},
		{
			ID:      "transaction.neverAsks",
			Summary: "a shard in doubt waits for the decision and does not ask for it: if the message is lost, its locks are held forever",
			Source:  "after Mohan, Lindsay and Obermarck, Transaction Management in the R* Distributed Database Management System, 1986",
			FoundBy: []string{"liveness"},
			Plant:   func(r *Rules) { r.Inquires = false },
		},
		{
			ID:      "transaction.commitForgotten",
			Summary: "the coordinator forgets a commit after the first acknowledgement: it tells a shard that asks later that the transaction was aborted",
			Source:  "after Mohan, Lindsay and Obermarck 1986",
			FoundBy: []string{"invariants", "isolation", "effects"},
			Plant:   func(r *Rules) { r.MayForget = func(acks, _ int) bool { return acks > 0 } },
		},
		{
			ID:      "transaction.ackBeforeSync",
			Summary: "a shard acknowledges a commit before it is durable: after a crash it asks a coordinator that has forgotten the transaction",
			Source:  "after Mohan, Lindsay and Obermarck 1986",
			FoundBy: []string{"invariants", "isolation", "effects"},
			Plant:   func(r *Rules) { r.SyncBeforeAck = false },
		},
		{
			ID:      "transaction.halfOfAcceptors",
			Summary: "in Paxos Commit, less than a majority of the acceptors counts as a quorum: another leader does not find a vote, and aborts",
			Source:  "after Gray and Lamport, Consensus on Transaction Commit, 2006",
			FoundBy: []string{"invariants", "isolation", "effects"},
			Needs:   []mistake.Setting{{Parameter: "commit", Value: "paxos"}},
			Plant:   func(r *Rules) { r.Majority = func(n int) int { return max(n/2, 1) } },
		},
		{
			ID:      "transaction.appendsNotLocked",
			Summary: "appends wait only for reads, as if their order did not matter: two shards apply the changes of two transactions in different orders (G0)",
			Source:  "Berenson et al., A Critique of ANSI SQL Isolation Levels, 1995: dirty write",
			FoundBy: []string{"isolation"},
			Plant: func(r *Rules) {
				r.Conflict = func(held, wanted history.Function) bool { return (held == history.Read) != (wanted == history.Read) }
			},
		},
		{
			ID:      "transaction.locksEndAtVote",
			Summary: "a shard releases the locks of a transaction when it votes: others read and change lists whose state is not decided (incompatible orders)",
			Source:  "after Eswaran, Gray, Lorie and Traiger, The Notions of Consistency and Predicate Locks in a Database System, 1976",
			FoundBy: []string{"isolation"},
			Plant:   func(r *Rules) { r.HoldUntilDecision, r.ReadUncommitted = false, true },
		},
		{
			ID:      "transaction.undecidedVisible",
			Summary: "a read takes no lock and finds changes that are not decided, of which some are aborted (G1a)",
			Source:  "Berenson et al., A Critique of ANSI SQL Isolation Levels, 1995: dirty read",
			FoundBy: []string{"isolation"},
			Plant:   func(r *Rules) { r.Conflict, r.ReadUncommitted = writersOnly, true },
		},
		{
			ID:      "transaction.readNotLocked",
			Summary: "a transaction does not lock what it reads: it reads one list before and another one after somebody has changed both (G-single)",
			Source:  "Berenson et al. 1995: read skew",
			FoundBy: []string{"isolation"},
			Plant:   func(r *Rules) { r.Conflict = readersWait },
		},
		{
			ID:      "transaction.readLockNotLogged",
			Summary: "the record of a prepared transaction has no read locks: after a crash others change what it has read, before it ends (G2-item)",
			Source:  "after Mohan, Lindsay and Obermarck 1986",
			FoundBy: []string{"isolation"},
			Plant:   func(r *Rules) { r.RecoverReadLocks = false },
		},
		{
			ID:      "transaction.snapshotIsSerializable",
			Summary: "transactions read from a snapshot, and only changes of the same list conflict: two read what the other one changes (G2-item)",
			Source:  "Berenson et al. 1995: write skew",
			FoundBy: []string{"isolation"},
			Needs:   []mistake.Setting{{Parameter: "coordinators", Value: "1"}},
			Plant:   func(r *Rules) { r.Isolate("snapshot-isolation") },
		},
		{
			ID:      "transaction.lastCommitterWins",
			Summary: "with snapshot isolation, a transaction changes a list that has changed since its snapshot (lost update)",
			Source:  "Berenson et al. 1995: first-committer-wins",
			FoundBy: []string{"isolation"},
			Needs:   []mistake.Setting{{Parameter: "isolation", Value: "snapshot-isolation"}},
			Plant:   func(r *Rules) { r.FirstCommitterWins = false },
		},
	}
}
