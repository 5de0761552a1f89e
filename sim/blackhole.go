package sim

import (
	"fmt"
	"slices"

	"seedbed.example/internal/base/friend"
	"seedbed.example/network/tcp"
)

// A blackhole is a TCP connection whose packets are all lost.
type blackhole struct {
	connection
	first    *tcp.Segment // that was lost; nil while the fault waits for it
	from, to *actor       // of that segment
}

// Blackhole loses a segment and all others of its connection, for the rest of the run.
func (w friendWorld) Blackhole(m friend.Message, hit func()) (end func()) {
	b := new(blackhole)
	untap := enlist(&w.connections.taps, &tap{Message: m, blackhole: b, hit: hit})
	return func() {
		untap()
		if slices.Contains(w.connections.dead, b) {
			b.releaseClient()
		}
	}
}

// Silenced reports whether a connection of a server has gone silent for good. Only a timeout can tell it so.
func (w friendWorld) Silenced() bool { return w.connections.silenced }

// begin is called when the first segment is sent.
func (b *blackhole) begin(c connection, from, to *actor, first *tcp.Segment) {
	w := from.world
	*b = blackhole{c, first, from, to}
	w.connections.dead = append(w.connections.dead, b)
	w.connections.silenced = true
	if w.trace != nil {
		from.noteEffect("blackhole", fmt.Sprintf("sends %s to %s, and their connection dies for good, without a reset; "+
			"new connections work", w.brief(first), to.name))
	}
}

// releaseClient resets the connection at the end of a client, if it has one. That is the test's own code, which need not
// detect a dead connection. The server is not told.
func (b *blackhole) releaseClient() {
	if b.to.client != 0 {
		b.to.resetAt(b.first)
	}
	if b.from.client != 0 {
		b.from.resetAt(&tcp.Segment{From: b.first.To, To: b.first.From})
	}
}

// reopen is called for a packet that a machine sends. A new connection works even if it has the ports of a dead one.
func (w *World) reopen(from, to NodeID, m Message) {
	g, segment := m.(*tcp.Segment)
	if !segment || !g.SYN || g.Ack != 0 {
		return
	}
	c, _ := connectionOf(from, to, m)
	w.connections.dead = slices.DeleteFunc(w.connections.dead, func(b *blackhole) bool { return b.connection == c })
}

func (w *World) isDead(c connection) bool {
	return slices.ContainsFunc(w.connections.dead, func(b *blackhole) bool { return b.connection == c })
}

// dropsInBlackhole drops a packet that is due, if its connection is dead, and reports whether it has.
func (w *World) dropsInBlackhole(ref uint32) bool {
	p := &w.inFlight.values[ref]
	c, ok := connectionOf(p.from, p.to, p.message)
	if !ok || !w.isDead(c) {
		return false
	}
	w.drop(ref, "the connection is dead")
	return true
}
