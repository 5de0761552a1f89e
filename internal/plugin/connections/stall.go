package connections

import (
	"fmt"
	"slices"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/faultkind"
)

// A stall is a connection whose packets wait.
type stall struct {
	connection
	held []uint32 // packets, in the order in which they were due
}

// Stall holds back a message and all others of its connection. They arrive when the fault ends.
func Stall(w *engine.World, m Message, hit func()) (end func()) {
	t, s := tableOf(w), new(stall)
	cancel := t.await(&tap{Message: m, begin: func(c connection, first *engine.Packet) {
		hit()
		s.connection = c
		t.stalls = append(t.stalls, s)
		if w.Trace() != nil {
			text := fmt.Sprintf("sends %s to %s, and their connection stalls", t.brief(first.Message), w.Actor(first.To).Name)
			w.Actor(first.From).NoteEffect(faultkind.Stall, text)
		}
	}})
	return func() {
		cancel()
		t.stalls = slices.DeleteFunc(t.stalls, func(other *stall) bool { return other == s })
		for _, ref := range s.held {
			w.Deliver(ref, w.Now())
		}
		s.held = nil
	}
}

// holdsInStall holds back a packet that is due, if its connection is stalled, and reports whether it has.
func (t *table) holdsInStall(ref uint32) bool {
	if len(t.stalls) == 0 {
		return false
	}
	p := t.world.Packet(ref)
	c, ok := connectionOf(p.From, p.To, p.Message)
	i := slices.IndexFunc(t.stalls, func(s *stall) bool { return s.connection == c })
	if !ok || i < 0 {
		return false
	}
	s := t.stalls[i]
	s.held = append(s.held, ref)
	return true
}
