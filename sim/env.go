package sim

import (
	"time"

	"seedbed.example/sim/choice"
	"seedbed.example/storage"
)

// A Message is what nodes send each other: a value of any type. Neither the
// sender nor the receiver may change it after it was sent; the runs of a scenario and [Options.Guard]
// detect that. Faults and traces identify messages by the name of their type; see [Kinded] for envelopes.
type Message = any

// A Node is a server written as a state machine, which handles one event at a
// time. Each start of the server uses a new Node, so a crash loses everything
// that is in memory.
type Node interface {
	// Start is called once, before anything else.
	Start(env Env)
	// Receive is called for each message that arrives. Replies are sent to from,
	// at once or later.
	Receive(from NodeID, m Message)
}

// An Env gives a [Node] access to its clock, its disk, the network and the
// other parts of the simulation.
type Env interface {
	// ID returns the node's address.
	ID() NodeID
	// Send sends m to a node. The network may delay, duplicate or lose it.
	Send(to NodeID, m Message)

	// NewTimer returns a stopped timer that calls f when it fires. Timers can be
	// reused: resetting one does not allocate.
	NewTimer(f func()) Timer
	// After calls f once, after d on the node's monotonic clock.
	After(d time.Duration, f func())
	// Now returns the time on the node's wall clock, which may be wrong and may
	// jump.
	Now() time.Time
	// Elapsed returns the time on the node's monotonic clock since an arbitrary
	// point. That clock never goes back, but may run fast or slow.
	Elapsed() time.Duration

	// Disk returns the node's disk. Synced data survives crashes; other writes
	// may be lost.
	Disk() storage.Disk
	// Rand returns the node's random numbers for one purpose, such as "election
	// timeout". Drawing for one purpose does not change the numbers of another.
	// They stay random when a run is shrunk. To offer a fault, use Buggify.
	Rand(purpose string) *choice.Stream

	// Log adds a message to the trace. It costs almost nothing unless the run is
	// recorded.
	Log(format string, args ...any)
	// Role records that the node takes a role, such as "leader of term 5", which
	// it keeps until it takes another one or goes down. An empty role records
	// that it gives up the current one. Explanations of a run show who had which
	// role, which they could not reliably guess from the log. No check uses roles.
	Role(format string, args ...any)
	// Halt ends the node's process, as log.Fatal would: it does not return. What
	// the node has not synced is lost, as in a crash. A supervisor
	// starts the node again after [Options.RestartAfter].
	Halt(reason error)

	// Always asserts that a property holds now. If ok is false, that is a
	// violation, and the run stops.
	Always(property string, ok bool)
	// Sometimes records whether a state that some run should reach holds now.
	// A search over many runs reports the states that were never reached.
	Sometimes(situation string, ok bool)
	// Point marks a code location where a fault would be interesting, such
	// as "records written, before their sync". Faults can crash or pause the node
	// there.
	Point(name string)
	// Buggify reports whether to take a correct but unusual alternative, such as
	// "one entry per message". It returns false unless the run's faults enable
	// the alternative. The idea is FoundationDB's.
	Buggify(alternative string) bool
}

// A Timer calls a function when it fires. If its node crashes, it never fires.
type Timer interface {
	// Reset makes the timer fire once, after d on the node's monotonic clock. It
	// replaces any earlier setting.
	Reset(d time.Duration)
	// Stop prevents the timer from firing.
	Stop()
}
