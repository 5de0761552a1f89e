package explain

import (
	"slices"

	"seedbed.example/sim"
)

// A step is one call of a handler: the event that began it, and all that its node did in it.
type step struct {
	*sim.TraceEvent                   // a delivery, a timer or a start
	did             []*sim.TraceEvent // in order

	sender    *step   // of its message; nil if it has none
	receivers []*step // of the messages that it sent
	duplicate bool    // its message has been delivered before
}

// handlers are those of one run.
type handlers struct {
	all   []*step
	of    map[uint64]*step           // by the ID of each of their events
	drops map[uint64]*sim.TraceEvent // by the ID of the sending
}

func newSteps(events []sim.TraceEvent, interruptions []uint64) *handlers {
	s := &handlers{of: make(map[uint64]*step), drops: make(map[uint64]*sim.TraceEvent)}
	delivered := make(map[uint64]bool) // by the ID of the sending
	for i := range events {
		e := &events[i]
		cause := s.of[e.Cause]
		switch e.Kind {
		case sim.DropEvent:
			s.drops[e.Cause] = e
		case sim.DeliverEvent:
			received := s.begin(e)
			received.sender, received.duplicate = cause, delivered[e.Cause]
			delivered[e.Cause] = true
			if cause != nil {
				cause.receivers = append(cause.receivers, received)
			}
		case sim.PointEvent, sim.CallEvent:
		case sim.TimerEvent, sim.BootEvent:
			s.begin(e)
		case sim.CrashEvent, sim.HaltEvent:
			if slices.Contains(interruptions, e.ID) {
				cause = s.latestOf(e.Node)
			}
			// What a crash does to the disk names it as its cause, and is no part of the handler.
			if cause != nil && cause.Node == e.Node {
				cause.did = append(cause.did, e)
			}
		default:
			if cause != nil && cause.Node == e.Node {
				cause.did = append(cause.did, e)
				s.of[e.ID] = cause
			}
		}
	}
	return s
}

func (s *handlers) begin(e *sim.TraceEvent) *step {
	begun := &step{TraceEvent: e}
	s.all = append(s.all, begun)
	s.of[e.ID] = begun
	return begun
}

// latestOf returns the latest step of a node, or nil.
func (s *handlers) latestOf(node sim.NodeID) *step {
	for _, latest := range slices.Backward(s.all) {
		if latest.Node == node {
			return latest
		}
	}
	return nil
}

// has reports whether the step has an event of one of these kinds.
func (s *step) has(kinds ...sim.TraceEventKind) bool {
	return slices.ContainsFunc(s.did, func(e *sim.TraceEvent) bool { return slices.Contains(kinds, e.Kind) })
}

// loud reports whether the step does more than to send messages.
func (s *step) loud() bool {
	return s.has(sim.NoteEvent, sim.RoleEvent, sim.InvokeEvent, sim.ReturnEvent) || slices.ContainsFunc(s.did, changesDisk)
}

// idle reports whether a step says nothing: no message comes from another node or goes out, and the node only sets itself
// up, if it does anything.
func (s *step) idle() bool {
	switch {
	case s.has(sim.SendEvent):
		return false
	case s.Kind == sim.BootEvent:
		return !slices.ContainsFunc(s.did, diskFault)
	case s.Kind == sim.DeliverEvent && s.Peer.Node() != s.Node:
		return false
	}
	return !s.loud()
}
