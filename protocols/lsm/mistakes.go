package lsm

import (
	"seedbed.example/protocols/mistake"
	"seedbed.example/protocols/wal"
	"seedbed.example/storage"
)

// Mistakes returns the mistakes that can be planted in the rules.
func Mistakes() mistake.List[Rules] {
	return mistake.List[Rules]{
		{
			ID:      "lsm.ackBeforeSync",
			Summary: "writes are acknowledged before the log is synced: a power failure erases them",
			Source:  "Pillai et al., All file systems are not created equal, OSDI 2014",
			FoundBy: []string{"linearizability", "durability", "always"},
			Plant:   func(r *Rules) { r.SyncLog = func(*wal.Log) error { return nil } },
		},
		{
			ID:      "lsm.syncAgain",
			Summary: "a sync of the log that has failed is repeated: the second one succeeds, but the data is lost",
			Source:  "PostgreSQL, 2018 (fsyncgate); Rebello et al., Can applications recover from fsync failures?, ATC 2020",
			FoundBy: []string{"linearizability", "durability", "always"},
			Plant: func(r *Rules) {
				r.SyncLog = func(log *wal.Log) error {
					if log.Sync() == nil {
						return nil
					}
					return log.Sync()
				}
			},
		},
		{
			ID:      "lsm.logWithoutChecksums",
			Summary: "the log has no checksums: after a power failure, a write that is only partly on disk is read with zeros in place of the rest",
			Source:  "Pillai et al., OSDI 2014",
			FoundBy: []string{"linearizability", "always", "durability"},
			Plant:   func(r *Rules) { r.ReadLog = wal.Salvage },
		},
		{
			ID:      "lsm.readBeforeSync",
			Summary: "readers see writes that are not durable yet: a power failure takes back what they have read",
			Source:  "after integrations/stores/findings/bbolt-failed-sync.md",
			FoundBy: []string{"linearizability"},
			Plant:   func(r *Rules) { r.Visible = func(written, _ uint64) uint64 { return written } },
		},
		{
			ID:      "lsm.tableNotSynced",
			Summary: "a table is not synced before its log is removed: after a power failure it is empty or damaged",
			Source:  "HoraeDB: https://github.com/apache/horaedb/issues/394",
			FoundBy: []string{"always", "liveness"},
			Plant:   func(r *Rules) { r.SyncTable = func(storage.File) error { return nil } },
		},
		{
			ID:      "lsm.manifestNotSynced",
			Summary: "the manifest replaces the old one before it is synced: after a power failure it is empty, and the store doesn't open",
			Source:  "goleveldb, fixed in eb13543: https://github.com/syndtr/goleveldb/issues/335",
			FoundBy: []string{"always"},
			Plant:   func(r *Rules) { r.SyncManifest = func(storage.File) error { return nil } },
		},
		{
			ID:      "lsm.renameWithoutDirectorySync",
			Summary: "the directory is not synced after the manifest is renamed: a power failure brings back the old one, which does not refer to newer tables and logs",
			Source:  "Pillai et al., OSDI 2014",
			FoundBy: []string{"linearizability", "durability"},
			Plant:   func(r *Rules) { r.SyncDirectory = func(storage.Disk) error { return nil } },
		},
		{
			ID:      "lsm.compactionDropsTombstone",
			Summary: "a compaction drops a tombstone although an older table still has the key: the deleted value returns",
			Source:  "after O'Neil et al. 1996, section 2, where a delete node stays until it has met what it deletes",
			FoundBy: []string{"linearizability"},
			Plant:   func(r *Rules) { r.DropTombstone = func(bool) bool { return true } },
		},
		{
			ID:      "lsm.compactionIgnoresSnapshots",
			Summary: "a compaction drops versions that an open snapshot still needs: a scan misses rows",
			Source:  "after LevelDB, whose compactions keep what the oldest snapshot sees",
			FoundBy: []string{"linearizability"},
			Plant:   func(r *Rules) { r.Overwritten = func(_, _ uint64) bool { return true } },
		},
	}
}
