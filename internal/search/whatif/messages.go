package whatif

import (
	"fmt"
	"slices"
	"time"

	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

// A message is one that a node has sent to another in a recorded run.
type message struct {
	identity
	event    uint64          // of its sending
	arrivals []time.Duration // at which its receiver has handled it
	due      time.Duration   // by when it arrives without a fault
}

// An identity is what a message has in common with the same message of another run. Unlike the ID of an event or the
// number of a message on its link, it does not depend on the other messages.
type identity struct {
	from, to sim.NodeID
	name     string // of its type
	sent     time.Duration
}

// The traffic of a run is its messages.
type traffic struct {
	run      *runner.Result
	names    *explain.Messages
	messages []*message          // in the order of their events
	byEvent  map[uint64]*message // of their sendings and of their deliveries
	end      time.Duration       // when a violation has stopped the run, or it has ended
}

// trafficOf returns the messages of a run, which are to be compared with those of other runs.
func trafficOf(r *runner.Result, others ...*runner.Result) *traffic {
	w := r.World
	t := &traffic{run: r, names: explain.MessagesOf(r), byEvent: make(map[uint64]*message), end: r.Simulated}
	if violations := w.Violations(); len(violations) > 0 {
		t.end = violations[0].At
	}
	for _, e := range w.Trace().Events {
		switch {
		case e.Kind == sim.SendEvent && e.Node != e.Peer:
			// A link may be slower when one run ends than when another does, but "in time" must mean the same in both.
			slowest := slowestIn(r, e)
			for _, other := range others {
				slowest = min(slowest, slowestIn(other, e))
			}
			m := &message{identity: identity{e.Node, e.Peer, e.Name, e.At}, event: e.ID, due: e.At + slowest}
			t.messages, t.byEvent[e.ID] = append(t.messages, m), m
		case e.Kind == sim.DeliverEvent && t.byEvent[e.Cause] != nil:
			m := t.byEvent[e.Cause]
			m.arrivals, t.byEvent[e.ID] = append(m.arrivals, e.At), m
		}
	}
	return t
}

// slowestIn returns the highest latency that a message has at the end of a run, unless it is delayed.
func slowestIn(r *runner.Result, sending sim.TraceEvent) time.Duration {
	network := r.World.Network()
	return network.Slowest(int(sending.Node), int(sending.Peer), network.Kind(sending.Name))
}

// moment rounds a time as the reports do.
func moment(at time.Duration) time.Duration { return at.Round(time.Microsecond) }

// name returns words that tell a message from all others: "Ping from node 2 to node 1, sent at 20ms".
func (t *traffic) name(m *message) string {
	w := t.run.World
	return fmt.Sprintf("%s from %s to %s, sent at %v", t.names.Which(m.event), w.Name(m.from), w.Name(m.to), moment(m.sent))
}

// arrivalsBefore returns the arrivals of a message before a time.
func (m *message) arrivalsBefore(end time.Duration) []time.Duration {
	return slices.DeleteFunc(slices.Clone(m.arrivals), func(at time.Duration) bool { return at >= end })
}

// isInTime reports whether a message has no fault before a time: it has arrived once and when it was due, or still may.
func (m *message) isInTime(end time.Duration) bool {
	arrivals := m.arrivalsBefore(end)
	if len(arrivals) == 0 {
		return end <= m.due
	}
	return len(arrivals) == 1 && arrivals[0] <= m.due
}

// counterparts returns the messages of a changed run that the run before it has too, by the messages of that one.
//
// A message that the change has moved has another identity. In a list of steps, it is known by the step that sends it.
func counterparts(before, after *traffic) map[*message]*message {
	pairs := make(map[*message]*message)
	type exactly struct {
		identity
		kind string
	}
	pairBy(pairs, before, after, func(t *traffic, m *message) (exactly, bool) { return exactly{m.identity, t.names.Kind(m.event)}, true })
	if before.run.Config.Steps == nil || after.run.Config.Steps == nil {
		return pairs
	}
	pairBy(pairs, before, after, func(t *traffic, m *message) (steplist.Sending, bool) {
		delivery, isListed := conduct.Of(t.run.World).Account().Deliveries[m.event]
		return delivery.Sending(), isListed
	})
	return pairs
}

// pairBy adds pairs of messages that have the same key and no pair yet. Several with one key are paired in their order.
func pairBy[Key comparable](pairs map[*message]*message, before, after *traffic, keyOf func(*traffic, *message) (Key, bool)) {
	isPaired := pairedOf(pairs)
	single := make(map[Key][]*message)
	for _, m := range after.messages {
		key, ok := keyOf(after, m)
		if ok && !isPaired[m] {
			single[key] = append(single[key], m)
		}
	}
	for _, m := range before.messages {
		key, ok := keyOf(before, m)
		if ok && pairs[m] == nil && len(single[key]) > 0 {
			pairs[m], single[key] = single[key][0], single[key][1:]
		}
	}
}

// pairedOf returns the messages of the changed run that have a counterpart.
func pairedOf(pairs map[*message]*message) map[*message]bool {
	isPaired := make(map[*message]bool)
	for _, m := range pairs { //seedbed:allow any order gives the same map
		isPaired[m] = true
	}
	return isPaired
}
