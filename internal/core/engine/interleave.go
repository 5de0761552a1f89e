package engine

import (
	"slices"
	"time"
)

// Interleave makes servers that have been busy or paused handle the waiting messages of different senders in any order,
// and up to d apart, as a server does that has a connection with each.
func (w *World) Interleave(d time.Duration) { w.interleave = d }

// Interleaved reports whether a server has had to choose among the messages of several senders.
func (w *World) Interleaved() bool {
	return slices.ContainsFunc(w.Actors(), func(a *Actor) bool { return a.order != nil })
}

// ahead is how many waiting events can overtake those before them.
const ahead = 64

// interleave moves the first waiting event of one of the senders to the front. It returns how long the actor waits
// after it.
func (a *Actor) interleave() time.Duration {
	var senders [ahead]NodeID // 0 is the actor itself, with its timers
	var choices [ahead]int    // the first event of each
	n := 0
next:
	for i := range min(a.inbox.len(), ahead) {
		sender := NodeID(0)
		if e := a.inbox.at(i); e.kind == deliverEntry {
			sender = a.world.inFlight.values[e.ref].From.Node()
		}
		for _, other := range senders[:n] {
			if other == sender {
				continue next
			}
		}
		senders[n], choices[n] = sender, i
		n++
	}
	if n == 1 {
		return 0
	}
	if a.order == nil {
		a.order = a.NewStream("interleave", "")
	}
	draw := a.order
	a.inbox.first(choices[draw.N(uint64(n))])
	return draw.Between(0, a.world.interleave)
}
