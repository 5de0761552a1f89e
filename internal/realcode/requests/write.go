package requests

import (
	"slices"
	"strings"
	"time"
)

// A Write is data that a program has written to a connection whose protocol is not decoded. It has no event in the trace.
type Write struct {
	From, To int
	Data     []byte // its beginning
	Bytes    int

	Sent         time.Duration
	After, Cause uint64        // the last event of the trace before it, and the one that its sender was handling
	Arrived      time.Duration // when the receiver has read its end
	ReadAfter    uint64        // the last event before that

	end     uint64 // its offset in the connection
	decoded bool   // the protocol has been recognized since
}

// Writes returns all in their order.
func (r *Recorder) Writes() []*Write {
	if r == nil {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(r.writes), func(w *Write) bool { return w.decoded })
}

// Binary reports whether the data is not meant for people.
func (w *Write) Binary() bool { return !isText(string(w.Data)) }

// Routine reports whether the write is a heartbeat between a primary of Redis and its replica.
func (w *Write) Routine() bool {
	commands := Commands(string(w.Data))
	other := func(c string) bool {
		return !strings.EqualFold(c, "ping") && !strings.HasPrefix(c, "REPLCONF ") && !strings.HasPrefix(c, "PUBLISH "+helloChannel)
	}
	return commands != nil && !slices.ContainsFunc(commands, other)
}

// keepWrite keeps data that ends at an offset of the connection. What one turn of a program writes at once is one write,
// since many protocols write a header and a body.
func (s *stream) keepWrite(from side, data []byte, end uint64) {
	after, cause := s.trace.Position()
	d := &s.directions[from]
	var w *Write
	if len(d.unread) > 0 {
		w = d.unread[len(d.unread)-1]
	}
	if w == nil || w.decoded || w.After != after {
		w = &Write{From: s.nodes[from], To: s.nodes[from.other()], Sent: s.now(from), After: after, Cause: cause, Arrived: Never}
		d.unread = append(d.unread, w)
		s.writes = append(s.writes, w)
		if s.decoder != nil {
			s.sniffed = append(s.sniffed, w)
		}
	}
	w.Data = append(w.Data, data[:min(len(data), maxKept-len(w.Data))]...)
	w.Bytes += len(data)
	w.end = end
}

// settleWrites notes which writes of a side have arrived.
func (c *connection) settleWrites(from side) {
	d := &c.directions[from]
	for len(d.unread) > 0 && d.unread[0].end <= d.read {
		w := d.unread[0]
		w.Arrived = c.now(from.other())
		w.ReadAfter, _ = c.trace.Position()
		d.unread = d.unread[1:]
	}
}
