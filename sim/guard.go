package sim

import (
	"fmt"
	"time"
)

// guardWindow is for how many further sends and deliveries a message is watched after its own.
const guardWindow = 64

// A guard detects messages that are changed after they were sent. It compares the fingerprint of a message when that is
// delivered, and again when it leaves the window.
//
// That is cheap enough for every run, but does not show who has changed the message. A thorough guard, which is that of
// [Options.Guard], also compares the whole window after each handler. It finds all that the other one finds.
type guard struct {
	thorough bool
	changed  bool // it has reported a message. Others may share its memory, so it reports no further one

	window [guardWindow]guarded
	next   int   // index in window of the oldest message
	costs  []int // by kind: how many values it has hashed at sends

	// The current or last handler. Actor is nil for a function of the test.
	actor *actor
	event string
}

// Unless it is thorough, a guard hashes at most so many values of each kind of message at sends. So it leaves out only
// messages of those kinds that are both large and frequent.
const (
	valuesAtFirst  = 2048
	valuesPerEvent = 4
)

// A seal is what a packet keeps of its message as that was sent. It is the zero value if the message can't change.
type seal struct {
	mutable     bool
	sampled     bool // it has a fingerprint
	fingerprint Hash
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
	message  Message
	from, to NodeID
	kind     int32
}

// GuardMessages gives a new world a guard, unless it has the thorough one.
func (w friendWorld) GuardMessages() {
	if w.guard == nil {
		w.guard = new(guard)
	}
}

// NeedsThoroughGuard reports whether a message was changed, and the guard can't say by whom.
func (w friendWorld) NeedsThoroughGuard() bool {
	return w.guard != nil && w.guard.changed && !w.guard.thorough
}

// send returns the seal for a message.
func (g *guard) send(w *World, m Message, kind int, from, to *actor) seal {
	if isImmutable(m) {
		return seal{}
	}
	s := seal{mutable: true}
	for len(g.costs) <= kind {
		g.costs = append(g.costs, 0)
	}
	if g.thorough || g.costs[kind] <= valuesAtFirst+valuesPerEvent*int(w.counts.Events) {
		print, values := measuredFingerprint(m)
		g.costs[kind] += values
		s.fingerprint, s.sampled = print, values <= fingerprintValues
	}

	// Both sorts of guard move the window on, so that neither watches a message for longer than the other one.
	place := g.advance(w)
	if g.thorough && s.sampled {
		s.sending = &sending{at: from.localNow(), text: describe(m), stack: callers(4)}
		*place = guarded{s, m, from.id, to.id, int32(kind)}
	}
	return s
}

// deliver checks a message that is about to be handled.
func (g *guard) deliver(w *World, p *packet) {
	if !p.seal.mutable {
		return
	}
	g.begin(nil, "an unknown handler")
	place := g.advance(w)
	if !p.seal.sampled {
		return
	}
	*place = guarded{p.seal, p.message, p.from.Node(), p.to.Node(), p.kind}
	g.begin(nil, "an unknown handler, before it arrived")
	g.check(w, place)
	if g.thorough {
		p.seal.sending.delivered = true
	}
}

// advance checks the oldest message of the window for the last time, and returns its place, which is then empty.
func (g *guard) advance(w *World) *guarded {
	oldest := &g.window[g.next]
	g.next = (g.next + 1) % guardWindow
	if oldest.sampled {
		g.check(w, oldest)
		*oldest = guarded{}
	}
	return oldest
}

// begin sets the handler to which changes are attributed.
func (g *guard) begin(a *actor, event string) { g.actor, g.event = a, event }

// end is called after each handler.
func (g *guard) end(w *World) {
	if !g.thorough {
		return
	}
	for i := range guardWindow {
		g.check(w, &g.window[(g.next+i)%guardWindow])
	}
}

// flush checks and forgets the messages of the window, at the end of a run.
func (g *guard) flush(w *World) {
	g.begin(nil, "the test, outside of any handler")
	for range guardWindow {
		g.advance(w)
	}
}

// check records a violation if a message was changed.
func (g *guard) check(w *World, m *guarded) {
	if !m.sampled || g.changed {
		return
	}
	print, ok := fingerprint(m.message)
	if ok && print == m.fingerprint {
		return
	}
	g.changed = true
	const rule = "Messages must not change once they are sent."
	route := fmt.Sprintf("the %s that %s sent to %s", w.kinds.all[m.kind].name, w.Name(m.from), w.Name(m.to))
	if !g.thorough {
		w.Violate("aliasing", "", "%s was changed after it was sent. %s", route, rule)
		return
	}

	since := "sent"
	if m.sending.delivered {
		since = "delivered"
	}
	handler := g.event
	if g.actor != nil {
		handler = g.actor.name + ", when it handled " + g.event
	}
	difference := ""
	if text := describe(m.message); text != m.sending.text {
		difference = fmt.Sprintf("\nwhen it was sent: %s\nnow:              %s", m.sending.text, text)
	}
	w.Violate("aliasing", "", "%s at %v was changed after it was %s, by %s. %s%s\nIt was sent at\n%s",
		route, m.sending.at, since, handler, rule, difference, handlerFrames(m.sending.stack))
}
