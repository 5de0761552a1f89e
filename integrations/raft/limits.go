package raft

import (
	"cmp"
	"time"

	"github.com/hashicorp/raft"
)

// Limits are the settings of the library that a test draws, up to what it allows.
type Limits struct {
	TrailingLogs      uint64
	SnapshotThreshold uint64
	SnapshotInterval  time.Duration
	CommitTimeout     time.Duration
	MaxAppendEntries  int
	MaxRPCsInFlight   int
	MaxPool           int
	TransportTimeout  time.Duration
	NoPreVote         bool
	BatchApply        bool
	LongLease         bool // as long as the heartbeat timeout, and not half of it
	Snapshots         int  // that are kept
}

// usual are the settings of the tests that draw none.
var usual = Limits{
	TrailingLogs: 10, SnapshotThreshold: 20, SnapshotInterval: time.Second, MaxPool: 3, TransportTimeout: time.Second,
	Snapshots: 2,
}

// apply changes a configuration. Where zero is not allowed, it leaves the library's default.
func (l *Limits) apply(c *raft.Config) {
	c.TrailingLogs, c.SnapshotThreshold, c.SnapshotInterval = l.TrailingLogs, l.SnapshotThreshold, l.SnapshotInterval
	c.CommitTimeout = cmp.Or(l.CommitTimeout, c.CommitTimeout)
	c.MaxAppendEntries = cmp.Or(l.MaxAppendEntries, c.MaxAppendEntries)
	c.PreVoteDisabled, c.BatchApplyCh = l.NoPreVote, l.BatchApply
	if l.LongLease {
		c.LeaderLeaseTimeout = c.HeartbeatTimeout
	}
}
