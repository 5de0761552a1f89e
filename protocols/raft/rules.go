package raft

import (
	"time"

	"seedbed.example/protocols/replog"
	"seedbed.example/protocols/tally"
)

// Rules are the decisions on which Raft's safety and liveness depend. The rest
// of the package is mechanism. A planted mistake replaces one of them.
type Rules struct {
	// Majority returns how many of n voters are a majority. Any two majorities
	// have a voter in common (§5.2).
	Majority func(n int) int

	// UpToDate reports whether a candidate's log is at least as up-to-date as
	// the voter's: its last entry has a later term, or the same term and no
	// lower index. The candidate then has every committed entry (§5.4.1).
	UpToDate func(candidate, voter Position) bool

	// NewTerm reports whether a server in currentTerm that receives a
	// RequestVote becomes a follower that has not voted. That is so only if the
	// request's term is later: a server votes once in a term (§5.1, §5.2).
	NewTerm func(term, currentTerm uint64) bool

	// PersistVote makes term and vote durable before a server answers a
	// RequestVote. Otherwise it could restart and vote again in the same term
	// (figure 2).
	PersistVote bool

	// PersistEntries makes entries durable before a follower acknowledges them,
	// because the leader counts them as replicated (figure 2).
	PersistEntries bool

	// TruncateOnlyConflicts makes a follower delete entries only if one of them
	// conflicts with the leader's: same index, other term. Otherwise a delayed
	// AppendEntries would delete entries that were acknowledged since (figure 2,
	// AppendEntries 3).
	TruncateOnlyConflicts bool

	// MayCommit reports whether a leader in currentTerm may commit an entry
	// because a majority stores it: only if the entry is of currentTerm. Earlier
	// ones can still be overwritten, as figure 8 shows (§5.4.2).
	MayCommit func(entryTerm, currentTerm uint64) bool

	// ConfirmLeadership makes a leader check that it has not been deposed before
	// it answers a read (§8). Without it, only a leader that has not yet committed an entry of its term holds reads back.
	ConfirmLeadership bool

	// CommitBeforeReads makes a new leader commit an entry of its own term
	// before it answers reads. Until then it does not know which entries are
	// committed (§8, dissertation 6.4).
	CommitBeforeReads bool

	// LeaseHolds reports whether no other leader can have been elected, by the
	// leader's clocks. A quorum has answered heartbeats that were sent at sent;
	// the last answer was received at received. These followers do not vote for
	// timeout after they received the heartbeat, each by its own clock, so the
	// lease starts at sent and leaves a margin for [MaxClockDrift]. It does not
	// use the wall clock, which may jump (dissertation 6.4.1).
	LeaseHolds func(now, sent, received Reading, timeout time.Duration) bool

	// SnapshotSessions makes snapshots include the last command of each client
	// session. Otherwise a command that is retried after a snapshot was
	// installed would be executed twice (dissertation 6.3).
	SnapshotSessions bool

	// StepDownWithoutQuorum makes a leader step down if no quorum answers it for
	// an election timeout. Otherwise a leader that can send but not receive
	// would prevent the election of another (dissertation 6.2).
	StepDownWithoutQuorum bool
}

// A Position is the index and term of a log's last entry.
type Position = replog.Position

// A Reading is the time that a server's two clocks show at one moment.
type Reading struct {
	Wall      time.Time
	Monotonic time.Duration
}

// MaxClockDrift is how much faster or slower than real time a monotonic clock
// may run for leases to be safe, in parts per million: 10 %. A lease is shorter
// than the election timeout by twice that, once for each of the two clocks.
const MaxClockDrift = 100_000

// Correct returns the rules of the paper.
func Correct() *Rules {
	return &Rules{
		Majority:              tally.Majority,
		UpToDate:              func(candidate, voter Position) bool { return !voter.Later(candidate) },
		NewTerm:               func(term, currentTerm uint64) bool { return term > currentTerm },
		PersistVote:           true,
		PersistEntries:        true,
		TruncateOnlyConflicts: true,
		MayCommit:             func(entryTerm, currentTerm uint64) bool { return entryTerm == currentTerm },
		ConfirmLeadership:     true,
		CommitBeforeReads:     true,
		LeaseHolds: func(now, sent, _ Reading, timeout time.Duration) bool {
			return now.Monotonic-sent.Monotonic < timeout-2*(timeout/(1_000_000/MaxClockDrift))
		},
		SnapshotSessions:      true,
		StepDownWithoutQuorum: true,
	}
}
