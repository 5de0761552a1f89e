package host

import (
	"net/netip"
	"sort"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/record/traffic"
	"seedbed.example/internal/realcode/pgwire"
)

// A tappedSegment is a segment to or from a database that has data, or asks for a connection.
type tappedSegment struct {
	*traffic.Packet
	data     []byte // only its beginning, once the run has kept much
	isAnswer bool   // the database has sent it
}

// tapDatabases keeps a segment of a recorded run for [decodeStatements], if it belongs to a connection to a database.
func (w *Host) tapDatabases(sent *engine.Packet, p *traffic.Packet, data []byte) {
	fromDatabase, toDatabase := w.actor(sent.From).database != nil, w.actor(sent.To).database != nil
	if (fromDatabase || toDatabase) && (len(data) > 0 || p.SYN) {
		w.tapped = append(w.tapped, tappedSegment{p, w.recorder.Facts.Keep(data), fromDatabase})
	}
}

// decodeStatements sets the SQL of segments, which are in the order of their sending. It must wait until the machines have
// ended, since package pgwire uses regexp, whose package variables each machine has for itself.
func decodeStatements(segments []tappedSegment) {
	sessions := make(map[[2]netip.AddrPort]*tappedSession)
	for _, p := range segments {
		ends := [2]netip.AddrPort{p.From, p.To}
		if p.isAnswer {
			ends = [2]netip.AddrPort{p.To, p.From}
		}
		if p.SYN && !p.ACK { // a port may be used again
			sessions[ends] = new(tappedSession)
		}
		if sessions[ends] != nil && p.Bytes > 0 {
			p.SQL = sessions[ends].read(p)
		}
	}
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
func (s *tappedSession) read(p tappedSegment) string {
	pieces, tap := &s.requests, s.tap.Sent
	if p.isAnswer {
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

	s.broken = s.broken || len(p.data) < p.Bytes || p.Seq > sentBefore
	if s.broken {
		return ""
	}
	sql := tap(p.data[sentBefore-p.Seq:])
	*pieces = append(*pieces, piece{end, sql})
	return sql
}
