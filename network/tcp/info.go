package tcp

import "time"

// Info describes a connection at one moment, as TCP_INFO does.
type Info struct {
	State   string  // as in RFC 9293, section 3.3.2, such as "CLOSE-WAIT"
	Options Options // with the sizes that the buffers have
	Failed  bool    // [Conn.Err] has an error to report

	Queued int // bytes that were written and are not acknowledged. FIN counts as one
	Unsent int // those of them that were never sent
	Window int // how many bytes the peer has room for
	MSS    int // how much data fits in a packet

	Acknowledged, Received uint64 // bytes so far
	Retransmitted          int    // segments so far
	Timeouts               int    // of the retransmission timer, in a row

	RTT, RTTVariation, RTO time.Duration // RFC 6298, section 2

	SinceSegment             time.Duration // since the last segment arrived
	SinceSent, SinceReceived time.Duration // since data was last sent, and last arrived
}

// Info describes the connection.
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
