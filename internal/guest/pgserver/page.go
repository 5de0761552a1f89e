package pgserver

import (
	"sync/atomic"
	"unsafe"
)

// A page is the beginning of the memory that the test shares with the server. Slots follow it. shim.c has the same
// structures. Times are in microseconds.
type page struct {
	wall, monotonic atomic.Int64
	offered         atomic.Int32 // the slot for the next connection, from 1
	used            atomic.Int32 // how many slots have ever had a backend
	ignoredTimeout  atomic.Int32
	_               int32
}

// A slot belongs to one backend. Whoever has the turn may use it.
type slot struct {
	signals  atomic.Uint64 // that wait for its turn, one bit each
	random   uint64
	wakeAt   int64 // on the monotonic clock; 0 if it waits without a limit
	alarmAt  int64 // what the wall clock shows while it handles SIGALRM
	timeouts [Timeouts]int64

	turn           uint32 // 1 while the backend runs
	state          State
	pid, realPID   int32
	renew          uint32 // a new session begins
	holding        uint32 // it stays in the state BeginsStatement or Commits
	holdCommits    uint32
	holdStatements uint32 // how many
	commits        uint32 // of transactions that have written
	wrote          uint32

	wait  [32]byte  // the name of its wait event
	query [200]byte // the beginning of its statement
}

// Timeouts is the number of kinds of timeout that a backend has.
const Timeouts = 12

// A State says why a backend has ended its turn.
type State uint32

// The states.
const (
	Waits           State = 1 + iota // for its client, a lock or a time
	BeginsStatement                  // and has taken its snapshot: see [Backend.HoldStatements]
	Commits                          // a transaction that has written is about to commit
	Ended
)

func pageSize(slots int) int { return int(unsafe.Sizeof(page{})) + slots*int(unsafe.Sizeof(slot{})) }

func pageIn(memory []byte, slots int) (*page, []slot) {
	return (*page)(unsafe.Pointer(&memory[0])), unsafe.Slice((*slot)(unsafe.Pointer(&memory[pageSize(0)])), slots)
}
