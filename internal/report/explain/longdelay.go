package explain

import (
	"fmt"
	"reflect"
	"slices"
	"time"

	"seedbed.example/internal/base/audience"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/run/faults"
	"seedbed.example/sim"
)

// notableDelay is the shortest delay that a protocol may reasonably rule out.
const notableDelay = 200 * time.Millisecond

// longDelay returns a sentence that names Setup.MaxDelay, if the failure needs a fault that has made a message very late,
// or has paused a client for long. Otherwise it returns none.
func (r *run) longDelay(neighbors []Neighbor) []string {
	advice := audience.ForAuthor(" If the protocol assumes that delays are shorter, set Setup.MaxDelay to its bound.")
	var latest, pause time.Duration
	if r.result.Config.Steps != nil {
		latest = r.longestNeededFlight(neighbors)
	}
	for _, e := range r.result.Plan {
		kind := faults.KindOf(e.Fault)
		if place, ok := e.Fault.(faults.Place); ok {
			kind = faultkind.ID(place.Then)
		}
		delays := kind == faultkind.Delay || kind == faultkind.Duplicate || kind == faultkind.Clog || kind == faultkind.Hold
		switch {
		case kind == faultkind.ClientPause && r.needs(e, neighbors):
			pause = max(pause, e.For)
		case delays && latest == 0 && r.needs(e, neighbors):
			latest = r.longestFlight()
		}
	}
	switch {
	case max(latest, pause) < notableDelay:
		return nil
	case pause > latest:
		return []string{fmt.Sprintf("A client pauses for %v.%s", pause, advice)}
	}
	return []string{fmt.Sprintf("The failure needs one message to take %v.%s", latest.Round(time.Millisecond), advice)}
}

// needs reports whether the run has been seen to pass without an entry, or without all of a long plan.
func (r *run) needs(e faults.Entry, neighbors []Neighbor) bool {
	return slices.ContainsFunc(neighbors, func(n Neighbor) bool {
		return n.Passes() && !slices.ContainsFunc(n.Result.Plan, func(kept faults.Entry) bool { return reflect.DeepEqual(kept, e) })
	})
}

// longestFlight returns the longest time that a message with a fault has been on its way before the violation.
func (r *run) longestFlight() (longest time.Duration) {
	underway := make(map[uint64]bool)
	for i := range r.events {
		e := &r.events[i]
		switch {
		case e.At > r.to:
		case e.Kind == sim.SendEvent && e.Effect != "":
			underway[e.ID] = true
		case (e.Kind == sim.DeliverEvent || e.Kind == sim.DropEvent) && e.Cause != 0 && r.event(e.Cause).Effect != "":
			longest = max(longest, e.At-r.event(e.Cause).At)
			delete(underway, e.Cause)
		}
	}
	for sent := range underway { // a timeout may have come first
		longest = max(longest, r.to-r.event(sent).At)
	}
	return longest
}

// longestNeededFlight returns the longest time that a message of a list has taken, if the run passes without that.
// A message that has only waited for a paused server does not count.
func (r *run) longestNeededFlight(neighbors []Neighbor) (longest time.Duration) {
	waited := make(map[uint64]bool) // by the events of their sendings
	for _, m := range r.listedMishaps() {
		waited[m.Event] = m.Kind == steplist.Pause && r.result.World.Client(sim.NodeID(m.Delivery.Node)) == 0
	}
	for i := range r.events {
		e := &r.events[i]
		needed := func(n Neighbor) bool { return n.Passes() && (n.Event == e.ID || n.Event == e.Cause) }
		if e.Kind == sim.DeliverEvent && e.At <= r.to && !waited[e.Cause] && slices.ContainsFunc(neighbors, needed) {
			longest = max(longest, e.At-r.event(e.Cause).At)
		}
	}
	return longest
}
