// Package vfs is what the engine and the simulated kernel need of package storage beyond its public API.
package vfs

import "time"

// BlockSize is the size in bytes of a block of the file system, and of a page of the page cache.
const BlockSize = 4096

// Space is an amount of what a disk can run out of.
type Space struct{ Blocks, Inodes int64 }

// An Operation is something that a disk has done, or that a fault or a crash has done to it.
type Operation struct {
	Op    string // as storage.Simulated.Observe names it
	File  string // a path; that of a directory ends with a slash, and the root is [Root]
	Bytes int    // that it has read, written, lost or torn; for "truncate" and "left", the size of the file
	Err   error

	Offset int    // of a read or a write, also a lost or torn one
	Data   []byte // of the same

	To        string // the new name of a rename, also an undone one
	Exchanged bool   // the file that had this name has got the old one
	Undone    string // what a crash has taken back: for "undo" it is "create", "remove" or "rename", for "lose" "truncate" or ""

	Destroyed int // bytes of data that a call has cut off, removed, replaced or overwritten with others

	// These say what a crash has left of a torn write.
	Left  []Span // the parts of its data that are in the file
	Zeros int    // how many of its other bytes are in the file as zeros; of a truncation, how many it has zeroed
}

// A Span is a range of bytes of a write, counted from its beginning. To is the first byte after it.
type Span struct{ From, To int }

// MaxData is how many bytes of its data an [Operation] has at most.
const MaxData = 32 << 10

// Root is the name of the root directory.
const Root = "directory"

// Subject returns the file, or the change of names, as the trace has it.
func (o *Operation) Subject() string {
	text := o.File
	if o.To != "" {
		text += " to " + o.To
	}
	if o.Exchanged {
		text += " and back"
	}
	if o.Op == "undo" {
		text = o.Undone + " " + text
	}
	return text
}

// A Wait is a time in which a goroutine waits for its disk. It is given by the IDs of events of the trace.
type Wait struct {
	Node           int
	After, Cause   uint64 // the last event before it, and the one that the node was handling
	Until, Resumed uint64 // the same for its end; 0 if it has none
}

// A Disk is what friend.Of returns for a *storage.Simulated.
type Disk interface {
	// SetClock gives the disk the virtual time. Without it, nothing gets old enough to be written back or evicted.
	SetClock(now func() time.Duration)
	// ObserveOperations is storage.Simulated.Observe with all facts. Data is valid only during the call.
	ObserveOperations(f func(Operation))
	// Run is called each time before a program runs, which may store into mapped files.
	Run()
	// Overdrawn reports whether a store into a mapped file has needed a block when none was free, since the last call.
	Overdrawn() bool
	// LostSector reports whether a sector has become unreadable at some time.
	LostSector() bool
	// Failures returns how many syncs of the data of any file have failed.
	Failures() int
	// Kill notes that the process has ended, but not the machine.
	Kill()
	// OnFailure calls f for each operation that fails because of ReadFailure ("read"), WriteFailure ("write") or
	// MetadataFailure ("metadata") of the conditions.
	OnFailure(f func(class string))
	// Settled reports whether the disk is known to have no unsynced names from an earlier process.
	Settled() bool
	// Idle reports whether nothing was ever changed on the disk, or read from it.
	Idle() bool
	// Damaged reports whether a crash or a full disk has ever left only a part of a write.
	Damaged() bool
	// Snapshot returns a function that puts the disk back to the files that it has now, as if they had been synced. It may
	// be called once, while the machine is off.
	Snapshot() (restore func())
	// Used returns what the files and directories take.
	Used() Space
	// Space returns the size of the disk and what is free, as statfs reports them.
	Space() (size, free Space)
	// Order returns the seed of the hash by which directories are listed, or 0 if they are sorted by name.
	Order() uint64
}

// An Inode is what friend.Of returns for a *storage.Inode.
type Inode interface {
	// Open keeps the space of a file in use until Close, even if the file has no name.
	Open()
	Close()
	// Write writes p at an offset, or at the end of the file if that is negative. It returns how many bytes it has
	// written, also with an error, and where they end.
	Write(p []byte, offset int64) (n int, end int64, err error)
	// SyncAll is like SyncRange, but includes all metadata of the file, as Sync does.
	SyncAll(from, to int64) error
	// Allocate reserves blocks for the bytes [from, to), and extends the file if grow is set. If the disk fills up, the
	// blocks that it has found stay reserved.
	Allocate(from, to int64, grow bool) error
	// Punch makes the bytes [from, to) zero, and frees the whole blocks among them unless keep is set.
	Punch(from, to int64, keep bool) error
	// Flush begins to write the pages with some of the bytes [from, to), but does not make them durable.
	Flush(from, to int64)
	// AwaitFlush is like Flush, but writing the pages may fail, which counts among the Failures.
	AwaitFlush(from, to int64)
	// WriteOut is what a sync does that has an earlier error to report: it is like Flush, but may fail like a sync.
	WriteOut(from, to int64)
	// Evict drops the clean pages among the bytes [from, to) from the page cache, or some if it is only advised.
	Evict(from, to int64, advised bool)
	// Failures returns how many syncs of the file's data have failed.
	Failures() int
	// Pin keeps a file in the page cache until it is written, so that no fault affects reading it.
	Pin()
	// Touch notes that attributes have changed, so that the next fsync commits the journal.
	Touch()
	// Extended returns the extended attributes, as the kernel encodes them.
	Extended() *string
}
