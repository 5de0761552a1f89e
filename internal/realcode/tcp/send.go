package tcp

import (
	"cmp"
	"time"
)

// A sender has the send sequence space of RFC 9293, section 3.3.1. The initial sequence number
// belongs to SYN, the following ones to the data, the last to FIN.
type sender struct {
	output    buffer // data from unacked on
	unacked   uint64 // SND.UNA
	next      uint64 // SND.NXT. It goes back when the peer seems to have lost all from there on
	highest   uint64 // the end of all that was ever sent
	written   uint64 // the end of what the program has written
	edge      uint64 // SND.UNA+SND.WND, the end of the peer's window. It goes back only with the peer's buffer
	peerSize  int    // of the peer's receive buffer
	first     uint64 // ISS
	resent    int    // segments so far
	finishing bool   // FIN follows the data
	lost      bool   // the peer is silent: send nothing new until it acknowledges something

	duplicates int    // acknowledgments in a row that acknowledged nothing new
	recover    uint64 // what had been sent when duplicates showed a loss, RFC 6582
}

// limit returns the end of all that there is to send.
func (c *Conn) limit() uint64 {
	if c.finishing {
		return c.written + 1
	}
	return c.written
}

// outstanding reports whether the peer has still to acknowledge something.
func (c *Conn) outstanding() bool { return c.highest > c.unacked }

// send sends a segment. It acknowledges all that has arrived.
func (c *Conn) send(g *Segment) {
	c.owes = false
	c.offered = c.expected + uint64(c.free())
	c.promised = max(c.promised, c.offered)
	g.buffer = c.receiveBuffer()
	g.From, g.To, g.Ack, g.Window = c.local, c.remote, c.expected, uint32(c.free())
	c.stack.host.Send(g)
}

// sendSYN sends the first segment, again if the peer has not answered it.
func (c *Conn) sendSYN() {
	c.sending(c.unacked, c.unacked+1)
	c.next = c.highest
	c.send(&Segment{SYN: true, Seq: c.unacked})
}

// transmit sends what the peer's window has room for.
func (c *Conn) transmit() {
	if c.Connecting() || c.state == closed {
		return
	}
	for !c.lost && c.next < c.limit() {
		data := c.written - min(c.next, c.written)
		n := min(data, maxSegment, c.edge-min(c.next, c.edge))
		if n < min(data, maxSegment) && n < uint64(max(c.peerSize/2, 1)) {
			return // not worth a segment, RFC 9293, section 3.8.6.2.1
		}
		if n == data && c.withholds(n) {
			return
		}
		c.next = c.sendData(c.next, n)
	}
}

// withholds reports whether the last n bytes that were written wait for more: RFC 9293, section 3.7.4.
func (c *Conn) withholds(n uint64) bool {
	return n < uint64(c.packetSize()) && !c.finishing && (c.options.Cork || c.options.Nagle && c.outstanding())
}

// sendData sends n bytes of data and, if nothing follows them, FIN. It returns the end of the segment.
func (c *Conn) sendData(from, n uint64) uint64 {
	g := &Segment{Seq: from}
	if n > 0 {
		g.Data = c.output.slice(int(from-c.unacked), int(n))
		if c.tap != nil {
			c.tap.Sending(from-c.first-1, int(n))
		}
	}
	g.FIN = c.finishing && from+n == c.written
	end := from + g.length()
	c.sending(from, end)
	c.send(g)
	return end
}

// resend sends the first segment again that the peer has not acknowledged. It may have more data than
// it had at first.
func (c *Conn) resend() uint64 {
	c.timed = 0
	c.resent++
	data := c.written - min(c.unacked, c.written)
	return c.sendData(c.unacked, min(data, maxSegment, c.edge-min(c.unacked, c.edge)))
}

// sending notes that a segment is being sent.
func (c *Conn) sending(from, end uint64) {
	if end <= c.highest {
		return
	}
	now := c.stack.host.Elapsed()
	if !c.outstanding() {
		c.started, c.progress = now, now
	}
	if c.timed == 0 && from == c.highest {
		c.timed, c.timedAt = end, now
	}
	c.highest, c.sentAt = end, now
}

// acknowledged handles SEG.ACK and SEG.WND, RFC 9293, section 3.10.7.4.
func (c *Conn) acknowledged(g *Segment, now time.Duration) {
	c.notePeerSize(g)
	wider := g.Ack+uint64(g.Window) > c.edge
	c.edge = max(c.edge, g.Ack+uint64(g.Window))
	if g.Ack > c.unacked {
		c.advance(g.Ack, now)
		return
	}
	if !c.outstanding() {
		c.timeouts = 0 // the answer to a probe
		if wider {
			c.backoff = 0
		}
	} else if g.Ack == c.unacked && g.length() == 0 && !wider {
		// RFC 5681, section 3.2.
		if c.duplicates++; c.duplicates == 3 {
			c.recover = c.highest
			c.resend()
		}
	}
}

// notePeerSize notes the size of the peer's receive buffer. If that has become smaller, the connection gives up what
// Linux would not have been offered: its window begins with 64 KB, and grows only while data flows.
func (c *Conn) notePeerSize(g *Segment) {
	size := cmp.Or(g.buffer, defaultBuffer)
	if size < c.peerSize {
		c.edge = max(c.highest, min(c.edge, g.Ack+maxSegment))
	}
	c.peerSize = size
}

// advance forgets what the peer has.
func (c *Conn) advance(ack uint64, now time.Duration) {
	writable := c.Writable()
	c.output.discard(c.output.size - int(c.written-min(ack, c.written)))
	c.unacked, c.next = ack, max(c.next, ack)
	c.measure(ack, now)
	c.timeouts, c.backoff, c.duplicates, c.lost = 0, 0, 0, false
	c.started, c.progress = now, now
	if ack < c.recover {
		c.resend() // another segment was lost, RFC 6582
	}
	if !writable && c.Writable() {
		c.changed = true
	}
}
