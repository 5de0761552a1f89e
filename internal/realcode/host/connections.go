package host

import (
	"fmt"
	"slices"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/realcode/tcp"
)

// A Message selects one of the messages that are sent from now on. Of a machine, only TCP segments with data count.
type Message struct {
	Node    int
	Sends   bool // Node is the sender, and not the receiver
	Clients bool // the other one is a client
	Times   int  // counted from 1
}

// connections are the faults of single connections.
type connections struct {
	taps   []*tap // that wait for their message
	resets []*tap // whose message is on its way
	stalls []*stall
	dead   []*blackhole
	fates  map[uint32]reset // of the packets in flight that are lost in a reset, by their numbers

	silenced bool // a connection has died
}

// A connection is a TCP connection, or else all messages between two nodes. Both directions have the same value.
type connection [2]connectionEnd

type connectionEnd struct {
	node engine.NodeID
	port uint16 // of TCP
}

// connectionOf returns the connection of a message. A datagram has none.
func connectionOf(from, to engine.NodeID, m engine.Message) (c connection, ok bool) {
	c = connection{{node: from.Node()}, {node: to.Node()}}
	g, segment := m.(*tcp.Segment)
	if segment {
		c[0].port, c[1].port = g.From.Port(), g.To.Port()
	}
	if c[0].node > c[1].node {
		c[0], c[1] = c[1], c[0]
	}
	return c, c[0].node != c[1].node && (segment || !engine.IsKernelPacket(m))
}

// A tap counts messages, until one is that of its fault.
type tap struct {
	Message
	stall      *stall
	blackhole  *blackhole // both are nil for a reset
	hit        func()
	connection // of its message, when that has been sent
}

type stall struct {
	connection
	held []uint32 // packets, in the order in which they were due
}

// A reset says what a packet has to do with the reset of its connection.
type reset uint8

const (
	notReset    reset = iota
	causesReset       // instead of arriving
	lostInReset       // it was on its way then
)

// Reset loses a message, and resets its connection.
func (w *Host) Reset(m Message, hit func()) (end func()) {
	return w.addTap(&tap{Message: m, hit: hit})
}

// Stall holds back a message and all others of its connection.
func (w *Host) Stall(m Message, hit func()) (end func()) {
	s := new(stall)
	untap := w.addTap(&tap{Message: m, stall: s, hit: hit})
	return func() {
		untap()
		w.connections.stalls = slices.DeleteFunc(w.connections.stalls, func(other *stall) bool { return other == s })
		for _, ref := range s.held {
			w.Deliver(ref, w.Now())
		}
		s.held = nil
	}
}

func (w *Host) addTap(t *tap) (remove func()) {
	if w.connections.fates == nil {
		w.connections.fates = make(map[uint32]reset)
		w.subscribe(engine.Sent | engine.Arriving)
	}
	return enlist(&w.connections.taps, t)
}

// sent is called for each message, from the first fault of a connection on.
func (w *Host) sent(p *engine.Packet) {
	delete(w.connections.fates, p.Ref) // that of an earlier packet
	if len(w.connections.taps) == 0 || w.Delivery().Copies == 0 {
		return
	}
	fate := w.tap(w.actor(p.From), w.actor(p.To), p.Message)
	if fate != notReset {
		w.connections.fates[p.Ref] = fate
	}
}

// arrives drops or holds back a packet that is due, if its addresses or its connection have a fault, and reports whether
// it has.
func (w *Host) arrives(ref uint32) (taken bool) {
	switch {
	case len(w.addresses.owners) > 0 && w.dropsAtFormerAddress(ref):
	case len(w.connections.dead) > 0 && w.dropsInBlackhole(ref):
	case w.connections.fates[ref] != notReset:
		w.resetConnection(ref)
	case len(w.connections.stalls) > 0 && w.stalls(ref):
	default:
		return false
	}
	return true
}

// tap counts a message that is being sent, and begins the faults that wait for it.
func (w *Host) tap(from, to *actor, m engine.Message) (fate reset) {
	c, ok := connectionOf(from.ID(), to.ID(), m)
	g, segment := m.(*tcp.Segment)
	if !ok || segment && len(g.Data) == 0 || w.isDead(c) {
		return notReset
	}
	w.connections.taps = slices.DeleteFunc(w.connections.taps, func(t *tap) bool {
		own, other := to, from
		if t.Sends {
			own, other = from, to
		}
		if int(own.ID()) != t.Node || t.Clients && other.Client == 0 || t.blackhole != nil && !segment {
			return false
		}
		if t.Times--; t.Times > 0 {
			return false
		}
		if t.blackhole != nil {
			t.hit()
			t.blackhole.begin(c, from, to, g)
			return true
		}
		if t.stall == nil {
			fate, t.connection, w.connections.resets = causesReset, c, append(w.connections.resets, t)
			return true
		}
		t.hit()
		t.stall.connection = c
		w.connections.stalls = append(w.connections.stalls, t.stall)
		if w.Trace() != nil {
			from.NoteEffect("stall", fmt.Sprintf("sends %s to %s, and their connection stalls", w.brief(m), to.Name))
		}
		return true
	})
	return fate
}

// brief names a message in a sentence.
func (w *Host) brief(m engine.Message) string {
	if g, ok := m.(*tcp.Segment); ok {
		return fmt.Sprintf("%d bytes from port %d", len(g.Data), g.From.Port())
	}
	return w.KindOf(m).Name
}

// stalls holds back a packet that is due, if its connection is stalled, and reports whether it has.
func (w *Host) stalls(ref uint32) bool {
	p := w.Packet(ref)
	c, ok := connectionOf(p.From, p.To, p.Message)
	i := slices.IndexFunc(w.connections.stalls, func(s *stall) bool { return s.connection == c })
	if !ok || i < 0 {
		return false
	}
	s := w.connections.stalls[i]
	s.held = append(s.held, ref)
	return true
}

// resetConnection drops a packet that is due, and resets its connection if the packet is the cause.
func (w *Host) resetConnection(ref uint32) {
	p := *w.Packet(ref)
	w.Drop(ref, "the connection is reset")
	if w.connections.fates[ref] != causesReset {
		return
	}
	receiver := w.actor(p.To)
	c, _ := connectionOf(p.From, p.To, p.Message)
	w.connections.resets = slices.DeleteFunc(w.connections.resets, func(t *tap) bool {
		if t.connection == c {
			t.hit()
		}
		return t.connection == c
	})
	if w.Trace() != nil {
		w.SetCause(p.Sent)
		effect := receiver.NoteEffect("reset",
			fmt.Sprintf("does not receive %s of %s: their connection is reset", w.brief(p.Message), w.Name(p.From)))
		w.SetCause(effect)
	}
	if g, ok := p.Message.(*tcp.Segment); ok {
		receiver.resetAt(g)
		return
	}
	// A node is not told, since it knows no connections.
	for other := range w.Packets() {
		if same, ok := connectionOf(other.From, other.To, other.Message); ok && same == c {
			w.connections.fates[other.Ref] = lostInReset
		}
	}
}

// resetAt lets the actor reset the connection of a segment that it does not receive.
func (a *actor) resetAt(lost *tcp.Segment) {
	if a.program != nil {
		a.program.reset(lost)
	} else if a.database != nil {
		a.database.Reset(lost)
	}
}
