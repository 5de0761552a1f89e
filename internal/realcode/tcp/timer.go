package tcp

import (
	"math"
	"time"
)

const (
	initialRTO = time.Second            // RFC 6298, section 2.1
	minRTO     = 200 * time.Millisecond // as in Linux
	maxRTO     = 120 * time.Second

	never = time.Duration(math.MaxInt64)
)

// An alarm has all that depends on time. There is one timer for a connection. It is seldom changed:
// when it fires too early, it is set again for the rest.
type alarm struct {
	timer Timer
	at    time.Duration // when the timer fires, 0 if it is stopped

	rto            time.Duration // the timeout for an acknowledgment
	srtt, rttvar   time.Duration // RFC 6298, section 2
	timed          uint64        // the round trip time is measured by the acknowledgment of this number
	timedAt        time.Duration
	started        time.Duration // when the wait for an acknowledgment began, or began again
	progress       time.Duration // when the peer last acknowledged something new
	timeouts       int           // in a row
	backoff        int           // how many times the timeout was doubled
	heard          time.Duration // when the last segment arrived
	sentAt         time.Duration // when new data was last sent
	receivedAt     time.Duration // when new data last arrived
	probed         time.Duration // when the last keepalive probe was sent
	probes         int           // keepalive probes without answer
	userTimeout    time.Duration // 0 if there is none
	idle, interval time.Duration // of keepalive probes; idle is 0 if there are none
	count          int
}

// KeepAlive sends a probe when the peer was silent for idle, and then one each interval. After count
// probes without answer, the connection ends with [ErrTimeout]. If idle is 0, there are no probes.
func (c *Conn) KeepAlive(idle, interval time.Duration, count int) {
	c.idle, c.interval, c.count = idle, interval, count
	c.schedule()
}

// SetUserTimeout ends the connection with [ErrTimeout] when the peer has acknowledged nothing for d
// though it should have, as TCP_USER_TIMEOUT does. That replaces the limits on the number of retransmissions and of
// keepalive probes. 0 restores them.
func (c *Conn) SetUserTimeout(d time.Duration) {
	c.userTimeout = d
	c.schedule()
}

// waiting reports whether the connection waits for the peer to acknowledge something or to open its
// window.
func (c *Conn) waiting() bool {
	return c.outstanding() || c.next < c.limit()
}

// deadline returns when the connection must do something if nothing happens.
func (c *Conn) deadline() time.Duration {
	switch {
	case c.state == closed || c.state == timeWait || c.state == finWait2 && c.closed:
		return never
	case c.waiting():
		at := c.started + min(c.rto<<c.backoff, maxRTO)
		if c.userTimeout > 0 {
			at = min(at, max(c.progress+c.userTimeout, c.started+time.Millisecond))
		}
		return at
	case c.idle > 0 && c.probes > 0:
		// A probe that was overdue, because keepalive was turned on late, still gets time for its answer.
		return max(c.heard+c.idle+time.Duration(c.probes)*c.interval, c.probed+c.interval/2)
	case c.idle > 0:
		return c.heard + c.idle
	}
	return never
}

// schedule sets the timer if it would fire too late.
func (c *Conn) schedule() {
	at := c.deadline()
	if at == never || c.at != 0 && c.at <= at {
		return
	}
	c.at = at
	c.timer.Reset(max(at-c.stack.host.Elapsed(), 1))
}

func (c *Conn) stopTimer() {
	c.timer.Stop()
	c.at = 0
}

// expire handles the timer.
func (c *Conn) expire() {
	c.at = 0
	now := c.stack.host.Elapsed()
	if now >= c.deadline() {
		if c.waiting() {
			c.late(now)
		} else {
			c.probeIdle(now)
		}
	}
	c.schedule()
	c.notify()
}

// late handles the silence of a peer that should have answered, RFC 6298, section 5.
func (c *Conn) late(now time.Duration) {
	isKept := !c.closed && c.stack.host.KeepsConnections()
	counts := c.userTimeout == 0 && !isKept || c.Connecting()
	heldBack := !c.outstanding() && c.edge > c.next // the peer is not to blame
	if counts && c.timeouts >= c.attempts() || c.userTimeout > 0 && !heldBack && now >= c.progress+c.userTimeout {
		c.fail(ErrTimeout)
		return
	}
	c.timeouts++
	if c.rto<<c.backoff < maxRTO {
		c.backoff++
	}
	c.started = now
	switch {
	case c.Connecting():
		c.timed = 0
		c.sendSYN()
	case c.outstanding():
		c.lost, c.recover = true, 0
		c.next = c.resend()
	case c.edge > c.next:
		c.next = c.sendData(c.next, min(c.edge-c.next, c.written-c.next, maxSegment))
	default:
		c.probe() // the message that the window is open may be lost: RFC 9293, section 3.8.6.1
	}
}

// attempts returns how many timeouts in a row a connection survives. These are the defaults of
// tcp_syn_retries, tcp_synack_retries, tcp_orphan_retries and tcp_retries2 in Linux.
func (c *Conn) attempts() int {
	switch {
	case c.state == synSent:
		return 6
	case c.state == synReceived:
		return 5
	case c.closed:
		return 8
	}
	return 15
}

// probeIdle asks a silent peer whether it still has the connection.
func (c *Conn) probeIdle(now time.Duration) {
	if c.userTimeout == 0 && c.probes >= c.count || c.userTimeout > 0 && c.probes > 0 && now >= c.heard+c.userTimeout {
		c.fail(ErrTimeout)
		return
	}
	c.probes++
	c.probed = now
	c.probe()
}

// probe sends a segment that the peer must answer, because its sequence number is too low.
func (c *Conn) probe() { c.send(&Segment{Seq: c.highest - 1}) }

// measure updates the timeout from the time that an acknowledgment took, RFC 6298, section 2.
func (c *Conn) measure(ack uint64, now time.Duration) {
	if c.timed == 0 || ack < c.timed {
		return
	}
	r := now - c.timedAt
	c.timed = 0
	if c.srtt == 0 {
		c.srtt, c.rttvar = r, r/2
	} else {
		c.rttvar += ((c.srtt - r).Abs() - c.rttvar) / 4
		c.srtt += (r - c.srtt) / 8
	}
	c.rto = min(c.srtt+max(4*c.rttvar, minRTO), maxRTO)
}
