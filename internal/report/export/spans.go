package export

import (
	"time"

	"seedbed.example/internal/plugin/record/traffic"
	"seedbed.example/sim"
)

// A requestSpan is the time in which a client waits for an operation, or a server handles a request.
type requestSpan struct {
	parent     *requestSpan
	operation  uint64 // the event in which its operation began
	id         uint64 // the event in which the span began
	node, peer sim.NodeID
	name       string
	begin, end time.Duration
	ended      bool   // the reply was sent, or the operation has returned
	outcome    string // of an operation: "ok", "fail" or "unknown"
	notes      []*sim.TraceEvent
}

// spansOf finds the spans of a recorded run. A message that a node sends while it handles a request belongs to the
// request; the first one back to its sender is the reply. Messages that no operation of a client has caused have no
// span.
func spansOf(events []sim.TraceEvent) (all []*requestSpan) {
	of := make([]*requestSpan, len(events)+1)   // by event
	replies := make(map[uint64]*requestSpan)    // by the event in which a reply was sent
	latest := make(map[sim.NodeID]*requestSpan) // the last operation of each client
	invoked := make(map[sim.NodeID]uint64)      // the cause of the event in which it began
	type link struct{ node, peer sim.NodeID }
	open := make(map[link][]*requestSpan) // requests without a reply, and others
	begin := func(e *sim.TraceEvent, parent *requestSpan) *requestSpan {
		s := &requestSpan{parent: parent, operation: e.ID, id: e.ID, node: e.Node.Node(), peer: e.Peer.Node(), name: e.Name, begin: e.At}
		if parent != nil {
			s.operation = parent.operation
		}
		all = append(all, s)
		return s
	}
	for i := range events {
		e := &events[i]
		s := of[e.Cause]
		switch node := e.Node.Node(); e.Kind {
		case sim.InvokeEvent:
			s = begin(e, nil)
			latest[node], invoked[node] = s, e.Cause
		case sim.ReturnEvent:
			if s == nil || s.parent != nil || s.node != node {
				s = latest[node]
			}
			if s != nil && !s.ended {
				s.ended, s.end, s.outcome = true, e.At, e.Name
			}
		case sim.SendEvent:
			if last := latest[node]; last != nil && !last.ended && (s == nil || invoked[node] == e.Cause) {
				s = last
			}
			request := s
			if s != nil && s.ended && s.parent != nil { // the next request from its queue
				from := link{node, e.Peer.Node()}
				for len(open[from]) > 0 && open[from][0].ended {
					open[from] = open[from][1:]
				}
				if len(open[from]) > 0 {
					request = open[from][0]
				}
			}
			if request != nil && request.parent != nil && request.node == node && request.peer == e.Peer.Node() && !request.ended {
				request.ended, request.end = true, e.At
				replies[e.ID] = request
			}
		case sim.DeliverEvent:
			if request := replies[e.Cause]; request != nil {
				s = request.parent
			} else if s != nil {
				s = begin(e, s)
				open[link{s.node, s.peer}] = append(open[link{s.node, s.peer}], s)
			}
		case sim.DropEvent, sim.NoteEvent, traffic.RequestEvent, traffic.AnswerEvent:
			if s != nil {
				s.notes = append(s.notes, e)
			}
		}
		of[e.ID] = s
		if s != nil && !s.ended && s.node == e.Node.Node() {
			s.end = max(s.end, e.At)
		}
	}
	return all
}
