// Package opkind names the operations of servers at which faults can be aimed, and what a disk reports of itself. It is
// copied into the standard library with the simulated Linux, and imports nothing.
package opkind

// An ID is the name of an operation, as plan files, the keys of choices and traces have it.
type ID string

func (id ID) String() string { return string(id) }

// The operations on a disk.
const (
	Create   ID = "create"
	Write    ID = "write"
	Truncate ID = "truncate"
	Sync     ID = "sync"
	Rename   ID = "rename"
	Remove   ID = "remove"
	Read     ID = "read"
)

// The other operations of a server with handlers.
const (
	Point    ID = "point"    // it calls sim.Env.Point
	Message  ID = "message"  // it sends a message
	Incoming ID = "incoming" // a client sends a message to it
)

// The other operations of a server with a kernel.
const (
	Send     ID = "send"     // it writes to a TCP connection
	Receive  ID = "receive"  // it reads from one
	Request  ID = "request"  // a client writes to a connection to it
	Datagram ID = "datagram" // it sends one
	Answer   ID = "answer"   // a Send to a client; only a fault names it so
)

// A disk also reports these, at which no fault can be aimed.
const (
	Open      ID = "open"
	Rot       ID = "rot"       // a bit is flipped
	Misdirect ID = "misdirect" // a sector is written to the wrong place
	Ignore    ID = "ignore"    // a sync has no effect
	Evict     ID = "evict"     // pages whose sync has failed leave the cache
	Undo      ID = "undo"      // a crash takes back a change of a directory
	Lose      ID = "lose"      // a crash loses a write
	Tear      ID = "tear"      // a crash leaves a part of a write
	Left      ID = "left"      // the size of a file after a crash has damaged it
)

// Metadata stands for Create, Truncate, Rename and Remove, which fail at a common rate.
const Metadata ID = "metadata"

// The system calls that change a disk pass these points, at which faults can be aimed as at those of sim.Env.Point.
const (
	BeforeCreate, AfterCreate     = string(Create), string(Create) + done
	BeforeWrite, AfterWrite       = string(Write), string(Write) + done
	BeforeTruncate, AfterTruncate = string(Truncate), string(Truncate) + done
	BeforeSync, AfterSync         = string(Sync), string(Sync) + done
	BeforeRename, AfterRename     = string(Rename), string(Rename) + done
	BeforeRemove, AfterRemove     = string(Remove), string(Remove) + done
)

const done = " done"
