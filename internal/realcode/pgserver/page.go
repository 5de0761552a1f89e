package pgserver

import (
	"sync/atomic"
	"unsafe"
)

// A page is the beginning of the memory that the test shares with the server. Slots follow it. shim/page.h has the same
// structures. Times are in microseconds.
type page struct {
	wall, monotonic atomic.Int64
	computed        int64  // the time on the monotonic clock until which the backends have been working
	started         int64  // when the server has started, on the wall clock
	flushed         uint64 // where the log was when the last transaction ended
	definitions     uint64 // how many statements have changed the schema, or tried to

	offered        atomic.Int32 // the slot for the next connection, from 1
	used           atomic.Int32 // how many slots have ever had a backend
	ignoredTimeout atomic.Int32
	version        int32 // the major one of PostgreSQL
	needsOwn       int32 // the run has done something by which it could tell that it shares a server
	crashed        int32 // the transactions that end now would have been cut off

	refused [96]byte // the first thing that would have acted on the real computer: see [Server.TakeRefusal]

	noted  int64 // how many of the causes are in use
	causes [32]notedCause
}

// A notedCause is a [Cause] as a backend has written it.
type notedCause struct {
	kind      uint32 // an index of remedies
	what      [92]byte
	statement [200]byte // its beginning
}

// A slot belongs to one backend. Whoever has the turn may use it.
type slot struct {
	signals  atomic.Uint64 // that wait for its turn, one bit each
	random   uint64
	answer   uint64 // to the last command of shim/commands.c
	wakeAt   int64  // on the monotonic clock; 0 if it waits without a limit
	alarmAt  int64  // what the wall clock shows while it handles SIGALRM
	credit   int64  // how many bytes it may send; negative if its connection is broken
	timeouts [Timeouts]int64

	turn         uint32 // 1 while the backend runs
	state        State
	pid, realPID int32

	renew     uint32 // a new session begins
	spoiled   uint32 // an earlier one has left something that the new one could see
	inSession uint32 // it serves a client of the simulation
	watched   uint32 // it executes SQL of the user
	advisory  uint32 // which has used advisory locks
	standby   uint32 // its session is one of a hot standby

	slotHolds

	commits, prepares uint32 // of transactions that have written
	wrote             uint32
	flushes           uint32 // it has done something else that may take the log to the disk

	keepaliveIdle, keepaliveInterval, keepaliveCount, userTimeout, walWriterDelay int32 // its settings

	wait        [32]byte  // the name of its wait event
	query       [200]byte // the beginning of its statement
	unsimulated [64]byte  // the last thing that it has used of the real computer
}

// slotHolds is the part of a slot with which the test holds a backend at a statement or a commit.
type slotHolds struct {
	holding        uint32 // it stays in a state for which [State.Held] is true
	holds          uint32 // how often it has come into one
	holdStatements uint32 // how many
	holdRow        uint32 // which, from 1
	abandons       uint32 // it may be interrupted when it leaves the state Commits
	asynchronous   uint32 // in that state: the commit does not wait for the disk
}

// Timeouts is the number of kinds of timeout that a backend has.
const Timeouts = 12

// A State says why a backend has ended its turn.
type State uint32

// The states.
const (
	Waits           State = 1 + iota // for its client, a lock or a time
	BeginsStatement                  // and has taken its snapshot: see [Backend.HoldStatements]
	WritesRow                        // or locks it: see [Backend.HoldRow]
	Computes                         // until the clock of the world has caught up: see [Server.Ahead]
	Sends                            // and has no room: see [Backend.AllowOutput]
	Commits                          // a transaction that has written is about to commit, or to be prepared
	Ended
)

// Held reports whether a backend stays in this state until [Backend.Proceed] is called, or it is interrupted.
func (s State) Held() bool {
	return s == BeginsStatement || s == WritesRow || s == Computes || s == Commits
}

func pageSize(slots int) int { return int(unsafe.Sizeof(page{})) + slots*int(unsafe.Sizeof(slot{})) }

func pageIn(memory []byte, slots int) (*page, []slot) {
	return (*page)(unsafe.Pointer(&memory[0])), unsafe.Slice((*slot)(unsafe.Pointer(&memory[pageSize(0)])), slots)
}
