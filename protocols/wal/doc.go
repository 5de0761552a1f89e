// Package wal stores a node's records on its disk: in a write-ahead log, or as
// single records that replace each other, such as a snapshot.
//
// The caller defines what records contain:
//
//	log, records, err := wal.Open(env.Disk(), "wal") // at each start
//	log.Append(record)                               // to a buffer
//	err = log.Sync()                                 // durable: the node can answer now
//
// After a disk error, a node should stop with env.Halt: if a sync has failed, it is
// unknown what was written (Rebello et al., ATC 2020).
//
// # Faults
//
// The package handles these faults:
//
//   - Torn write: only some sectors of a write are on disk after a crash. [Open]
//     truncates the log at the first incomplete record. That record was never
//     synced, so nobody relies on it.
//   - Restart of the process only: data may be written or renamed but not synced.
//     What Open and [Load] return is durable.
//   - Restart after a failed sync: the page cache has records that the disk lacks.
//     Open writes the log again before it syncs.
//   - Crash during [Log.Replace]: either the old or the new log is on disk.
//   - Corruption: checksums detect changed bits, and distinguish them from torn
//     writes. Open returns [ErrCorrupt].
//   - Misdirected write: the checksum includes the offset of a record, so a sector
//     at a wrong offset is corrupt.
//
// It cannot repair data, because there is only one copy. It does not detect a synced
// sector that is lost and reads as zeros or as the end of the file, because that
// looks like a torn write, or a sector that contains an earlier write to the same
// place. The log must fit into memory.
package wal
