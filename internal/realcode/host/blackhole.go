package host

import (
	"net/netip"
	"slices"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/record/traffic"
	"seedbed.example/internal/realcode/tcp"
)

// A blackhole is a TCP connection whose packets are all lost.
type blackhole struct {
	connection
	first    *tcp.Segment // that was lost; nil while the fault waits for it
	from, to *actor       // of that segment
}

// Blackhole loses a segment and all others of its connection, for the rest of the run.
func (w *Host) Blackhole(m Message, hit func()) (end func()) {
	b := new(blackhole)
	untap := w.addTap(&tap{Message: m, blackhole: b, hit: hit})
	return func() {
		untap()
		if slices.Contains(w.connections.dead, b) {
			b.releaseClient()
		}
	}
}

// NeedsTimeouts reports whether a connection has died or a name has moved. No packet tells a server of that.
func (w *Host) NeedsTimeouts() bool {
	return w.connections.silenced || len(w.addresses.owners) > 0
}

// isTestCode reports whether the actor's end of a connection belongs to the test itself, which need not detect that it is
// dead. That is so for clients, and for the requests that the handler of an outside API makes.
func (a *actor) isTestCode(own, peer netip.AddrPort) bool {
	return a.Client != 0 || a.api != nil && isEphemeral(own) && !isEphemeral(peer)
}

// isEphemeral reports whether Linux may have chosen a port, as it does for the end that connects.
func isEphemeral(end netip.AddrPort) bool { return end.Port() >= 32768 }

// begin is called when the first segment is sent.
func (b *blackhole) begin(c connection, from, to *actor, first *tcp.Segment) {
	w := from.host
	*b = blackhole{c, first, from, to}
	w.connections.dead = append(w.connections.dead, b)
	w.connections.silenced = true
	if w.Trace() != nil {
		from.NoteEffect("blackhole", "sends to "+to.Name+", but their connection has died for good, without a reset")
	}
}

// releaseClient resets the end of the connection that belongs to the test, if there is one. The server is not told.
func (b *blackhole) releaseClient() {
	if b.to.isTestCode(b.first.To, b.first.From) {
		b.to.resetAt(b.first)
	}
	if b.from.isTestCode(b.first.From, b.first.To) {
		b.from.resetAt(&tcp.Segment{From: b.first.To, To: b.first.From})
	}
}

// reopen is called for a packet that a machine sends. A new connection works even if it has the ports of a dead one.
func (w *Host) reopen(from, to engine.NodeID, m engine.Message) {
	g, segment := m.(*tcp.Segment)
	if !segment || !g.SYN || g.Ack != 0 {
		return
	}
	c, _ := connectionOf(from, to, m)
	w.connections.dead = slices.DeleteFunc(w.connections.dead, func(b *blackhole) bool { return b.connection == c })
}

func (w *Host) isDead(c connection) bool {
	return slices.ContainsFunc(w.connections.dead, func(b *blackhole) bool { return b.connection == c })
}

// dropsInBlackhole drops a packet that is due, if its connection is dead, and reports whether it has.
func (w *Host) dropsInBlackhole(ref uint32) bool {
	p := *w.Packet(ref)
	c, ok := connectionOf(p.From, p.To, p.Message)
	if !ok || !w.isDead(c) {
		return false
	}
	w.Drop(ref, "the connection is dead")
	g, sender := p.Message.(*tcp.Segment), w.actor(p.From)
	if w.Trace() != nil && len(g.Data) > 0 && isEphemeral(g.From) && sender.Client == 0 {
		w.SetCause(p.Sent)
		sender.NoteEffect(traffic.Stale, "sends in vain on its dead connection to "+w.Name(p.To))
	}
	return true
}
