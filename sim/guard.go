package sim

import "fmt"

// guardWindow is the number of recent messages that are checked after each
// handler.
const guardWindow = 64

// A guard detects messages that are changed after they were sent. See
// [Options.Guard]. It compares fingerprints of the last messages sent or
// delivered after each handler, and those of all others when they are delivered.
type guard struct {
	inFlight map[uint32]*guarded // by number of the packet
	recent   [guardWindow]*guarded
	next     int    // index in recent of the next message
	handler  string // the current or last handler

	// A quick guard compares a message only when it is delivered, and when it leaves recent after that. It can't name the
	// handler, so it only sets changed, and the run is made again with a thorough one.
	quick, changed bool

	// A sampling guard is a quick one that also leaves out some messages of those kinds that are large.
	sampling bool
	costs    []int // by kind: how many values it has hashed at sends
}

// A sampling guard hashes at most so many values of each kind at sends. That takes less time than the run itself.
const (
	valuesAtFirst  = 2048
	valuesPerEvent = 4
)

// A guarded is a message as it was sent.
type guarded struct {
	message     Message
	fingerprint Hash
	text        string    // its description
	route       string    // its type, sender and receiver
	stack       []uintptr // where it was sent
	delivered   bool
}

func newGuard() *guard { return &guard{inFlight: make(map[uint32]*guarded)} }

// send starts to guard a message. It returns nil if the message can't change, or is too large.
func (g *guard) send(w *World, m Message, kind int, from, to *actor) *guarded {
	if isImmutable(m) {
		return nil
	}
	g.costs = append(g.costs, make([]int, max(0, kind+1-len(g.costs)))...)
	if g.sampling && g.costs[kind] > valuesAtFirst+valuesPerEvent*int(w.counts.Events) {
		return nil
	}
	print, values := measuredFingerprint(m)
	g.costs[kind] += values
	if values > fingerprintValues {
		return nil
	}
	sent := &guarded{message: m, fingerprint: print}
	if g.quick {
		return sent
	}
	sent.text, sent.stack = describe(m), callers(4)
	sent.route = fmt.Sprintf("the %s that %s sent to %s at %v", w.kinds.all[kind].name, from.name, to.name, from.localNow())
	g.addRecent(sent)
	return sent
}

func (g *guard) addRecent(m *guarded) {
	g.recent[g.next] = m
	g.next = (g.next + 1) % guardWindow
}

// begin sets the handler to which changes are attributed.
func (g *guard) begin(handler string) { g.handler = handler }

// deliver checks a message that is about to be handled.
func (g *guard) deliver(w *World, ref uint32) {
	m := g.inFlight[ref]
	if m == nil {
		return
	}
	delete(g.inFlight, ref)
	g.check(w, m, "an unknown handler, before it arrived")
	m.delivered = true
	oldest := g.recent[g.next]
	if g.quick && oldest != nil {
		g.check(w, oldest, "")
	}
	g.addRecent(m)
}

// drop forgets a message that is lost.
func (g *guard) drop(ref uint32) { delete(g.inFlight, ref) }

// close checks the messages that a quick guard has not compared since they were delivered.
func (g *guard) close(w *World) {
	for i, m := range g.recent {
		if g.quick && m != nil {
			g.check(w, m, "")
		}
		g.recent[i] = nil
	}
}

// end checks the recent messages after a handler, the oldest first. It stops at
// the first one that was changed, because others may share its memory.
func (g *guard) end(w *World) {
	if g.quick {
		return
	}
	for i := range guardWindow {
		m := g.recent[(g.next+i)%guardWindow]
		if m != nil && g.check(w, m, g.handler) {
			return
		}
	}
}

// check reports whether a message was changed, and records that as a violation.
func (g *guard) check(w *World, m *guarded, handler string) (changed bool) {
	print, ok := fingerprint(m.message)
	if ok && print == m.fingerprint {
		return false
	}
	if g.quick {
		g.changed = true
		return true
	}
	m.fingerprint = print
	since := "sent"
	if m.delivered {
		since = "delivered"
	}
	difference := ""
	if text := describe(m.message); text != m.text {
		difference = fmt.Sprintf("\nwhen it was sent: %s\nnow:              %s", m.text, text)
	}
	w.Violate("aliasing", "", "%s was changed after it was %s, by %s. Messages must not change once they are sent.%s\nIt was sent at\n%s",
		m.route, since, handler, difference, handlerFrames(m.stack))
	return true
}
