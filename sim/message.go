package sim

import (
	"runtime"
	"time"

	"seedbed.example/internal/base/friend"
	"seedbed.example/internal/simnet"
)

// A packet is a message in flight.
type packet struct {
	message Message
	from    NodeID
	to      NodeID
	kind    int32
	spoiled bool   // damaged, which its receiver will detect
	reset   reset  // whether it is lost in a reset of its connection
	sent    uint64 // the trace event of the send, 0 if there is no trace
	news    *news  // of its sender; nil unless answers are observed
	seal    seal   // only in a world with a guard
}

// Send sends m to a node and does not wait for a reply. The network may delay,
// duplicate or lose it.
func (a *actor) Send(to NodeID, m Message) { a.send(a.id, to, m) }

// send sends m from one of a's ports.
func (a *actor) send(from, to NodeID, m Message) {
	a.enter()
	w := a.world
	receiver := w.actor(to)
	kind, known := w.kinds.usual(m)
	if !known {
		kind = w.kinds.of(m, w.register)
	}
	var pass *friend.Pass
	// A crash that is due must come here whether or not anybody watches messages.
	if a.crashAt != never && receiver != a && !isPacket(m) {
		a.crashIfDue()
	}
	if len(w.watchers) > 0 {
		pass = a.passMessage(receiver, m, &w.kinds.all[kind])
	}
	// Most messages are intact and unobserved, and take the short path below.
	if receiver == a || pass != nil || a.observed() {
		a.sendAny(from, to, m, kind, pass)
		return
	}
	delay, ok := w.sendIntact(int(a.id), int(receiver.id), w.kinds.all[kind].network)
	if !ok {
		a.sendAny(from, to, m, kind, pass)
		return
	}
	now := a.localNow()
	a.countSend(receiver, m)
	a.hashSend(now, receiver, kind, 1)
	ref, packet := w.inFlight.place()
	packet.message, packet.from, packet.to = m, from, to // one by one, which is faster than copying a packet
	packet.kind, packet.spoiled, packet.reset, packet.sent = int32(kind), false, notReset, 0
	w.queue.replace(event{at: now + delay, kind: deliverEvent, ref: ref})
}

// observed reports whether anything but the network has to know of the messages that a sends.
func (a *actor) observed() bool {
	w := a.world
	return w.trace != nil || w.guard != nil || len(w.connections.taps) > 0 || len(a.hooks) > 0 || w.notesSteps() ||
		w.observers.watchMessages()
}

// countSend counts a message that is certain to leave: a fault that is aimed at it may crash the sender first.
func (a *actor) countSend(receiver *actor, m Message) {
	a.world.counts.Messages++
	if receiver.client != 0 && a.client == 0 {
		a.world.noteAnswer(m)
	}
	if !a.world.timerLengths.spoken && receiver.client == 0 && a.client == 0 {
		a.world.noteFirstMessage(a)
	}
}

func (a *actor) hashSend(now time.Duration, receiver *actor, kind, copies int) {
	w := a.world
	w.hash.add(uint64(now)<<2|uint64(copies), uint64(a.id)<<48^uint64(receiver.id)<<32^w.kinds.all[kind].hash)
}

