package sim

import (
	"slices"
	"time"

	"seedbed.example/internal/base/friend"
	"seedbed.example/internal/simnet"
)

// transmit hands a message to the network, with the fate that a watcher has given it. Pass may be nil.
func (a *actor) transmit(now time.Duration, receiver *actor, kind, bytes int, pass *friend.Pass) simnet.Delivery {
	w := a.world
	if pass == nil {
		return w.network.Send(now, int(a.id), int(receiver.id), kind, bytes)
	}
	delivery, undelayed := w.network.SendFated(now, int(a.id), int(receiver.id), kind, bytes, pass.Fate)
	w.lastFlight = friend.Flight{Event: w.queue.seq, Undelayed: undelayed} // its arrival is queued next
	return delivery
}

// LastFlight returns the message that has just been sent, for a function of [friend.Pass.Done].
func (w friendWorld) LastFlight() friend.Flight { return w.lastFlight }

// BusyUntil returns when the last handler of a node ends that has already returned.
func (w friendWorld) BusyUntil(node int) time.Duration { return w.actor(NodeID(node)).busyUntil }

// Hasten lets a message arrive at an earlier time, which must lie in the future. It reports false if the message is due
// by then anyway.
func (w friendWorld) Hasten(flight friend.Flight, at time.Duration) bool {
	heap := w.queue.heap
	i := slices.IndexFunc(heap, func(e event) bool { return e.seq == flight.Event })
	if i < 0 || heap[i].at <= at {
		return false
	}
	arrival := heap[i]
	arrival.at = at
	rise(heap, i, arrival)
	return true
}
