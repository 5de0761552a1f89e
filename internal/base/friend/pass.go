package friend

import "time"

// A Pass is an operation of a server that is about to begin, and at which a fault can be aimed.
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

	// Answers says that a "send" goes to a client.
	Answers bool

	// Where returns the place of the operation. In is the type of a message, the name of a point, or the innermost
	// functions of the caller, and stays the same when lines of the code move. Exact differs for any two call stacks,
	// and between writes to one sector and to several. Where can be called only until the operation begins.
	Where func() (in, exact string)

	// Done has the functions that are called when the operation has ended, unless the server goes down first.
	Done []func(now time.Duration)
}
