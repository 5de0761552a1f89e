package tcp

// Info describes a connection.
func (c *Conn) Info() Info {
	now := c.stack.host.Elapsed()
	i := Info{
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
func (s *Stack) Conns(port uint16) []*Conn {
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
func (s *Stack) Observe(o Observer) { s.observer = o }

// observe introduces a connection that has just been established to the observer of its stack.
func (c *Conn) observe() {
	if c.stack.observer == nil {
		return
	}
	end := End{Client: c.local, Server: c.remote, Initial: c.first}
	if c.listener != nil {
		end = End{Client: c.remote, Server: c.local, Initial: c.expected - 1, Accepted: true}
	}
	c.tap = c.stack.observer(end)
}

// Reset handles a segment that something on the way has taken, to send a reset to both ends instead.
func (s *Stack) Reset(g *Segment) {
	s.forget()
	c := s.conns.find(g.To, g.From)
	if c == nil || c.state == synSent { // then the segment is one of an earlier connection
		s.refuse(g)
		return
	}
	c.send(&Segment{RST: true, Seq: c.highest})
	c.receive(&Segment{From: g.From, To: g.To, RST: true, Seq: c.expected})
}
