package requests

import (
	"time"

	"seedbed.example/internal/realcode/tcp"
)

// A Trace is where a [Recorder] adds its events.
type Trace interface {
	// Now returns the virtual time on a node.
	Now(node int) time.Duration
	// Add adds an event that a node causes now, and returns its ID.
	Add(kind string, from, to int, protocol string) uint64
	// Position returns the last event so far, and the one that is being handled.
	Position() (last, cause uint64)
	// Describe replaces the texts of an event.
	Describe(event uint64, detail, effect string)
}

// An HPACK decodes the header blocks of one direction of an HTTP/2 connection, in their order.
type HPACK = func(block []byte, field func(name, value string)) error

// A Recorder has the requests of one run. A nil Recorder has none.
type Recorder struct {
	trace      Trace
	newHPACK   func() HPACK
	plaintexts plaintexts

	exchanges  []*Exchange
	writes     []*Write
	changed    []*Exchange
	unaccepted map[connectionKey]*connection // that only the client has established
	sending    *Message                      // of which the next segment has a part
	carried    map[uint64]*Message           // by the event in which a segment was sent
}

// A connectionKey is the same at both ends of a connection. Addresses are not enough: each node has 127.0.0.1.
type connectionKey struct {
	client int
	end    tcp.End
}

// NewRecorder returns a recorder for a run. If newHPACK returns nil, it does not understand HTTP/2.
func NewRecorder(trace Trace, newHPACK func() HPACK) *Recorder {
	return &Recorder{
		trace: trace, newHPACK: newHPACK,
		unaccepted: make(map[connectionKey]*connection), carried: make(map[uint64]*Message),
	}
}

// Exchanges returns all in the order in which they began.
func (r *Recorder) Exchanges() []*Exchange {
	if r == nil {
		return nil
	}
	return r.exchanges
}

// CarriedBy returns the first message of which a segment has a part, or nil. It takes the event of the sending.
func (r *Recorder) CarriedBy(event uint64) *Message {
	if r == nil {
		return nil
	}
	return r.carried[event]
}

// Observe returns the tap for an end of a connection between two nodes.
func (r *Recorder) Observe(client, server int, end tcp.End) tcp.Tap {
	key := connectionKey{client, end}
	key.end.Accepted = false
	if !end.Accepted {
		c := newConnection(r, client, server)
		r.unaccepted[key] = c
		return tap{c, fromClient}
	}
	// The handshake of TCP establishes the end of the client first.
	c := r.unaccepted[key]
	if c == nil {
		return nil
	}
	delete(r.unaccepted, key)
	return tap{c, fromServer}
}

// Sent is called with the event of each message that the network gets.
func (r *Recorder) Sent(event uint64) {
	if r.sending != nil {
		r.carried[event] = r.sending
		r.sending = nil
	}
}

// change notes that the events of an exchange need new texts.
func (r *Recorder) change(x *Exchange) {
	if !x.changed {
		x.changed = true
		r.changed = append(r.changed, x)
	}
}

// describe gives them those.
func (r *Recorder) describe() {
	for _, x := range r.changed {
		x.changed = false
		for _, m := range x.Messages() {
			if m.body != nil {
				m.Body = m.body.String()
			}
			r.trace.Describe(m.Event, m.detail(), m.effect())
		}
	}
	r.changed = r.changed[:0]
}