// sendAny is the general case of send, with all faults and observers.
func (a *actor) sendAny(from, to NodeID, m Message, kind int, pass *friend.Pass) {
	w := a.world
	receiver := w.actors[to.Node()]
	now := a.localNow()
	a.countSend(receiver, m)
	delivery := simnet.Delivery{Copies: 1} // messages to oneself arrive at once
	if receiver != a {
		delivery = a.transmit(now, receiver, w.kinds.all[kind].network, sizeOf(m), pass)
		a.hashSend(now, receiver, kind, delivery.Copies)
	}
	arrives, spoiled := m, false
	if delivery.Corruption != 0 {
		arrives, spoiled = w.damage(m, delivery.Corruption)
	}
	var sent uint64
	if w.trace != nil {
		sent = w.traceSend(now, from, to, m, arrives, spoiled, kind, &delivery)
	}
	if delivery.Copies == 0 {
		w.counts.Dropped++
	}
	var sealed seal
	if w.guard != nil && !isPacket(m) {
		sealed = w.guard.send(w, arrives, kind, a, receiver)
	}
	fate := notReset
	if len(w.connections.taps) > 0 && delivery.Copies > 0 {
		fate = w.tap(a, receiver, m)
	}
	var sentBy *provenance
	if w.notesSteps() {
		sentBy = w.steps.sent(route{a.id, receiver.id, w.kinds.all[kind].ofType})
	}
	news := w.observers.newsOf(a.id)
	if w.conductor != nil {
		held := packet{
			message: arrives, from: from, to: to, kind: int32(kind), spoiled: spoiled, reset: fate, sent: sent, news: news, seal: sealed,
		}
		w.conductor.holdSent(held, sentBy, now, &delivery)
		delivery.Copies = 0
	}
	for i := range delivery.Copies {
		ref, packet := w.inFlight.place()
		packet.message, packet.from, packet.to = arrives, from, to
		packet.kind, packet.spoiled, packet.reset, packet.sent = int32(kind), spoiled, fate, sent
		packet.news, packet.seal = news, sealed
		if sentBy != nil {
			w.steps.origins[ref] = sentBy
		}
		w.queue.replace(event{at: now + delivery.Delay[i], kind: deliverEvent, ref: ref})
	}
	if a.node != nil && receiver != a && w.handling == a { // a message to itself tells nobody anything
		for _, f := range w.observers.sends {
			f(a.id, m, w.kinds.all[kind].full, w.handledKind)
		}
	}
	if len(a.hooks) > 0 {
		a.runHooks(onSend, w.kinds.all[kind].both())
	}
	if pass != nil {
		a.passed(pass)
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

// deliverPlain is a faster arrives and deliver for the usual case: a state machine that is waiting gets an intact
// message, and nothing observes that. It reports whether this was the case.
func (w *World) deliverPlain(ref uint32) bool {
	packet := &w.inFlight.values[ref]
	from, a, kind := packet.from, w.actors[packet.to.Node()], &w.kinds.all[packet.kind]
	if a.node == nil || !a.free() || a.perEvent > 0 || packet.spoiled || packet.reset != notReset || packet.news != nil ||
		w.trace != nil || w.guard != nil || w.machines || len(w.connections.stalls) > 0 || w.notesSteps() {
		return false
	}
	if from.Node() != a.id {
		if ok, _ := w.network.Arrives(int(from.Node()), int(a.id), kind.network); !ok {
			return false
		}
	}
	w.inFlight.release(ref)
	w.hashDelivery(from, a, kind)
	w.tickMessage(a, kind)
	a.calls, w.handling = 0, a
	a.node.Receive(from, packet.message)
	a.end()
	return true
}

func (w *World) hashDelivery(from NodeID, to *actor, kind *kind) {
	w.hash.add(uint64(w.now), uint64(from.Node())<<48^uint64(to.id)<<32^kind.hash)
}

// arrives reports whether a message that has arrived can be handled now. If not,
// it drops the message or puts it into the receiver's inbox.
func (w *World) arrives(e event) bool {
	packet := &w.inFlight.values[e.ref]
	from, to := packet.from.Node(), packet.to.Node()
	if from != to {
		if ok, reason := w.network.Arrives(int(from), int(to), w.kinds.all[packet.kind].network); !ok {
			w.drop(e.ref, reason.String())
			return false
		}
	}
	switch a := w.actors[to]; {
	case !a.powered():
		w.drop(e.ref, "receiver is down")
	case len(w.addresses.owners) > 0 && w.dropsAtFormerAddress(e.ref):
	case len(w.connections.dead) > 0 && w.dropsInBlackhole(e.ref):
	case packet.reset != notReset:
		w.resetConnection(e.ref)
	case len(w.connections.stalls) > 0 && w.stalls(e.ref):
	case packet.spoiled:
		w.drop(e.ref, "checksum mismatch")
	case a.free():
		return true
	default:
		a.hold(e)
	}
	return false
}

func (w *World) drop(ref uint32, reason string) {
	packet := w.inFlight.take(ref)
	w.counts.Dropped++
	w.hash.add(uint64(w.now), ^uint64(packet.to.Node()))
	if w.trace != nil {
		w.trace.add(w.now, DropEvent, packet.sent, packet.to.Node(), packet.from.Node(), w.kinds.all[packet.kind].name, reason)
	}
}

// deliver calls the handler for a message.
func (w *World) deliver(ref uint32) {
	packet := &w.inFlight.values[ref]
	w.inFlight.release(ref)
	from, to, message := packet.from, packet.to, packet.message // the handler may reuse its memory
	kind := &w.kinds.all[packet.kind]
	a := w.actors[to.Node()]
	w.hashDelivery(from, a, kind)
	if w.trace != nil {
		w.cause = w.trace.add(w.now, DeliverEvent, packet.sent, a.id, from.Node(), kind.name, "")
	}
	w.tickMessage(a, kind)
	if w.notesSteps() {
		w.steps.delivered(ref, from, a, kind)
	}
	if w.guard != nil {
		w.guard.deliver(w, packet)
	}
	if packet.news != nil {
		w.observers.hear(a, packet.news)
	}
	a.begin(kind.name)
	if a.node != nil {
		if w.breaks() {
			runtime.Breakpoint() // the next call is the handler: step into it
		}
		a.node.Receive(from, message)
	} else if w.machines && (a.process == nil || isPacket(message)) {
		a.startProgram().receive(from, message)
	} else {
		a.process.receive(to.Port(), from, message)
	}
	a.end()
}
