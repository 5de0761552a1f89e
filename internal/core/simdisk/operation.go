package simdisk

import "seedbed.example/internal/core/opkind"

// BlockSize is the size in bytes of a block of the file system, and of a page of the page cache.
const BlockSize = 4096

// Space is an amount of what a disk can run out of.
type Space struct{ Blocks, Inodes int64 }

// An Operation is something that a disk has done, or that a fault or a crash has done to it.
type Operation struct {
	Op    opkind.ID
	File  string // a path; that of a directory ends with a slash, and the root is [Root]
	Bytes int    // that it has read, written, lost or torn; for "truncate" and "left", the size of the file
	Err   error

	Offset int    // of a read or a write, also a lost or torn one
	Data   []byte // of the same

	To        string    // the new name of a rename, also an undone one
	Exchanged bool      // the file that had this name has got the old one
	Undone    opkind.ID // what a crash has taken back: for "undo" it is "create", "remove" or "rename", for "lose" "truncate" or ""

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
	if o.Op == opkind.Undo {
		text = string(o.Undone) + " " + text
	}
	return text
}

// A Wait is a time in which a goroutine waits for its disk. It is given by the IDs of events of the trace.
type Wait struct {
	Node           int
	After, Cause   uint64 // the last event before it, and the one that the node was handling
	Until, Resumed uint64 // the same for its end; 0 if it has none
}
