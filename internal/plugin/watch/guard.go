package watch

import (
	"fmt"
	"time"

	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/core/callstack"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/record"
)

// guardWindow is for how many further sends and deliveries a message is watched after its own.
const guardWindow = 64

// A guard is the observer that detects messages that are changed after they were sent. It compares the fingerprint of a message
// when that leaves the window.
//
// That is cheap enough for every run, but does not show who has changed the message. A thorough guard, which is that of
// sim.Options.Guard, also compares the whole window after each handler. It finds all that the other one finds.
type guard struct {
	world    *engine.World
	thorough bool
	changed  bool // it has reported a message. Others may share its memory, so it reports no further one

	window [guardWindow]guarded
	next   int    // index in window of the oldest message
	seals  []seal // of the packets in flight, by their numbers
	costs  []cost // by kind
	fingerprinter

	// The current or last handler. Actor is nil for a function of the test.
	actor *engine.Actor
	event string
}

// Unless it is thorough, a guard looks only at a sample of the kinds of message that are both large and frequent.
const (
	messagesAtFirst = 16 // of each kind are hashed, however large they are

	// So are the later ones, as long as those of their kind have had no more values than this.
	valuesAtFirst  = 2048
	valuesPerEvent = 4

	valuesPerMapEntry = 32 // since reflection is slow

	// Of the rest, one in so many is hashed. That differs between runs, so a search has a chance with each message.
	sampledOneIn = 16
)

// A cost is what a guard has hashed at the sends of one kind of message.
type cost struct{ messages, values int }

// A seal is what a packet keeps of its message as that was sent. It is the zero value if the message can't change.
type seal struct {
	mutable     bool
	sampled     bool // it has a fingerprint
	fingerprint digest
	sending     *sending // nil unless the guard is thorough
}

// A sending is what a report says about a message. Its copies share it.
type sending struct {
	at        time.Duration
	text      string
	stack     []uintptr
	delivered bool
}

// A guarded is a message in the window.
type guarded struct {
	seal
	message  engine.Message
	from, to engine.NodeID
	kind     *engine.Kind
}

// Guard gives a new world a guard, unless it has one.
func Guard(w *engine.World, thorough bool) {
	if engine.Attached[guard](w) != nil {
		return
	}
	g := &guard{world: w, thorough: thorough}
	w.Attach(g)
	kinds := engine.Sent | engine.Delivered | engine.Finishing | engine.Closing
	if thorough {
		kinds |= engine.HandlerBegins | engine.HandlerEnds
	}
	w.Observe(kinds, g)
}

// NeedsThoroughGuard reports whether a message was changed, and the guard can't say by whom.
func NeedsThoroughGuard(w *engine.World) bool {
	g := engine.Attached[guard](w)
	return g != nil && g.changed && !g.thorough
}

// Observe implements [engine.Observer].
func (g *guard) Observe(e engine.Event) {
	switch e.Kind {
	case engine.Sent:
		for len(g.seals) <= int(e.Packet.Ref) {
			g.seals = append(g.seals, seal{})
		}
		g.seals[e.Packet.Ref] = g.send(e.Actor, e.Packet)
	case engine.Delivered:
		g.deliver(e.Packet, g.seals[e.Packet.Ref])
	case engine.HandlerBegins:
		g.begin(e.Actor, e.Name)
	case engine.HandlerEnds:
		g.end()
	case engine.Finishing, engine.Closing:
		g.flush()
	}
}

// send returns the seal for a message.
func (g *guard) send(sender *engine.Actor, p *engine.Packet) seal {
	m, kind := p.Message, p.Kind.Number
	if engine.IsKernelPacket(m) || g.isImmutable(m) {
		return seal{}
	}
	s := seal{mutable: true}
	for len(g.costs) <= kind {
		g.costs = append(g.costs, cost{})
	}
	spent := &g.costs[kind]
	if g.thorough || g.samples(spent) {
		print, values := g.fingerprint(m)
		spent.messages++
		spent.values += values + valuesPerMapEntry*g.mapEntries
		s.fingerprint, s.sampled = print, true
	}

	// Both sorts of guard move the window on, so that neither watches a message for longer than the other one.
	place := g.advance()
	if g.thorough && s.sampled {
		s.sending = &sending{at: sender.LocalNow(), text: record.Describe(m), stack: callstack.Callers(0)}
		*place = guarded{s, m, sender.ID(), p.To.Node(), p.Kind}
	}
	return s
}

// samples reports whether a guard that is not thorough hashes the message that is being sent.
func (g *guard) samples(spent *cost) bool {
	w := g.world
	isCheap := spent.messages < messagesAtFirst || spent.values <= valuesAtFirst+valuesPerEvent*int(w.Counts().Events)
	return isCheap || w.Hash()%sampledOneIn == 0 // the hash is as good as a choice, and leaves the run as it is
}

// deliver checks a message that is about to be handled.
func (g *guard) deliver(p *engine.Packet, s seal) {
	if !s.mutable {
		return
	}
	g.begin(nil, "an unknown handler")
	place := g.advance()
	if !s.sampled {
		return
	}
	*place = guarded{s, p.Message, p.From.Node(), p.To.Node(), p.Kind}
	if g.thorough { // the other guard sees a change when the message leaves the window
		g.begin(nil, "an unknown handler, before it arrived")
		g.check(place)
		s.sending.delivered = true
	}
}

// advance checks the oldest message of the window for the last time, and returns its place, which is then empty.
func (g *guard) advance() *guarded {
	oldest := &g.window[g.next]
	g.next = (g.next + 1) % guardWindow
	if oldest.sampled {
		g.check(oldest)
		*oldest = guarded{}
	}
	return oldest
}

// begin sets the handler to which changes are attributed.
func (g *guard) begin(a *engine.Actor, event string) { g.actor, g.event = a, event }

// end is called after each handler, if the guard is thorough.
func (g *guard) end() {
	for i := range guardWindow {
		g.check(&g.window[(g.next+i)%guardWindow])
	}
}

// flush checks and forgets the messages of the window, at the end of a run.
func (g *guard) flush() {
	g.begin(nil, "the test, outside of any handler")
	for range guardWindow {
		g.advance()
	}
}

// check records a violation if a message was changed.
func (g *guard) check(m *guarded) {
	if !m.sampled || g.changed {
		return
	}
	print, _ := g.fingerprint(m.message)
	if print == m.fingerprint {
		return
	}
	g.changed = true
	w := g.world
	const rule = "Messages must not change once they are sent."
	route := fmt.Sprintf("the %s that %s sent to %s", m.kind.Name, w.Name(m.from), w.Name(m.to))
	if !g.thorough {
		w.Violate(checkname.Aliasing, "", "%s was changed after it was sent. %s", route, rule)
		return
	}

	since := "sent"
	if m.sending.delivered {
		since = "delivered"
	}
	handler := g.event
	if g.actor != nil {
		handler = g.actor.Name + ", when it handled " + g.event
	}
	difference := ""
	if text := record.Describe(m.message); text != m.sending.text {
		difference = fmt.Sprintf("\nwhen it was sent: %s\nnow:              %s", m.sending.text, text)
	}
	w.Violate(checkname.Aliasing, "", "%s at %v was changed after it was %s, by %s. %s%s\nIt was sent at\n%s",
		route, m.sending.at, since, handler, rule, difference, callstack.OfCaller(m.sending.stack))
}
