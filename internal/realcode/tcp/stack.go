package tcp

import (
	"fmt"
	"net/netip"
	"slices"
	"strings"
	"time"
)

// A Stack is the TCP of one boot of a machine.
type Stack struct {
	host      Host
	conns     table
	listeners []*Listener
	initial   uint64   // the initial sequence number of the next connection
	owing     []*Conn  // those that may owe the peer an acknowledgment
	expiring  []expiry // by time

	observer Observer // nil unless the run is recorded
}

// An expiry is when the stack forgets a connection that needs nothing but time.
type expiry struct {
	at time.Duration
	c  *Conn
}

// New returns the stack of a machine that has just booted. Sequence numbers begin at a point that
// depends on boot. If that differs from boot to boot, segments from before a crash cannot be
// mistaken for new ones.
func New(host Host, boot uint64) *Stack {
	// A multiplication spreads numbers that are close to each other. The upper bits stay 0, so that
	// sequence numbers never wrap.
	return &Stack{host: host, initial: boot*0x9e3779b97f4a7c15>>2 + 1}
}

// newConn returns a connection that has sent nothing yet.
func (s *Stack) newConn(local, remote netip.AddrPort, state state) *Conn {
	c := &Conn{stack: s, local: local, remote: remote, state: state}
	c.same = remote.Addr().IsLoopback() || remote.Addr() == local.Addr()
	c.timer, c.rto, c.heard = s.host.NewTimer(c.expire), initialRTO, s.host.Elapsed()
	c.unacked, c.next, c.highest, c.written = s.initial, s.initial, s.initial, s.initial+1
	c.first, c.receivedAt = s.initial, c.heard
	s.initial += 1 << 32
	s.conns.add(c)
	return c
}

// Dial begins to connect a local address to a remote one. It returns nil if there is such a
// connection already.
func (s *Stack) Dial(local, remote netip.AddrPort) *Conn {
	s.forget()
	if s.conns.find(local, remote) != nil {
		return nil
	}
	c := s.newConn(local, remote, synSent)
	c.sendSYN()
	c.schedule()
	return c
}

// Receive handles a segment that has arrived.
func (s *Stack) Receive(g *Segment) {
	s.forget()
	if c := s.conns.find(g.To, g.From); c != nil {
		c.receive(g)
		return
	}
	if l := s.listener(g.To, g.From); l != nil && g.SYN && !g.RST && g.Ack == 0 {
		if !l.full() {
			c := s.newConn(g.To, g.From, synReceived)
			c.listener, c.options = l, l.options
			c.expected = g.Seq + 1
			c.sendSYN()
			c.schedule()
		}
		return
	}
	s.refuse(g)
}

// refuse answers a segment that belongs to no connection, as in RFC 9293, section 3.10.7.1.
func (s *Stack) refuse(g *Segment) {
	switch {
	case g.RST:
	case g.Ack != 0:
		s.host.Send(&Segment{From: g.To, To: g.From, RST: true, Seq: g.Ack})
	default:
		s.host.Send(&Segment{From: g.To, To: g.From, RST: true, Ack: g.Seq + g.length()})
	}
}

// Unreachable handles the message that a segment could not be delivered because no machine has the
// address. It ends an attempt to connect. An established connection goes on trying.
func (s *Stack) Unreachable(g *Segment) {
	if c := s.conns.find(g.From, g.To); c != nil && c.Connecting() {
		c.fail(ErrUnreachable)
		c.notify()
	}
}

// Flush sends the acknowledgments that are still owed. The host calls it after each event, when the
// program has had its chance to answer: an answer carries the acknowledgment with it. Connections of the
// host to itself never owe any.
func (s *Stack) Flush() {
	for i := 0; i < len(s.owing); i++ {
		c := s.owing[i]
		s.owing[i] = nil
		c.listed = false
		if c.owes && c.state != closed {
			c.send(&Segment{Seq: c.highest})
		}
	}
	s.owing = s.owing[:0]
}

// forgetAfter is how long a connection stays in TIME-WAIT, and in FIN-WAIT-2 when the program has
// closed it. It is 60 s in Linux.
const forgetAfter = time.Minute

// expireLater lets the stack forget c after some time, and returns when. No timer is needed for that:
// whoever looks for a connection forgets the old ones first.
func (s *Stack) expireLater(c *Conn) time.Duration {
	at := s.host.Elapsed() + forgetAfter
	s.expiring = append(s.expiring, expiry{at, c})
	return at
}

func (s *Stack) forget() {
	if len(s.expiring) == 0 {
		return
	}
	now, n := s.host.Elapsed(), 0
	for n < len(s.expiring) && s.expiring[n].at <= now {
		if e := s.expiring[n]; e.c.expires == e.at {
			e.c.remove()
		}
		n++
	}
	s.expiring = slices.Delete(s.expiring, 0, n)
}

// String lists the connections, one a line.
func (s *Stack) String() string {
	s.forget()
	var lines []string
	for _, c := range s.conns.buckets {
		for ; c != nil; c = c.sibling {
			lines = append(lines, fmt.Sprintln(c))
		}
	}
	slices.Sort(lines)
	return strings.Join(lines, "")
}
