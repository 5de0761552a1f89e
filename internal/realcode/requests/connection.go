package requests

import (
	"sort"
	"time"

	"seedbed.example/internal/plugin/record/traffic"
)

// A side is a direction of a connection.
type side int

const (
	fromClient side = iota
	fromServer
)

func (s side) other() side { return 1 - s }

// A connection has the exchanges of one TCP connection, and follows their messages to the receiver. An offset counts the
// bytes that one side has written to its socket.
type connection struct {
	*Recorder
	nodes      [2]int // by the side that they write
	directions [2]direction
	stream     stream

	all        []*exchange
	broken     traffic.Break // also for the requests that are still to come
	untilClose *message      // an answer whose body ends with the connection
}

type direction struct {
	written, read uint64
	lastWrite     uint64   // the offset at which the latest write began
	closed        bool     // by the writer
	marks         []mark   // that the receiver has not reached, by offset
	unread        []*write // by offset
	spans         []span   // by offset
}

// A mark is the offset at which the head or the whole of a message ends.
type mark struct {
	offset  uint64
	message *message
	whole   bool
}

// A span is a range of offsets that has a part of a message.
type span struct {
	from, to uint64
	message  *message
}

func newConnection(r *Recorder, client, server int) *connection {
	c := &connection{Recorder: r, nodes: [2]int{client, server}, broken: traffic.Break{At: traffic.Never}}
	c.stream = stream{connection: c, decoder: sniffer{}}
	return c
}

func (c *connection) now(s side) time.Duration { return c.trace.Now(c.nodes[s]) }

// newExchange returns an exchange that has no message yet.
func (c *connection) newExchange(protocol string) *exchange {
	x := &exchange{Exchange: traffic.Exchange{
		Protocol: protocol, Client: c.nodes[fromClient], Server: c.nodes[fromServer], GaveUp: traffic.Never, Break: c.broken,
	}}
	c.all = append(c.all, x)
	c.exchanges = append(c.exchanges, x)
	return x
}

// begin adds the request or the answer of an exchange, whose head ends at an offset.
func (c *connection) begin(x *exchange, s side, offset uint64) *message {
	m := &message{exchange: x}
	m.Message = traffic.Message{Exchange: &x.Exchange, Sent: c.now(s), Arrived: traffic.Never, Finished: traffic.Never}
	kind := traffic.RequestEvent
	if s == fromClient {
		x.request, x.Request = m, &m.Message
	} else {
		x.answer, x.Answer = m, &m.Message
		kind = traffic.AnswerEvent
	}
	m.Event = c.trace.Add(kind, c.nodes[s], c.nodes[s.other()], x.Protocol)
	d := &c.directions[s]
	d.marks = append(d.marks, mark{offset, m, false})
	c.extend(m, s, offset)
	return m
}

// extend notes that the latest write has a part of a message, which ends at an offset.
func (c *connection) extend(m *message, s side, offset uint64) {
	c.change(m.exchange)
	d := &c.directions[s]
	last := len(d.spans) - 1
	if last >= 0 && d.spans[last].message == m && d.spans[last].to >= d.lastWrite {
		d.spans[last].to = offset
		return
	}
	d.spans = append(d.spans, span{d.lastWrite, offset, m})
}

// complete notes that a message ends at an offset.
func (c *connection) complete(m *message, s side, offset uint64) {
	m.Complete = true
	d := &c.directions[s]
	d.marks = append(d.marks, mark{offset, m, true})
	c.extend(m, s, offset)
}

// giveUp notes that the client wants no answer any more.
func (c *connection) giveUp(x *exchange) {
	if x.GaveUp == traffic.Never && !x.over() {
		x.GaveUp = c.now(fromClient)
		c.change(x)
	}
}

// interrupt notes a break, unless the exchange has ended before. An answer that is on its way does not care what the server
// does next.
func (c *connection) interrupt(x *exchange, b traffic.Break) {
	answered := x.over() || b.ByServer && x.Answer != nil && x.Answer.Complete
	if x.Break.At == traffic.Never && x.GaveUp == traffic.Never && !answered {
		x.Break = b
		c.change(x)
	}
}

// breakAll interrupts all exchanges.
func (c *connection) breakAll(b traffic.Break) {
	if c.broken.At == traffic.Never {
		c.broken = b
	}
	for _, x := range c.all {
		c.interrupt(x, b)
	}
}

// obscure notes that the rest of the connection is not understood.
func (c *connection) obscure() {
	for _, x := range c.all {
		if x.Answer == nil || !x.Answer.Complete {
			x.Obscure = true
			c.change(x)
		}
	}
}

// settle notes which messages have arrived, and brings the trace up to date.
func (c *connection) settle() {
	for s := range c.directions {
		c.settleWrites(side(s))
		d := &c.directions[s]
		for len(d.marks) > 0 && d.marks[0].offset <= d.read {
			c.reach(d.marks[0], c.now(side(s).other()))
			d.marks = d.marks[1:]
		}
	}
	c.describe()
}

func (c *connection) reach(reached mark, now time.Duration) {
	m, x := reached.message, reached.message.exchange
	c.change(x)
	if reached.whole {
		m.Finished = now
		return
	}
	m.Arrived = now
	m.ReadAfter, _ = c.trace.Position()
	if m == x.answer && x.GaveUp != traffic.Never {
		x.Late = true
	}
}

// A tap is the [tcp.Tap] of the end that writes one side.
type tap struct {
	c    *connection
	side side
}

func (t tap) Wrote(data []byte) {
	d := &t.c.directions[t.side]
	d.lastWrite = d.written
	d.written += uint64(len(data))
	t.c.stream.feed(t.side, data, d.written)
	t.c.settle()
}

func (t tap) Sending(offset uint64, n int) {
	if t.c.nodes[fromClient] == t.c.nodes[fromServer] {
		return // the network will not get the segment
	}
	spans := t.c.directions[t.side].spans
	i := sort.Search(len(spans), func(i int) bool { return spans[i].to > offset })
	t.c.sending = nil
	if i < len(spans) && spans[i].from < offset+uint64(n) {
		t.c.sending = spans[i].message
	}
}

func (t tap) Read(n int) {
	t.c.directions[t.side.other()].read += uint64(n)
	t.c.settle()
}

func (t tap) Closed() {
	c, d := t.c, &t.c.directions[t.side]
	if d.closed {
		return
	}
	d.closed = true
	if t.side == fromClient {
		for _, x := range c.all {
			if x.Break.At == traffic.Never { // otherwise it had no choice
				c.giveUp(x)
			}
		}
	} else {
		if c.untilClose != nil {
			// Not at the end of all that was written, since a client need not read the alert with which TLS closes.
			c.complete(c.untilClose, fromServer, d.spans[len(d.spans)-1].to)
		}
		c.breakAll(traffic.Break{At: c.now(fromServer), ByServer: true, What: "closes the connection"})
	}
	c.settle()
}

func (t tap) Failed(timedOut bool) {
	what := "the connection is reset"
	if timedOut {
		what = "the connection times out"
	}
	t.c.breakAll(traffic.Break{At: t.c.now(t.side), What: what})
	t.c.settle()
}
