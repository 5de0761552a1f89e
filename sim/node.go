package sim

import (
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/record"
	"seedbed.example/sim/choice"
	"seedbed.example/storage"
)

// A NodeID is the address of a server or client. It consists of a number, counted
// from 1 in the order of creation, and a port. Port 0 is the node itself.
// [Process.Call] sends each request from a new port, so that the reply reaches
// the call it belongs to. The methods Node and Port return the two parts,
// and WithPort replaces the port.
type NodeID = engine.NodeID

// A Message is what nodes send each other: a value of any type. Neither the
// sender nor the receiver may change it after it was sent; the runs of a scenario and [Options.Guard]
// detect that. Faults and traces identify messages by the name of their type; see [Kinded] for envelopes.
type Message = any

// Kinded is implemented by messages whose type does not say what they are. Faults, traces and choices then use what
// MessageKind returns.
//
// Most envelopes don't need it: one with a field such as Type or Kind, with a oneof of protocol buffers, or with JSON that
// has such a field. Faults select their messages by the name of the type, by the inner kind, or by both, as in
// "Packet(Vote)".
type Kinded interface{ MessageKind() string }

// Sized is implemented by messages that have a size, in bytes, which matters on
// links with limited bandwidth. Other messages have 128.
type Sized interface{ Size() int }

// A Corruptible message can arrive damaged. Its protocol has no checksum, or a
// weak one. The receiver drops every other damaged message, as TCP and UDP do.
type Corruptible interface {
	// Corrupt returns the message as it reads after damage, with the same type,
	// or nil if the receiver detects the damage. It must not change the message
	// itself. Way, which is above 0, selects one of the possible kinds of damage:
	// the bit to flip, for example.
	Corrupt(way uint64) Message
}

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
	// Halt ends the node's process, as log.Fatal would: it does not return. A
	// supervisor starts the node again after [Options.RestartAfter]. The page cache
	// stays, so the next process reads data that was never synced, or whose sync has
	// failed. A later crash can lose that data.
	Halt(reason error)

	// Always asserts that a property holds now. If ok is false, that is a
	// violation, and the run stops.
	Always(property string, ok bool)
	// Sometimes records whether a state that some run should reach holds now.
	// A search over many runs reports the states that were never reached, unless
	// they are [World.Optional]. With -v, a test also names the calls that no run has made.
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

// env is the [Env] of a state machine.
type env struct{ *engine.Actor }

// NewTimer implements [Env].
func (e env) NewTimer(f func()) Timer {
	e.Enter()
	return e.Actor.NewTimer(f)
}

// After implements [Env].
func (e env) After(d time.Duration, f func()) { e.Actor.NewTimer(f).Reset(d) }

// Stated is implemented by nodes that have an abstract state, for searches
// guided by coverage. State must not change the node. A server that runs as a
// [Process] publishes its state with [Process.Publish].
type Stated interface{ State() State }

// A State is an abstract state of a node. Two states of a cluster count as
// different if the States of some pair of nodes differ. It should have few
// values, or every state of the cluster counts as new.
//
// Its field Own, a uint64, describes the node by itself: its role, for example. The
// field Compared has three quantities such as the term or the last index of a log.
// Only their order matters: which of two nodes has the larger one.
type State = record.State
