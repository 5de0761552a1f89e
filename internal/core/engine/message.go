package engine

import (
	"runtime"
	"time"

	"seedbed.example/internal/core/simnet"
)

// A Packet is a message in flight. The network may deliver it more than once, and its number is free again when each of
// those deliveries has been handled or dropped. Whoever owns one passes it to [World.Deliver] or [World.Drop].
type Packet struct {
	Message  Message // as it arrives
	From, To NodeID
	Kind     *Kind
	Version  int    // of its sender
	Spoiled  bool   // the network has corrupted it in a way that a checksum shows, so it will be dropped
	Sent     uint64 // the trace event of the send, 0 if there is no trace

	incarnation uint32 // of its sender
	abandoned   bool   // it is the request of a call that has timed out

	// Ref is its number, by which plug-ins can keep what they know of it.
	Ref        uint32
	deliveries int32 // that are queued, or that a plug-in owns
}

// crowd is more messages in flight than most runs ever have.
const crowd = 256

// Send sends m to a node and does not wait for a reply. The network may delay,
// duplicate or lose it.
func (a *Actor) Send(to NodeID, m Message) { a.send(a.id, to, m) }

// send sends m from one of a's ports, and returns the number of its packet.
func (a *Actor) send(from, to NodeID, m Message) uint32 {
	a.Enter()
	w := a.world
	receiver := w.Actor(to)
	kind, known := w.kinds.usual(m)
	if !known {
		kind = w.kinds.of(m)
	}

	// A crash that is due must come here whether or not anybody intercepts messages.
	if a.crashAt != Never && receiver != a && !IsKernelPacket(m) {
		a.CrashIfDue()
	}
	var operation *Operation
	if w.Wants(Operating) {
		operation = a.passMessage(receiver, m, kind)
	}

	// From here on the message is certain to leave.
	now := a.LocalNow()
	w.counts.Messages++
	delivery := a.transmit(now, receiver, kind, m, operation)
	copies := delivery.Copies

	// The fields are set one by one, which is faster than copying a packet.
	ref, p := w.inFlight.place()
	p.Message, p.From, p.To, p.Kind, p.Version = m, from, to, kind, a.Version
	p.Spoiled, p.Sent, p.Ref, p.deliveries = false, 0, ref, int32(copies)
	p.incarnation, p.abandoned = a.incarnation, false
	if delivery.Corruption != 0 {
		p.Message, p.Spoiled = w.damage(m, delivery.Corruption)
	}
	if w.trace != nil {
		w.traceSend(now, p, delivery)
	}

	if ref > w.mostInFlight {
		w.mostInFlight = ref
		w.Tell(Event{Kind: Crowding, Actor: a, Packet: p})
	}
	taken := w.Wants(Sent) && w.Tell(Event{Kind: Sent, Actor: a, Packet: p, ID: p.Sent, Value: m})
	switch {
	case copies == 0:
		w.counts.Dropped++
		w.inFlight.release(ref)
	case !taken:
		for _, delay := range delivery.Delay[:copies] {
			w.queue.replace(entry{at: now + delay, kind: deliverEntry, ref: ref})
		}
	}
	if w.Wants(Departed) {
		w.Tell(Event{Kind: Departed, Actor: a, Packet: p})
	}
	w.notePending(ref)
	if operation != nil {
		a.Passed(operation)
	}
	return ref
}

// transmit lets the network decide what becomes of a message. Operation is nil unless an interceptor has changed it.
func (a *Actor) transmit(now time.Duration, receiver *Actor, kind *Kind, m Message, operation *Operation) *simnet.Delivery {
	w := a.world
	delivery := &w.current.delivery
	from, to := int(a.id), int(receiver.id)
	switch {
	case receiver.site == a.site: // it arrives at once
		*delivery = simnet.Delivery{Copies: 1}
		return delivery
	case operation == nil:
		w.network.Transmit(now, from, to, kind.Network, sizeOf(m), simnet.Fate{}, delivery)
	default:
		w.current.flight.Event = w.queue.seq // its arrival is queued next
		w.current.flight.Undelayed = w.network.Transmit(now, from, to, kind.Network, sizeOf(m), operation.Fate, delivery)
	}
	w.hash.add(uint64(now)<<2|uint64(delivery.Copies), uint64(from)<<48^uint64(to)<<32^kind.hash)
	return delivery
}

// Delivery returns what the network does to the message of an event of the kind [Sent].
func (w *World) Delivery() *simnet.Delivery { return &w.current.delivery }

