package steps

import (
	"net/netip"
	"sort"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/realcode/host"
	"seedbed.example/internal/realcode/pgwire"
	"seedbed.example/internal/realcode/tcp"
	"seedbed.example/sim"
)

// StatementsInTransit returns the SQL that the segments to and from databases carry or answer, by the events in which they
// are sent. It is for those that do not arrive, of which the database has recorded nothing.
func StatementsInTransit(w *engine.World) map[uint64]string {
	world := w
	statements := make(map[uint64]string)
	sessions := make(map[[2]netip.AddrPort]*tappedSession)
	for i := range w.Trace().Events {
		e := &w.Trace().Events[i]
		p := host.Of(world).PacketOf(e.ID)
		if e.Kind != sim.SendEvent || p == nil || p.Data == nil && !p.SYN {
			continue
		}
		ends, isAnswer := [2]netip.AddrPort{p.From, p.To}, host.Of(world).Database(int(e.Node)) != nil
		if isAnswer {
			ends = [2]netip.AddrPort{p.To, p.From}
		}
		if p.SYN && !p.ACK { // a port may be used again
			sessions[ends] = new(tappedSession)
		}
		if sessions[ends] != nil && p.Data != nil {
			statements[e.ID] = sessions[ends].read(p, isAnswer)
		}
	}
	return statements
}

// A tappedSession is a connection to a database.
type tappedSession struct {
	tap               pgwire.Tap
	requests, answers []piece
	broken            bool // the trace lacks some of its data
}

// A piece is the data of a segment that is sent for the first time.
type piece struct {
	end uint64 // its sequence number
	sql string
}

// read returns the statement of a segment.
func (s *tappedSession) read(p *tcp.Packet, isAnswer bool) string {
	pieces, tap := &s.requests, s.tap.Sent
	if isAnswer {
		pieces, tap = &s.answers, s.tap.Answered
	}
	end, sentBefore := p.Seq+uint64(p.Bytes), p.Seq
	if len(*pieces) > 0 {
		sentBefore = (*pieces)[len(*pieces)-1].end
	}
	if end <= sentBefore { // it is sent again
		at := sort.Search(len(*pieces), func(i int) bool { return (*pieces)[i].end > p.Seq })
		return (*pieces)[at].sql
	}

	s.broken = s.broken || len(p.Data) < p.Bytes || p.Seq > sentBefore
	if s.broken {
		return ""
	}
	sql := tap(p.Data[sentBefore-p.Seq:])
	*pieces = append(*pieces, piece{end, sql})
	return sql
}
