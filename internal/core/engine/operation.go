package engine

import (
	"runtime"
	"strconv"
	"time"

	"seedbed.example/internal/core/callstack"
	"seedbed.example/internal/core/opkind"
	"seedbed.example/internal/core/simnet"
)

// An Operation is something that a server is about to do, and at which a fault can be aimed. Its memory is used again
// for the next one, so an interceptor must not keep it.
type Operation struct {
	Node int
	Now  time.Duration

	Op opkind.ID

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

	// Bytes is how many a "send" offers. Only an event of the kind [SystemCall] has it.
	Bytes int

	// Where returns the place of the operation. In is the type of a message, the name of a point, or the innermost
	// functions of the caller, and stays the same when lines of the code move. Exact differs for any two call stacks,
	// and between writes to one sector and to several. Where can be called only until the operation begins.
	Where func() (in, exact string)

	// Done has the functions that are called when the operation has ended, unless the server goes down first.
	Done []func(now time.Duration)
}

// operation is the one that is being announced. All of them share this memory, so that none allocates.
type operation struct {
	Operation
	reach Reach      // of an operation on the disk of a node
	spare *Operation // the memory of one that was changed and has ended, or nil

	byName, byStack func() (in, exact string) // values of Where, bound once
}

func (o *operation) bind() {
	o.byName = func() (in, exact string) { return o.Name, o.Name }
	o.byStack = func() (in, exact string) { return CalledFrom(callstack.OwnStack, o.reach)() }
}

// passNamed announces a message or a point.
func (a *Actor) passNamed(server *Actor, operation opkind.ID, name, kind string, peer NodeID) *Operation {
	if !a.announces(server) {
		return nil
	}

	// The fields are set one by one, which is faster than copying an operation.
	current := &a.world.current.operation
	p := &current.Operation
	*p = Operation{}
	p.Op, p.Name, p.Kind, p.Peer, p.Where = operation, name, kind, int(peer), current.byName
	return a.announceCurrent(server)
}

// Announce tells the interceptors of an operation that a is about to make, of its own or for another server. It fills in
// the node, the time and the step. It returns the argument for passed, which is nil if no interceptor has changed the operation.
func (a *Actor) Announce(server *Actor, operation Operation) *Operation {
	if !a.announces(server) {
		return nil
	}
	a.world.current.operation.Operation = operation
	return a.announceCurrent(server)
}

// announces reports whether faults can be aimed at what a does for a server now.
func (a *Actor) announces(server *Actor) bool {
	return server.Client == 0 && a.world.current.actor == a
}

func (a *Actor) announceCurrent(server *Actor) *Operation {
	w := a.world
	current := &w.current.operation
	p := &current.Operation
	p.Node, p.Now = int(server.id), a.LocalNow()
	p.Step, p.Cause, p.CauseKind = w.counts.Events, w.current.kind.Name, w.current.kind.Full
	p.Periodic = w.InPeriodicTimer()
	planned := a.crashAt
	w.Tell(Event{Kind: Operating, Actor: server, Operation: p})
	if a.crashAt != planned { // one that only looks must not change the run
		a.CrashIfDue()
	}
	if len(p.Done) == 0 && p.Fate == (simnet.Fate{}) {
		return nil
	}

	// The operation may block while others are announced, so the caller gets a copy.
	changed := current.spare
	if changed == nil {
		changed = new(Operation)
	}
	*changed, current.spare = *p, nil
	return changed
}

// Passed calls the functions of [Operation.Done] when an operation has ended. P may be nil, and is of no use afterwards.
func (a *Actor) Passed(p *Operation) {
	if p != nil {
		a.finish(p)
		a.CrashIfDue()
	}
}

func (a *Actor) finish(p *Operation) {
	for _, f := range p.Done {
		f(a.LocalNow())
	}
	a.world.current.operation.spare = p
}

// passMessage announces a message of a node or process.
func (a *Actor) passMessage(receiver *Actor, m Message, kind *Kind) *Operation {
	switch {
	case receiver == a || IsKernelPacket(m):
		return nil
	case a.Client != 0:
		return a.passNamed(receiver, opkind.Incoming, kind.Name, kind.Full, a.id)
	default:
		return a.passNamed(a, opkind.Message, kind.Name, kind.Full, receiver.id)
	}
}

// CalledFrom is [Operation.Where] for a place that has a call stack.
func CalledFrom(stack func() []runtime.Frame, reach Reach) func() (in, exact string) {
	var in, exact string
	return func() (string, string) {
		if exact == "" {
			in, exact = callstack.DescribeCallers(stack())
			exact = strconv.Itoa(int(reach)) + exact
		}
		return in, exact
	}
}

// Point marks a code location where a fault would be interesting. See
// [Actor.Point].
func (a *Actor) Point(name string) {
	a.Enter()
	w := a.world
	if w.trace != nil {
		w.Record(a.LocalNow(), PointEvent, w.current.cause, a.id, 0, name, "")
	}
	if w.Wants(PointReached) {
		w.Tell(Event{Kind: PointReached, Actor: a, Name: name})
	}
	if a.InGuest() { // the operations of a guest are its system calls
		return
	}
	a.CrashIfDue()
	if w.Wants(Operating) {
		a.Passed(a.passNamed(a, opkind.Point, name, name, 0))
	}
}

// CrashIfDue interrupts the running handler if a crash is planned for now.
func (a *Actor) CrashIfDue() {
	if a.world.current.actor == a && a.LocalNow() >= a.crashAt {
		a.leave(crashed)
	}
}
