package friend

// A Message selects one of the messages that are sent from now on. Of a machine, only TCP segments with data count.
type Message struct {
	Node    int
	Sends   bool // Node is the sender, and not the receiver
	Clients bool // the other one is a client
	Times   int  // counted from 1
}

// Unheard reports whether env is a sim.Env or a *sim.Process that discards its log. The arguments of Log are allocated
// before it can discard them, so protocols leave out frequent calls then.
var Unheard func(env any) bool
