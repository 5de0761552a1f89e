package requests

import (
	"slices"
	"strings"

	"seedbed.example/internal/base/resp"
	"seedbed.example/internal/plugin/record/traffic"
)

// A write is data of a protocol that is not decoded, at least so far.
type write struct {
	traffic.Write
	end     uint64 // its offset in the connection
	decoded bool   // the protocol has been recognized since
}

// isRoutine reports whether the write is a heartbeat between a primary of Redis and its replica.
func (w *write) isRoutine() bool {
	commands := resp.Commands(w.Data)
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
	var w *write
	if len(d.unread) > 0 {
		w = d.unread[len(d.unread)-1]
	}
	if w == nil || w.decoded || w.After != after {
		w = &write{Write: traffic.Write{
			From: s.nodes[from], To: s.nodes[from.other()], Sent: s.now(from), After: after, Cause: cause, Arrived: traffic.Never,
		}}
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
