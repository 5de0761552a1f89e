package connections

import (
	"fmt"
	"slices"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/plugin/ability"
)

// A fate says what a packet has to do with the reset of its connection.
type fate uint8

const (
	notReset    fate = iota
	causesReset      // instead of arriving
	lostInReset      // it was on its way then
)

// A pendingReset is one whose message is on its way.
type pendingReset struct {
	connection
	hit func()
}

// Reset loses a message, and resets its connection when the message is due.
func Reset(w *engine.World, m Message, hit func()) (end func()) {
	t := tableOf(w)
	return t.await(&tap{Message: m, begin: func(c connection, first *engine.Packet) {
		t.fates[first.Ref] = causesReset
		t.resets = append(t.resets, pendingReset{c, hit})
	}})
}

// dropsInReset drops a packet that is due, if it is lost in a reset, and reports whether it has.
func (t *table) dropsInReset(ref uint32) bool {
	if t.fates[ref] == notReset {
		return false
	}
	p := *t.world.Packet(ref) // a copy, since Drop releases the packet
	t.world.Drop(ref, "the connection is reset")
	if t.fates[ref] == causesReset {
		t.reset(&p)
	}
	return true
}

// reset resets the connection of a packet that was dropped.
func (t *table) reset(lost *engine.Packet) {
	w := t.world
	receiver := w.Actor(lost.To)
	c, _ := connectionOf(lost.From, lost.To, lost.Message)
	t.resets = slices.DeleteFunc(t.resets, func(pending pendingReset) bool {
		if pending.connection == c {
			pending.hit()
		}
		return pending.connection == c
	})
	if w.Trace() != nil {
		w.SetCause(lost.Sent)
		text := fmt.Sprintf("does not receive %s of %s: their connection is reset", t.brief(lost.Message), w.Name(lost.From))
		w.SetCause(receiver.NoteEffect(faultkind.Reset, text))
	}

	if segment, ok := lost.Message.(Segment); ok {
		sockets := ability.PartsOf(w, receiver.ID()).Sockets
		if sockets != nil {
			sockets.Reset(segment)
		}
		return
	}
	// A node is not told, since it knows no connections. It only misses what is on its way.
	for other := range w.Packets() {
		same, ok := connectionOf(other.From, other.To, other.Message)
		if ok && same == c {
			t.fates[other.Ref] = lostInReset
		}
	}
}
