package raft

// Points at which a crash or a pause is interesting: between two effects that must
// be safe even if only the first one happens.
const (
	recordsWritten   = "records written, before their sync"
	recordsSynced    = "records synced, before the answer"
	leaderBegins     = "became leader"
	entriesCommitted = "entries committed, before they are applied"
	snapshotSaved    = "snapshot saved, before the log is cut"
	snapshotArrived  = "snapshot arrived, before it is installed"
)

// Points returns the names that servers pass to [sim.Env.Point].
func Points() []string {
	return []string{recordsWritten, recordsSynced, leaderBegins, entriesCommitted, snapshotSaved, snapshotArrived}
}

// Alternatives that are correct but rare.
const (
	oneEntry       = "one entry a message"
	noBatchDelay   = "no batch delay"
	earlySnapshot  = "snapshot early"
	snapshotAtOnce = "snapshot in place of probing"
)

// Alternatives returns the names that servers pass to [sim.Env.Buggify].
func Alternatives() []string {
	return []string{oneEntry, noBatchDelay, earlySnapshot, snapshotAtOnce}
}
