package steps

import (
	"net/netip"
	"sort"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/record"
	"seedbed.example/internal/plugin/record/traffic"
	"seedbed.example/sim"
)

// deliveries has the segments of each flow in the order of their arrival. TCP sends data again that is late, so the
// fate of one segment does not say when its data has arrived.
type deliveries map[flow][]delivery

// A flow is one direction of a connection: either its handshake or its data.
type flow struct {
	from, to netip.AddrPort
	syn      bool
}

type delivery struct {
	begin, end uint64 // sequence numbers
	reach      uint64 // the highest end so far
	event      *sim.TraceEvent
}

func endOf(p *traffic.Packet) uint64 { return p.Seq + uint64(max(p.Bytes, 1)) }

func deliveriesOf(w *engine.World) deliveries {
	all, reach := make(deliveries), make(map[flow]uint64)
	packets := record.Of(w).Traffic.Packets
	for i := range w.Trace().Events {
		e := &w.Trace().Events[i]
		p := packets[e.Cause]
		if e.Kind == sim.DeliverEvent && p != nil && p.Datagram == nil && (p.Bytes > 0 || p.SYN) {
			f := flow{p.From, p.To, p.SYN}
			reach[f] = max(reach[f], endOf(p))
			all[f] = append(all[f], delivery{p.Seq, endOf(p), reach[f], e})
		}
	}
	return all
}

// first returns the event in which the last byte of a segment arrives for the first time, in any segment, or nil.
func (all deliveries) first(p *traffic.Packet) *sim.TraceEvent {
	own, end := all[flow{p.From, p.To, p.SYN}], endOf(p)
	earliest := sort.Search(len(own), func(i int) bool { return own[i].reach >= end })
	for _, d := range own[earliest:] {
		if d.begin < end && end <= d.end {
			return d.event
		}
	}
	return nil
}

// needless reports whether a message is a segment whose data has arrived before an event.
func (all deliveries) needless(p *traffic.Packet, event uint64) bool {
	if p == nil || p.Datagram != nil || p.Bytes == 0 {
		return false
	}
	arrival := all.first(p)
	return arrival != nil && arrival.ID < event
}

// used reports whether any data arrives on the connection of a segment.
func (all deliveries) used(p *traffic.Packet) bool {
	return len(all[flow{p.From, p.To, false}])+len(all[flow{p.To, p.From, false}]) > 0
}
