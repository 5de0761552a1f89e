package tcp

import (
	"net/netip"
	"slices"
)

// A Listener accepts the connections to an address.
type Listener struct {
	// Changed is called when a connection can be accepted.
	Changed func()

	stack   *Stack
	local   netip.AddrPort
	backlog int
	options Options
	queue   []*Conn
	closed  bool
}

// Listen begins to accept connections to a local address. 0.0.0.0 stands for all IPv4 addresses, ::
// for all IPv6 addresses, and the zero [netip.Addr] for all of both. If several listeners are for a
// connection, one for its very address gets it before one for all. Listeners with the same address share the
// connections, by the peer's port.
//
// When more than backlog connections wait for [Listener.Accept], the stack ignores those who try to
// connect, and they try again.
func (s *Stack) Listen(local netip.AddrPort, backlog int) *Listener {
	l := &Listener{stack: s, local: local, backlog: backlog}
	s.listeners = append(s.listeners, l)
	return l
}

// SetBacklog changes how many connections may wait.
func (l *Listener) SetBacklog(backlog int) { l.backlog = backlog }

// Ready reports whether a connection can be accepted.
func (l *Listener) Ready() bool { return len(l.queue) > 0 }

// Accept returns the connection that waits longest, nil if there is none.
func (l *Listener) Accept() *Conn {
	if len(l.queue) == 0 {
		return nil
	}
	c := l.queue[0]
	l.queue = slices.Delete(l.queue, 0, 1)
	return c
}

// Close stops to accept connections and resets those that still wait.
func (l *Listener) Close() {
	l.stack.listeners = slices.DeleteFunc(l.stack.listeners, func(other *Listener) bool { return other == l })
	for _, c := range l.queue {
		c.Abort()
	}
	l.queue, l.closed = nil, true
}

func (l *Listener) full() bool { return len(l.queue) > l.backlog }

// add takes a connection that is established.
func (l *Listener) add(c *Conn) {
	l.queue = append(l.queue, c)
	if l.Changed != nil {
		l.Changed()
	}
}

// listener returns the listener for a connection, nil if there is none.
func (s *Stack) listener(to, from netip.AddrPort) *Listener {
	var best *Listener
	for _, l := range s.listeners {
		if l.local == to {
			best = l
			break
		}
		a := l.local.Addr()
		all := !a.IsValid() || a.IsUnspecified() && a.Is4() == to.Addr().Is4()
		if l.local.Port() == to.Port() && all && best == nil {
			best = l
		}
	}
	group := make([]*Listener, 0, 8)
	for _, l := range s.listeners {
		if best != nil && l.local == best.local {
			group = append(group, l)
		}
	}
	if len(group) == 0 {
		return nil
	}
	return group[uint32(hash(to, from))>>16%uint32(len(group))]
}
