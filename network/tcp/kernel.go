package tcp

import "seedbed.example/internal/base/friend"

// These views have the methods that only the simulated kernel calls: see [friend.Of].
type (
	friendConn     struct{ conn *Conn }
	friendListener struct{ listener *Listener }
	friendStack    struct{ stack *Stack }

	connDoor     = friend.Door[friendConn]
	listenerDoor = friend.Door[friendListener]
	stackDoor    = friend.Door[friendStack]
)

func (friendConn) For(c *Conn) friendConn             { return friendConn{c} }
func (friendListener) For(l *Listener) friendListener { return friendListener{l} }
func (friendStack) For(s *Stack) friendStack          { return friendStack{s} }

// Info describes a connection.
func (f friendConn) Info() friend.TCPInfo {
	c := f.conn
	now := c.stack.host.Elapsed()
	i := friend.TCPInfo{
		State: stateNames[c.state], Options: c.options, Failed: c.err != nil,
		Window: int(c.edge - min(c.unacked, c.edge)), MSS: c.packetSize(),
		Acknowledged: max(min(c.unacked, c.written), c.first+1) - c.first - 1, Received: c.received,
		Retransmitted: c.resent, Timeouts: c.timeouts,
		RTT: c.srtt, RTTVariation: c.rttvar, RTO: min(c.rto<<c.backoff, maxRTO),
		SinceSegment: now - c.heard, SinceSent: now - c.sentAt, SinceReceived: now - c.receivedAt,
	}
	i.Options.ReceiveBuffer, i.Options.SendBuffer = c.receiveBuffer(), c.sendBuffer()
	if c.Connected() {
		i.Queued, i.Unsent = int(c.limit()-c.unacked), int(c.limit()-c.highest)
	}
	return i
}

// Conns returns the connections that have a local port, also those in TIME-WAIT.
func (f friendStack) Conns(port uint16) []*Conn {
	s := f.stack
	s.forget()
	var conns []*Conn
	for _, c := range s.conns.buckets {
		for ; c != nil; c = c.sibling {
			if c.local.Port() == port {
				conns = append(conns, c)
			}
		}
	}
	return conns
}

// Observe tells an observer of each connection that is established from now on.
func (f friendStack) Observe(o friend.TCPObserver) { f.stack.observer = o }

// observe introduces a connection that has just been established to the observer of its stack.
func (c *Conn) observe() {
	if c.stack.observer == nil {
		return
	}
	end := friend.TCPEnd{Client: c.local, Server: c.remote, Initial: c.first}
	if c.listener != nil {
		end = friend.TCPEnd{Client: c.remote, Server: c.local, Initial: c.expected - 1, Accepted: true}
	}
	c.tap = c.stack.observer(end)
}

// Reset handles a segment that something on the way has taken, to send a reset to both ends instead.
func (f friendStack) Reset(g *Segment) {
	s := f.stack
	s.forget()
	c := s.conns.find(g.To, g.From)
	if c == nil || c.state == synSent { // then the segment is one of an earlier connection
		s.refuse(g)
		return
	}
	c.send(&Segment{RST: true, Seq: c.highest})
	c.receive(&Segment{From: g.From, To: g.To, RST: true, Seq: c.expected})
}
