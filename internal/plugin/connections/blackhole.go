package connections

import (
	"net/netip"
	"slices"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/plugin/ability"
	"seedbed.example/internal/plugin/record/traffic"
)

// A blackhole is a TCP connection whose packets are all lost.
type blackhole struct {
	connection
	first    Segment       // that was lost
	from, to engine.NodeID // of that segment
}

// Blackhole loses a segment and all others of its connection, for the rest of the run. The end of the fault only releases
// an end of the connection that belongs to the test: see [ability.Sockets].
func Blackhole(w *engine.World, m Message, hit func()) (end func()) {
	t, b := tableOf(w), new(blackhole)
	cancel := t.await(&tap{Message: m, onlyTCP: true, begin: func(c connection, first *engine.Packet) {
		hit()
		sender, receiver := w.Actor(first.From), w.Actor(first.To)
		*b = blackhole{c, first.Message.(Segment), sender.ID(), receiver.ID()}
		t.dead = append(t.dead, b)
		t.silenced = true
		if w.Trace() != nil {
			sender.NoteEffect(faultkind.Blackhole,
				"sends to "+receiver.Name+", but their connection has died for good, without a reset")
		}
	}})
	return func() {
		cancel()
		if !slices.Contains(t.dead, b) {
			return
		}
		for _, id := range []engine.NodeID{b.to, b.from} {
			sockets := ability.PartsOf(w, id).Sockets
			if sockets != nil {
				sockets.Release(b.first, id == b.from)
			}
		}
	}
}

// AnyHasDied reports whether a [Blackhole] has met its connection.
func AnyHasDied(w *engine.World) bool {
	t := engine.Attached[table](w)
	return t != nil && t.silenced
}

// Open is called for the first segment of a new connection, which works even if it has the ports of a dead one.
func Open(w *engine.World, from, to engine.NodeID, syn Segment) {
	t := engine.Attached[table](w)
	if t == nil {
		return
	}
	c, _ := connectionOf(from, to, syn)
	t.dead = slices.DeleteFunc(t.dead, func(b *blackhole) bool { return b.connection == c })
}

// IsEphemeral reports whether Linux may have chosen a port, as it does for the end that connects.
func IsEphemeral(end netip.AddrPort) bool { return end.Port() >= 32768 }

func (t *table) isDead(c connection) bool {
	return slices.ContainsFunc(t.dead, func(b *blackhole) bool { return b.connection == c })
}

// dropsInBlackhole drops a packet that is due, if its connection is dead, and reports whether it has.
func (t *table) dropsInBlackhole(ref uint32) bool {
	if len(t.dead) == 0 {
		return false
	}
	w := t.world
	p := *w.Packet(ref) // a copy, since Drop releases the packet
	c, ok := connectionOf(p.From, p.To, p.Message)
	if !ok || !t.isDead(c) {
		return false
	}
	w.Drop(ref, "the connection is dead")

	// Only the server that has connected could replace the connection, so only its attempts are worth a note.
	segment, sender := p.Message.(Segment), w.Actor(p.From)
	source, _ := segment.PacketEnds()
	if w.Trace() != nil && segment.DataLength() > 0 && IsEphemeral(source) && sender.Client == 0 {
		w.SetCause(p.Sent)
		sender.NoteEffect(traffic.Stale, "sends in vain on its dead connection to "+w.Name(p.To))
	}
	return true
}
