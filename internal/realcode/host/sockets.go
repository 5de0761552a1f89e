package host

import (
	"net/netip"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/connections"
	"seedbed.example/internal/realcode/tcp"
)

// The faults of connections take any other kernel packet for a datagram.
var _ connections.Segment = (*tcp.Segment)(nil)

// sockets implements [ability.Sockets] for a program or a database.
type sockets struct{ *actor }

func (s sockets) Reset(lost engine.KernelPacket) { s.resetAt(lost.(*tcp.Segment)) }

func (s sockets) Release(lost engine.KernelPacket, isSender bool) {
	incoming := lost.(*tcp.Segment)
	if isSender { // only a segment for this end resets it
		incoming = &tcp.Segment{From: incoming.To, To: incoming.From}
	}
	if s.isTestCode(incoming.To, incoming.From) {
		s.resetAt(incoming)
	}
}

// resetAt lets the actor reset the connection of a segment that it does not receive.
func (a *actor) resetAt(lost *tcp.Segment) {
	if a.program != nil {
		a.program.reset(lost)
	} else if a.database != nil {
		a.database.Reset(lost)
	}
}

// isTestCode reports whether the actor's end of a connection belongs to the test itself, which need not detect that it is
// dead. That is so for clients, and for the requests that the handler of an outside API makes.
func (a *actor) isTestCode(own, peer netip.AddrPort) bool {
	return a.Client != 0 || a.api != nil && connections.IsEphemeral(own) && !connections.IsEphemeral(peer)
}

// NeedsTimeouts reports whether a connection has died or a name has moved. No packet tells a server of that.
func (w *Host) NeedsTimeouts() bool {
	return connections.AnyHasDied(w.World) || len(w.addresses.owners) > 0
}

// KeepConnections implements [guests.Supervisor].
func (w *Host) KeepConnections() { w.keepsConnections = true }

// KeepsConnections reports whether that has been called.
func (w *Host) KeepsConnections() bool { return w.keepsConnections }
