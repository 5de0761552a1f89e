package sim

import (
	"fmt"
	"slices"

	"seedbed.example/internal/base/friend"
	"seedbed.example/internal/tcp"
)

// connections are the faults of single connections.
type connections struct {
	taps   []*tap // that wait for their message
	resets []*tap // whose message is on its way
	stalls []*stall
	dead   []*blackhole

	silenced bool // a connection has died
}

// A connection is a TCP connection, or else all messages between two nodes. Both directions have the same value.
type connection [2]connectionEnd

type connectionEnd struct {
	node NodeID
	port uint16 // of TCP
}

// connectionOf returns the connection of a message. A datagram has none.
func connectionOf(from, to NodeID, m Message) (c connection, ok bool) {
	c = connection{{node: from.Node()}, {node: to.Node()}}
	g, segment := m.(*tcp.Segment)
	if segment {
		c[0].port, c[1].port = g.From.Port(), g.To.Port()
	}
	if c[0].node > c[1].node {
		c[0], c[1] = c[1], c[0]
	}
	return c, c[0].node != c[1].node && (segment || !isPacket(m))
}

// A tap counts messages, until one is that of its fault.
type tap struct {
	friend.Message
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
func (w friendWorld) Reset(m friend.Message, hit func()) (end func()) {
	return enlist(&w.connections.taps, &tap{Message: m, hit: hit})
}

// Stall holds back a message and all others of its connection.
func (w friendWorld) Stall(m friend.Message, hit func()) (end func()) {
	s := new(stall)
	untap := enlist(&w.connections.taps, &tap{Message: m, stall: s, hit: hit})
	return func() {
		untap()
		w.connections.stalls = slices.DeleteFunc(w.connections.stalls, func(other *stall) bool { return other == s })
		for _, ref := range s.held {
			w.queue.push(event{at: w.now, kind: deliverEvent, ref: ref})
		}
		s.held = nil
	}
}

// tap counts a message that is being sent, and begins the faults that wait for it.
func (w *World) tap(from, to *actor, m Message) (fate reset) {
	c, ok := connectionOf(from.id, to.id, m)
	g, segment := m.(*tcp.Segment)
	if !ok || segment && len(g.Data) == 0 || w.isDead(c) {
		return notReset
	}
	w.connections.taps = slices.DeleteFunc(w.connections.taps, func(t *tap) bool {
		own, other := to, from
		if t.Sends {
			own, other = from, to
		}
		if int(own.id) != t.Node || t.Clients && other.client == 0 || t.blackhole != nil && !segment {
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
		if w.trace != nil {
			from.noteEffect("stall", fmt.Sprintf("sends %s to %s, and their connection stalls", w.brief(m), to.name))
		}
		return true
	})
	return fate
}

// brief names a message in a sentence.
func (w *World) brief(m Message) string {
	if g, ok := m.(*tcp.Segment); ok {
		return fmt.Sprintf("%d bytes from port %d", len(g.Data), g.From.Port())
	}
	return w.kinds.all[w.kinds.of(m, w.register)].name
}

// stalls holds back a packet that is due, if its connection is stalled, and reports whether it has.
func (w *World) stalls(ref uint32) bool {
	p := &w.inFlight.values[ref]
	c, ok := connectionOf(p.from, p.to, p.message)
	i := slices.IndexFunc(w.connections.stalls, func(s *stall) bool { return s.connection == c })
	if !ok || i < 0 {
		return false
	}
	s := w.connections.stalls[i]
	s.held = append(s.held, ref)
	return true
}

// resetConnection drops a packet that is due, and resets its connection if the packet is the cause.
func (w *World) resetConnection(ref uint32) {
	p := w.inFlight.values[ref]
	w.drop(ref, "the connection is reset")
	if p.reset != causesReset {
		return
	}
	receiver := w.actor(p.to)
	c, _ := connectionOf(p.from, p.to, p.message)
	w.connections.resets = slices.DeleteFunc(w.connections.resets, func(t *tap) bool {
		if t.connection == c {
			t.hit()
		}
		return t.connection == c
	})
	if w.trace != nil {
		w.cause = p.sent
		w.cause = receiver.noteEffect("reset",
			fmt.Sprintf("does not receive %s of %s: their connection is reset", w.brief(p.message), w.Name(p.from)))
	}
	if g, ok := p.message.(*tcp.Segment); ok {
		receiver.resetAt(g)
		return
	}
	// A node is not told, since it knows no connections. Free places of the slab do no harm: a send sets the field.
	for i := range w.inFlight.values {
		other := &w.inFlight.values[i]
		if same, ok := connectionOf(other.from, other.to, other.message); ok && same == c {
			other.reset = lostInReset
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
