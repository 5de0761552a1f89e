package tcp

import (
	"slices"
	"time"
)

// A receiver has the receive sequence space of RFC 9293, section 3.3.1.
type receiver struct {
	input    buffer     // what the program has not read
	expected uint64     // RCV.NXT, 0 before the peer's SYN
	offered  uint64     // the end of the window that the peer was last told
	promised uint64     // the end of all windows that the peer was told
	received uint64     // bytes so far
	held     []*Segment // those that came too early, by sequence number
	ended    bool       // the peer's FIN has arrived
	owes     bool       // the peer waits for an acknowledgment
	listed   bool       // in the stack's list of those that may owe one
}

// free returns RCV.WND.
func (c *Conn) free() int { return max(c.receiveBuffer()-c.input.size, 0) }

// owe lets the next segment, or else Stack.Flush, acknowledge what has arrived.
func (c *Conn) owe() {
	c.owes = true
	if !c.listed {
		c.listed = true
		c.stack.owing = append(c.stack.owing, c)
	}
}

// acknowledge sends what is owed to a peer on the same host. That does not use the network, so there is
// no reason to wait for an answer that could carry it.
func (c *Conn) acknowledge() {
	if c.owes && c.same && c.state != closed {
		c.send(&Segment{Seq: c.highest})
	}
}

// reopen tells the peer that there is room again, when that is worth a segment: RFC 9293, section
// 3.8.6.2.2.
func (c *Conn) reopen() {
	if c.state != closed && !c.ended && c.expected+uint64(c.free()) >= c.offered+uint64(c.receiveBuffer()+1)/2 {
		c.owe()
	}
}

func (c *Conn) receive(g *Segment) {
	now := c.stack.host.Elapsed()
	c.heard, c.probes = now, 0
	if c.state == synSent {
		c.receiveAnswer(g, now)
	} else {
		c.receiveSegment(g, now)
	}
	if c.state != closed {
		c.transmit()
		c.acknowledge()
		c.schedule()
	}
	c.notify()
}

// receiveAnswer handles a segment in SYN-SENT, RFC 9293, section 3.10.7.3.
func (c *Conn) receiveAnswer(g *Segment, now time.Duration) {
	if g.Ack != 0 && g.Ack != c.highest {
		c.stack.refuse(g)
		return
	}
	switch {
	case g.RST && g.Ack != 0:
		c.fail(ErrRefused)
	case g.RST || !g.SYN:
	case g.Ack != 0:
		c.expected = g.Seq + 1
		c.establish(g, now)
		c.owe()
	default: // both ends connect to each other
		c.expected = g.Seq + 1
		c.state = synReceived
		c.sendSYN()
	}
}

// establish handles the acknowledgment of the connection's own SYN.
func (c *Conn) establish(g *Segment, now time.Duration) {
	c.state = established
	c.observe()
	c.acknowledged(g, now)
	c.changed = true
	if c.listener != nil {
		c.listener.add(c)
		c.listener = nil
	}
}

// receiveSegment handles a segment in all other states, RFC 9293, section 3.10.7.4.
func (c *Conn) receiveSegment(g *Segment, now time.Duration) {
	switch {
	case g.RST:
		c.receiveRST(g)
		return
	case g.SYN && c.state == timeWait && g.Ack == 0 && g.Seq > c.expected:
		c.remove() // a new connection with the same addresses
		c.stack.Receive(g)
		return
	case g.SYN && c.state == synReceived && g.Seq+1 == c.expected && g.Ack == 0:
		c.sendSYN()
		return
	case g.SYN && (c.state != synReceived || g.Seq+1 != c.expected):
		c.owe() // if the peer knows nothing of this connection, it will reset it: RFC 5961, section 4.2
		return
	case g.Ack == 0:
		return
	case c.state == synReceived && g.Ack != c.highest:
		c.stack.refuse(g)
		return
	case c.listener != nil && c.listener.closed:
		c.remove()
		c.stack.refuse(g)
		return
	case g.Ack > c.highest:
		// The RFC demands an acknowledgment, but this can only be a segment of an earlier connection, and
		// two hosts that both answer such segments never stop.
		return
	}
	if c.state == synReceived {
		if c.listener != nil && (c.listener.full() || c.deferred(g, now)) {
			return
		}
		c.establish(g, now)
	} else {
		c.acknowledged(g, now)
	}
	if c.finishing && c.unacked > c.written {
		c.finished()
	}
	if g.length() > 0 && !g.SYN || g.Seq+1 == c.expected {
		c.receiveData(g)
	}
}

// deferred reports whether the listener is not to get the connection yet, because the peer has sent nothing. The peer
// acknowledges each repeated SYN, so the question comes up again.
func (c *Conn) deferred(g *Segment, now time.Duration) bool {
	return g.length() == 0 && now-c.progress < c.options.DeferAccept && c.timeouts < c.attempts()
}

// receiveRST handles a reset. If its place in the stream is not certain, the peer must repeat it: RFC
// 5961, section 3.2.
func (c *Conn) receiveRST(g *Segment) {
	switch {
	case g.Seq != c.expected:
		if g.Seq > c.expected && g.Seq <= c.promised {
			c.owe()
		}
	case c.state == synReceived && c.listener == nil:
		c.fail(ErrRefused)
	case c.state == closeWait:
		c.fail(ErrClosed)
	case c.state == synReceived || c.state == timeWait:
		c.remove()
	default:
		c.fail(ErrReset)
	}
}

// finished handles the acknowledgment of the connection's own FIN.
func (c *Conn) finished() {
	switch c.state {
	case finWait1:
		c.state = finWait2
		if c.closed {
			c.changed = true
			c.expireLater()
		}
	case closing:
		c.wait()
	case lastAck:
		c.remove()
		c.changed = true
	}
}

// wait begins TIME-WAIT.
func (c *Conn) wait() {
	c.state = timeWait
	c.changed = true
	c.expireLater()
}

// receiveData handles the data and the FIN of a segment.
func (c *Conn) receiveData(g *Segment) {
	c.owe()
	end := g.Seq + g.length()
	if end <= c.expected || g.Seq > c.promised {
		return
	}
	if c.closed && len(g.Data) > 0 {
		c.Abort() // nobody will read it
		return
	}
	if g.Seq > c.expected {
		c.hold(g)
		return
	}
	c.take(g)
	n := 0
	for n < len(c.held) && c.held[n].Seq <= c.expected {
		c.take(c.held[n])
		n++
	}
	c.held = slices.Delete(c.held, 0, n)
}

// hold keeps a segment until the ones before it have arrived.
func (c *Conn) hold(g *Segment) {
	i, found := slices.BinarySearchFunc(c.held, g.Seq, func(h *Segment, seq uint64) int {
		return int(int64(h.Seq - seq))
	})
	if !found {
		c.held = slices.Insert(c.held, i, g)
	} else if g.length() > c.held[i].length() {
		c.held[i] = g
	}
}

// take takes the part of a segment that continues the stream.
func (c *Conn) take(g *Segment) {
	if c.ended {
		return
	}
	if old := c.expected - g.Seq; old < uint64(len(g.Data)) {
		c.input.add(g.Data[old:])
		c.received += uint64(len(g.Data)) - old
		c.receivedAt = c.heard
		c.expected = g.Seq + uint64(len(g.Data))
		c.changed = true
	}
	if g.FIN {
		c.expected++
		c.ended, c.changed = true, true
		c.receiveFIN()
	}
}

func (c *Conn) receiveFIN() {
	switch c.state {
	case established:
		c.state = closeWait
	case finWait1:
		c.state = closing
	case finWait2:
		c.wait()
	}
}
