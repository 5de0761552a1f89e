// Package connections resets, stalls and silences single connections. A connection is one of TCP, or else all messages
// between two nodes.
//
// A function that begins a fault calls hit when the fault has an effect. The fault lasts until the function that it has
// returned is called.
package connections

import (
	"fmt"
	"slices"

	"seedbed.example/internal/core/engine"
)

// A Segment is a packet of TCP. Its ports tell the connections between two servers apart.
type Segment interface {
	engine.KernelPacket

	// DataLength returns how many bytes of the stream it carries.
	DataLength() int
}

// A Message selects one of the messages that are sent from now on. Of TCP, only segments with data count.
type Message struct {
	Node    engine.NodeID
	Sends   bool // Node is the sender, and not the receiver
	Clients bool // the other one is a client
	Times   int  // counted from 1
}

// A connection has the same value for both directions.
type connection [2]connectionEnd

type connectionEnd struct {
	node engine.NodeID
	port uint16 // of TCP
}

// connectionOf returns the connection of a message. A datagram has none.
func connectionOf(from, to engine.NodeID, m engine.Message) (c connection, ok bool) {
	c = connection{{node: from.Node()}, {node: to.Node()}}
	segment, isSegment := m.(Segment)
	if isSegment {
		source, destination := segment.PacketEnds()
		c[0].port, c[1].port = source.Port(), destination.Port()
	}
	if c[0].node > c[1].node {
		c[0], c[1] = c[1], c[0]
	}
	return c, c[0].node != c[1].node && (isSegment || !engine.IsKernelPacket(m))
}

// A table has the faults of the connections in one world. It is made for the first fault.
//
// The engine calls all interceptors of a packet, even if one has dropped it. So the table is the only interceptor of
// packets that arrive, and gives each packet to at most one fault.
type table struct {
	world      *engine.World
	subscribed engine.EventKind

	taps   []*tap                // that wait for their messages
	filter func(ref uint32) bool // see [DropFirst]; may be nil

	resets []pendingReset
	fates  map[uint32]fate // of the packets in flight that are lost in a reset, by their numbers
	stalls []*stall
	dead   []*blackhole

	silenced bool // a connection has died, even if a new one has its ports by now
}

func tableOf(w *engine.World) *table {
	t := engine.Attached[table](w)
	if t == nil {
		t = &table{world: w, fates: make(map[uint32]fate)}
		w.Attach(t)
	}
	return t
}

// subscribe lets Intercept get further events. They would slow down a run that does not need them.
func (t *table) subscribe(kinds engine.EventKind) {
	lacking := kinds &^ t.subscribed
	if lacking != 0 {
		t.subscribed |= lacking
		t.world.Intercept(lacking, t)
	}
}

// DropFirst shows each packet that is due to a filter, before the faults of its connection get it. The filter reports
// whether it has dropped the packet. A world has one filter, which a later call replaces.
func DropFirst(w *engine.World, filter func(ref uint32) (dropped bool)) {
	t := tableOf(w)
	t.filter = filter
	t.subscribe(engine.Arriving)
}

// Intercept implements [engine.Interceptor].
func (t *table) Intercept(e engine.Event) (taken bool) {
	if e.Kind == engine.Sent {
		t.sent(e.Packet)
		return false
	}
	ref := e.Packet.Ref
	return t.filter != nil && t.filter(ref) || t.dropsInBlackhole(ref) || t.dropsInReset(ref) || t.holdsInStall(ref)
}

// A tap counts messages, until one is that of its fault.
type tap struct {
	Message
	onlyTCP bool
	begin   func(c connection, first *engine.Packet)
}

// await lets a tap count from now on, until the function that it returns is called.
func (t *table) await(added *tap) (cancel func()) {
	t.subscribe(engine.Sent | engine.Arriving)
	t.taps = append(t.taps, added)
	return func() {
		t.taps = slices.DeleteFunc(t.taps, func(other *tap) bool { return other == added })
	}
}

// sent counts a message that is being sent, and begins the faults that wait for it.
func (t *table) sent(p *engine.Packet) {
	delete(t.fates, p.Ref) // that of an earlier packet with the same number
	if len(t.taps) == 0 || t.world.Delivery().Copies == 0 {
		return
	}
	c, ok := connectionOf(p.From, p.To, p.Message)
	segment, isSegment := p.Message.(Segment)
	if !ok || isSegment && segment.DataLength() == 0 || t.isDead(c) {
		return
	}
	sender, receiver := t.world.Actor(p.From), t.world.Actor(p.To)
	t.taps = slices.DeleteFunc(t.taps, func(waiting *tap) bool {
		if !waiting.counts(sender, receiver) || waiting.onlyTCP && !isSegment {
			return false
		}
		waiting.Times--
		if waiting.Times > 0 {
			return false
		}
		waiting.begin(c, p)
		return true
	})
}

// counts reports whether a message between two actors is among those that m counts.
func (m *Message) counts(sender, receiver *engine.Actor) bool {
	own, other := receiver, sender
	if m.Sends {
		own, other = sender, receiver
	}
	return own.ID() == m.Node && (!m.Clients || other.Client != 0)
}

// brief names a message in a sentence.
func (t *table) brief(m engine.Message) string {
	if segment, ok := m.(Segment); ok {
		source, _ := segment.PacketEnds()
		return fmt.Sprintf("%d bytes from port %d", segment.DataLength(), source.Port())
	}
	return t.world.KindOf(m).Name
}
