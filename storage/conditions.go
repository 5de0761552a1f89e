package storage

import (
	"time"

	"seedbed.example/sim/choice"
)

// Conditions say how fast a disk is and which faults it has. The zero value is
// a disk that takes no time and has no faults.
type Conditions struct {
	ReadLatency  Latency // of each read
	WriteLatency Latency // of each write, truncation, creation, rename and removal
	SyncLatency  Latency // of each sync of a file or of the directory

	SyncFailure choice.Rate // share of syncs that fail
	SyncIgnored choice.Rate // share of syncs that report success but make nothing durable
	BitRot      choice.Rate // share of sectors read in which a bit is flipped permanently
	Unreadable  choice.Rate // share of sectors read that become unreadable until they are written again
	Misdirect   choice.Rate // share of synced writes of which a sector overwrites another one
	Full        bool        // creations fail, and writes that need a block; on the Disk of a node, those that extend a file

	// LastWriteRot is like BitRot for the reads that include the write which was synced last in its file. Recovery easily
	// takes damage there for a torn write.
	LastWriteRot choice.Rate

	// These operations fail with [ErrIO], and have no effect.
	ReadFailure     choice.Rate // share of reads
	WriteFailure    choice.Rate // share of writes
	MetadataFailure choice.Rate // share of creations, truncations, renames and removals

	// Capacity is the size of the disk in bytes, and Inodes the number of files and directories that it can have; 0 is
	// no limit. Files take whole blocks of 4,096 bytes, but none for holes. A directory takes one block, also the root.
	// A write that finds too few blocks writes the bytes that fit.
	Capacity int64
	Inodes   int64

	Lose    choice.Rate // share of unsynced writes that a crash loses
	Tear    choice.Rate // share of unsynced writes that a crash tears
	Reorder bool        // whether writes after a lost or torn one may be kept

	// StrictNames says that a machine loses a new file in a crash, though it has synced the file,
	// if it has not synced the directory. POSIX permits that. But with ext4, XFS and Btrfs a sync of a
	// file includes its name, and many programs rely on it. It has no effect on a [Disk], which
	// is always strict.
	StrictNames bool
	// UnorderedNames says that a sync of a file or directory makes no name durable but its own, and that a crash may
	// keep a change of one directory but lose an earlier one of another, as on Btrfs. So a rename can be lost though
	// another file was synced after it. StrictNames allows all of that too.
	UnorderedNames bool
	// UnorderedData says that a crash may leave any sectors of a block that was never written before, as on ext4 with
	// data=writeback. The files of a [Disk] can always be torn so; with this, their size can grow without the data too.
	UnorderedData bool
}

// A Latency is how long an operation takes: Min plus a random time of up to
// Extra.
type Latency struct {
	Min   time.Duration
	Extra time.Duration
}
