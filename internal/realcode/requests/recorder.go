package requests

import (
	"time"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/plugin/record/traffic"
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

// A Recorder has the requests of one run.
type Recorder struct {
	trace      Trace
	newHPACK   func() HPACK
	plaintexts plaintexts

	exchanges  []*exchange
	writes     []*write
	changed    []*exchange
	unaccepted map[connectionKey]*connection // that only the client has established
	sending    *message                      // of which the next segment has a part
}

// A connectionKey is the same at both ends of a connection. Addresses are not enough: each node has 127.0.0.1.
type connectionKey struct {
	client int
	end    tcp.End
}

// NewRecorder returns a recorder for a run. If newHPACK returns nil, it does not understand HTTP/2.
func NewRecorder(trace Trace, newHPACK func() HPACK) *Recorder {
	return &Recorder{trace: trace, newHPACK: newHPACK, unaccepted: make(map[connectionKey]*connection)}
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

// Sent is called for each message that the network gets. If that is a segment, it returns the first request or answer of
// which the segment has a part, or nil.
func (r *Recorder) Sent() *traffic.Message {
	carried := r.sending
	if carried == nil {
		return nil
	}
	r.sending = nil
	return &carried.Message
}

// Finish is called when the programs have ended, and gives a log the exchanges and the writes.
func (r *Recorder) Finish(log *traffic.Log) {
	log.Exchanges, log.Writes = nil, nil
	for _, x := range r.exchanges {
		for _, m := range x.messages() {
			m.finish()
		}
		log.Exchanges = append(log.Exchanges, &x.Exchange)
	}
	for _, w := range r.writes {
		if !w.decoded {
			w.Binary, w.Routine = !prose.IsText(string(w.Data)), w.isRoutine()
			log.Writes = append(log.Writes, &w.Write)
		}
	}
}

// change notes that the events of an exchange need new texts.
func (r *Recorder) change(x *exchange) {
	if !x.changed {
		x.changed = true
		r.changed = append(r.changed, x)
	}
}

// describe gives them those.
func (r *Recorder) describe() {
	for _, x := range r.changed {
		x.changed = false
		for _, m := range x.messages() {
			if m.body != nil {
				m.Body = m.body.String()
			}
			r.trace.Describe(m.Event, m.detail(), m.effect())
		}
	}
	r.changed = r.changed[:0]
}
