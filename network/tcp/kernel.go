package tcp

import "seedbed.example/internal/base/friend"

// kernel has what only the simulated kernel needs: see [friend.TCP].
type kernel struct{}

func init() { friend.TCP = kernel{} }

// Info describes a connection.
func (kernel) Info(c *Conn) friend.TCPInfo {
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
func (kernel) Conns(s *Stack, port uint16) []*Conn {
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

// Reset handles a segment that something on the way has taken, to send a reset to both ends instead.
func (kernel) Reset(s *Stack, g *Segment) {
	s.forget()
	c := s.conns.find(g.To, g.From)
	if c == nil || c.state == synSent { // then the segment is one of an earlier connection
		s.refuse(g)
		return
	}
	c.send(&Segment{RST: true, Seq: c.highest})
	c.receive(&Segment{From: g.From, To: g.To, RST: true, Seq: c.expected})
}
