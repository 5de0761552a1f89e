package friend

import (
	"time"

	"seedbed.example/internal/simnet"
)

// A Pass is an operation of a server that is about to begin, and at which a fault can be aimed. Its memory is
// used again for the next one, so a watcher must not keep it.
type Pass struct {
	Node int
	Now  time.Duration

	// Operation is one of these:
	//
	//   - "create", "write", "truncate", "sync", "rename", "remove" or "read", on its disk
	//   - "point", a call of sim.Env.Point
	//   - "message", which it sends, and "incoming", a message that a client sends to it
	//   - on a machine, "send" or "receive" on a TCP connection, "request", which a client sends to it on one, and
	//     "datagram", which it sends
	Operation string

	// Name is the type of a message or the name of a point. Other operations have none.
	Name string

	// Kind is Name with the kind inside an envelope, as in "Packet(Vote)". CauseKind is the same for Cause.
	Kind, CauseKind string

	// Peer is the receiver of a "message", or the client that has sent an "incoming" one.
	Peer int

	// OtherEnd is the node at the other end of the connection of a "send", "receive" or "request".
	OtherEnd int

	// Step is the same for all operations of one handler. Cause is what that handles, such as a type of message.
	Step  uint64
	Cause string

	// Periodic says that the handler is that of a timer which keeps setting itself, as one for heartbeats or gossip does.
	Periodic bool

	// Fate can be set for a "message" or an "incoming" one.
	Fate simnet.Fate

	// Tearable says that a "write" of a node spans several sectors, so that a crash can leave a part of it.
	Tearable bool

	// CrossesBlock says that it also spans several blocks, so that a disk which fills up takes only a part of it.
	CrossesBlock bool

	// Answers says that a "send" goes to a client.
	Answers bool

	// Where returns the place of the operation. In is the type of a message, the name of a point, or the innermost
	// functions of the caller, and stays the same when lines of the code move. Exact differs for any two call stacks,
	// and between writes to one sector and to several. Where can be called only until the operation begins.
	Where func() (in, exact string)

	// Done has the functions that are called when the operation has ended, unless the server goes down first.
	Done []func(now time.Duration)
}

// A Flight is a message on its way.
type Flight struct {
	Event     uint64        // of its arrival
	Undelayed time.Duration // when it would arrive without [simnet.Fate.Late]; 0 if its arrival can't be moved
}

// StrikeDomain is that of the choices whether a fault that reacts strikes on an occasion.
const StrikeDomain = "react"

// An Observation is a [Pass] at which no fault can be aimed. It lacks what describes the handler, and Where is of no use for
// an operation on a connection.
type Observation struct {
	Pass
	Uptime time.Duration // since the latest start of the node
	Bytes  int           // that a "send" offers
}