// traceSend records that a packet was sent, and what the network does to it.
func (w *World) traceSend(at time.Duration, p *Packet, delivery *simnet.Delivery) {
	from, to, effect := p.From.Node(), p.To.Node(), delivery.Effects.String()
	p.Sent = w.Record(at, SendEvent, w.current.cause, from, to, p.Kind.Name, "")
	if delivery.Copies > 0 {
		w.trace.Events[p.Sent-1].Effect = effect
	} else {
		w.Record(at, DropEvent, p.Sent, to, from, p.Kind.Name, effect)
	}
}

// Sized is implemented by messages that have a size, in bytes, which matters on
// links with limited bandwidth. Other messages have [DefaultMessageSize].
type Sized interface{ Size() int }

// DefaultMessageSize is the size, in bytes, of messages that are not [Sized].
const DefaultMessageSize = 128

func sizeOf(m Message) int {
	if sized, ok := m.(Sized); ok {
		return sized.Size()
	}
	return DefaultMessageSize
}

// arrives reports whether a message that has arrived can be handled now. If not,
// it drops the message or puts it into the receiver's inbox.
func (w *World) arrives(e entry) bool {
	p := w.Packet(e.ref)
	from, to := p.From.Node(), p.To.Node()
	if w.actors[from].site != w.actors[to].site {
		if ok, reason := w.network.Arrives(int(from), int(to), p.Kind.Network); !ok {
			w.Drop(e.ref, reason.String())
			return false
		}
	}

	a := w.actors[to]
	if !a.Powered() {
		w.Drop(e.ref, "receiver is down")
		return false
	}
	if w.Wants(Arriving) && w.Tell(Event{Kind: Arriving, Actor: a, Packet: p}) {
		return false
	}
	switch {
	case p.Spoiled:
		w.Drop(e.ref, "checksum mismatch")
	case a.free():
		return true
	default:
		a.hold(e)
	}
	return false
}

// Packet returns the packet with a number. The pointer is valid until the next message is sent.
func (w *World) Packet(ref uint32) *Packet { return &w.inFlight.values[ref] }

// consume ends one delivery of a packet, which can still be read until the next message is sent.
func (w *World) consume(ref uint32) *Packet {
	p := w.Packet(ref)
	p.deliveries--
	if p.deliveries == 0 {
		w.inFlight.release(ref)
	}
	return p
}

// Drop loses one delivery of a packet.
func (w *World) Drop(ref uint32, reason string) {
	p := w.consume(ref)
	w.counts.Dropped++
	w.hash.add(uint64(w.now), ^uint64(p.To.Node()))
	if w.trace != nil {
		w.Record(w.now, DropEvent, p.Sent, p.To.Node(), p.From.Node(), p.Kind.Name, reason)
	}
}

// deliver calls the handler for a message.
func (w *World) deliver(ref uint32) {
	p := w.consume(ref)
	from, to, message, kind := p.From, p.To, p.Message, p.Kind // the handler may reuse its memory
	a := w.actors[to.Node()]
	w.hash.add(uint64(w.now), uint64(from.Node())<<48^uint64(a.id)<<32^kind.hash)
	if w.trace != nil {
		w.current.cause = w.Record(w.now, DeliverEvent, p.Sent, a.id, from.Node(), kind.Name, "")
	}
	w.tick(a, kind, nil)
	if w.Wants(Delivered) {
		w.Tell(Event{Kind: Delivered, Actor: a, Packet: p, ID: w.current.cause})
	}

	a.begin(kind.Name)
	readable := true
	if w.translate != nil {
		message, readable = w.translate(p)
	}
	switch {
	case !readable:
	case a.Node != nil:
		if w.breaks() {
			runtime.Breakpoint() // the next call is the handler: step into it
		}
		a.Node.Receive(from, message)
	case a.Guest != nil && (a.Process == nil || IsKernelPacket(message)):
		a.Guest.Receive(from, message)
	default:
		a.Process.receive(to.Port(), from, message)
	}
	a.end()
}

// TranslateWith sets the function that returns the message of a packet as its receiver gets it, or false if the receiver
// ignores it. It is called at the beginning of the receiver's handler.
func (w *World) TranslateWith(f func(*Packet) (Message, bool)) { w.translate = f }

// Translates reports whether [World.TranslateWith] has set a function.
func (w *World) Translates() bool { return w.translate != nil }
