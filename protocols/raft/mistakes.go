package raft

import (
	"time"

	"seedbed.example/protocols/mistake"
)

// Mistakes returns the documented mistakes that can be planted.
func Mistakes() mistake.List[Rules] {
	return mistake.List[Rules]{
		{
			ID:      "raft.commitOldTerm",
			Summary: "a leader commits entries of earlier terms by counting replicas: a later leader can overwrite them",
			Source:  "Raft §5.4.2 and figure 8; logcabin#44",
			FoundBy: []string{"invariants"},
			Needs:   []mistake.Setting{{Parameter: "tuning", Value: "small"}, {Parameter: "nodes", Value: "3"}},
			Plant:   func(r *Rules) { r.MayCommit = func(uint64, uint64) bool { return true } },
		},
		{
			ID:      "raft.voteNotPersisted",
			Summary: "a server sends its vote before term and vote are durable: after a restart it votes again in the same term",
			Source:  "Raft figure 2",
			FoundBy: []string{"invariants"},
			Needs:   []mistake.Setting{{Parameter: "faults", Value: "crash"}, {Parameter: "nodes", Value: "3"}, {Parameter: "operations", Value: "20"}},
			Plant:   func(r *Rules) { r.PersistVote = false },
		},
		{
			ID:      "raft.ackBeforeFsync",
			Summary: "a follower acknowledges entries before they are durable: a crash loses committed entries",
			Source:  "Raft figure 2",
			FoundBy: []string{"invariants", "linearizability"},
			Plant:   func(r *Rules) { r.PersistEntries = false },
		},
		{
			ID:      "raft.voteResetSameTerm",
			Summary: "a server treats a RequestVote of its current term as the start of a new term: it forgets its vote, and votes twice",
			Source:  "Raft §5.2",
			FoundBy: []string{"invariants"},
			Plant:   func(r *Rules) { r.NewTerm = func(term, currentTerm uint64) bool { return term >= currentTerm } },
		},
		{
			ID:      "raft.truncateAlways",
			Summary: "a follower truncates its log at every AppendEntries: a delayed one deletes entries that were acknowledged",
			Source:  "Raft figure 2, AppendEntries 3",
			FoundBy: []string{"invariants", "linearizability", "liveness"},
			Plant:   func(r *Rules) { r.TruncateOnlyConflicts = false },
		},
		{
			ID:      "raft.noUpToDateCheck",
			Summary: "servers vote without comparing logs: a leader that lacks committed entries overwrites them",
			Source:  "Raft §5.4.1; hashicorp/raft 441bd09",
			FoundBy: []string{"invariants", "linearizability"},
			Plant:   func(r *Rules) { r.UpToDate = func(Position, Position) bool { return true } },
		},
		{
			ID:      "raft.staleLeaderRead",
			Summary: "a leader answers reads without asking a quorum: a deposed leader returns stale values",
			Source:  "Raft §8; etcd#741",
			FoundBy: []string{"linearizability"},
			Plant:   func(r *Rules) { r.ConfirmLeadership = false },
		},
		{
			ID:      "raft.leaseClock",
			Summary: "a lease is measured by the wall clock, starts when the answer arrives, and has no margin: it outlasts the followers' promise not to vote",
			Source:  "Raft dissertation 6.4.1",
			FoundBy: []string{"linearizability"},
			Needs:   []mistake.Setting{{Parameter: "reads", Value: "lease"}},
			Plant: func(r *Rules) {
				r.LeaseHolds = func(now, _, received Reading, timeout time.Duration) bool {
					return now.Wall.Sub(received.Wall) < timeout
				}
			},
		},
		{
			ID:      "raft.readIndexNoTermCommit",
			Summary: "a new leader answers reads before it has committed an entry of its term: it does not know yet what its predecessor committed",
			Source:  "Raft §8; etcd#7331",
			FoundBy: []string{"linearizability"},
			Plant:   func(r *Rules) { r.CommitBeforeReads = false },
		},
		{
			ID:      "raft.sessionNotInSnapshot",
			Summary: "snapshots do not include the last command of each client session: a command retried after a snapshot was installed takes effect twice",
			Source:  "Raft dissertation 6.3",
			FoundBy: []string{"linearizability"},
			Needs:   []mistake.Setting{{Parameter: "snapshot", Value: "5"}},
			Plant:   func(r *Rules) { r.SnapshotSessions = false },
		},
		{
			ID:      "raft.quorumOffByOne",
			Summary: "half of an even number of voters counts as a majority: two halves can decide differently",
			Source:  "hashicorp/raft 163a55f",
			FoundBy: []string{"invariants", "linearizability"},
			Needs:   []mistake.Setting{{Parameter: "nodes", Value: "4"}},
			Plant:   func(r *Rules) { r.Majority = func(n int) int { return (n + 1) / 2 } },
		},
		{
			ID:      "raft.halfDeafLeader",
			Summary: "a leader that receives no answers does not step down: if it can still send, its heartbeats prevent an election",
			Source:  "Howard, Raft does not guarantee liveness in the face of network faults (decentralizedthoughts, 2020-12-12)",
			FoundBy: []string{"liveness"},
			Plant:   func(r *Rules) { r.StepDownWithoutQuorum = false },
		},
	}
}
