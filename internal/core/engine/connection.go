package engine

// An ordered link stands for TCP, which keeps the order only within one connection. A sender has a new connection after it has
// restarted, and a client makes one when a call has timed out. What is still on its way in the old one may then arrive late.

// abandon gives up the connection of a request that was sent from an address. Its packet may be gone by now.
func (w *World) abandon(from, to NodeID, request uint32) {
	if from.Node() == to.Node() {
		return
	}
	w.network.Abandon(int(from.Node()), int(to.Node()))
	p := w.Packet(request)
	if p.From == from { // each call has its own port, so no other packet has taken the number
		p.abandoned = true
	}
}

// HoldsUp reports whether a packet must arrive before a later one of the same link, if that link is ordered.
func (w *World) HoldsUp(earlier, later uint32) bool {
	first, second := w.Packet(earlier), w.Packet(later)
	return !first.abandoned && first.incarnation == second.incarnation
}
