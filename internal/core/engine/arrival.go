package engine

import (
	"iter"
	"slices"
	"time"
)

// This file lets interceptors move the messages that are in flight.

// An Arrival is one delivery of a [Packet] that waits in the queue or in an inbox.
type Arrival struct {
	At    time.Duration
	Order uint64 // in which the arrivals were queued
	Ref   uint32 // of the packet
}

func (a Arrival) entry() entry { return entry{at: a.At, seq: a.Order, ref: a.Ref, kind: deliverEntry} }

func appendArrival(all []Arrival, e entry) []Arrival {
	if e.kind != deliverEntry {
		return all
	}
	return append(all, Arrival{e.at, e.seq, e.ref})
}

// Arrivals returns those in the queue, in no particular order.
func (w *World) Arrivals() (all []Arrival) {
	w.queue.discard()
	for _, e := range w.queue.heap {
		all = appendArrival(all, e)
	}
	return all
}

// Inbox returns the arrivals that wait until the actor is free.
func (a *Actor) Inbox() (all []Arrival) {
	for i := range a.inbox.len() {
		all = appendArrival(all, a.inbox.at(i))
	}
	return all
}

// Packets returns those that have a delivery left.
func (w *World) Packets() iter.Seq[*Packet] {
	return func(yield func(*Packet) bool) {
		for i := range w.inFlight.values {
			p := &w.inFlight.values[i]
			if p.deliveries > 0 && !yield(p) {
				return
			}
		}
	}
}

// TakeArrivals removes all arrivals from the queue, and returns them in their order. The caller owns them.
func (w *World) TakeArrivals() (all []Arrival) {
	var wakes []entry
	for w.queue.len() > 0 {
		e := w.queue.pop()
		all = appendArrival(all, e)
		if e.kind != deliverEntry {
			wakes = append(wakes, e)
		}
	}
	for _, e := range wakes {
		w.queue.push(e)
	}
	return all
}

// Withdraw removes an arrival from the queue, or from the inbox of its receiver. The caller owns it.
func (w *World) Withdraw(a Arrival) {
	w.queue.discard()
	if i := slices.Index(w.queue.heap, a.entry()); i >= 0 {
		rise(w.queue.heap, i, entry{}) // which comes before all others
		w.queue.pop()
		return
	}
	inbox := &w.Actor(w.Packet(a.Ref).To).inbox
	for i := range inbox.len() {
		if inbox.at(i) == a.entry() {
			inbox.first(i)
			inbox.pop()
			return
		}
	}
}

// Duplicate gives a further delivery of a packet to a caller that owns one, and returns its argument.
func (w *World) Duplicate(ref uint32) uint32 {
	w.Packet(ref).deliveries++
	return ref
}

// Deliver queues a delivery that the caller owns.
func (w *World) Deliver(ref uint32, at time.Duration) {
	w.queue.push(entry{at: at, kind: deliverEntry, ref: ref})
}

// DeliverNext is like Deliver for now. If the receiver is paused or busy, the message is the next that it handles.
func (w *World) DeliverNext(a Arrival) {
	a.At = w.now
	inbox := &w.Actor(w.Packet(a.Ref).To).inbox
	waiting := inbox.len()
	if w.arrives(a.entry()) {
		w.Deliver(a.Ref, w.now) // a handler can't run inside the function that has called this one
	} else if inbox.len() > waiting {
		inbox.first(waiting)
	}
}

// A Flight is a message whose [Operation] an interceptor has changed.
type Flight struct {
	Event     uint64        // the order of its arrival
	Undelayed time.Duration // when it would arrive without the delay of its fate; 0 if its arrival can't be moved
}

// LastFlight returns the message that has just been sent, for a function of [Operation.Done].
func (w *World) LastFlight() Flight { return w.current.flight }

// Hasten lets a message arrive at an earlier time, which must lie in the future. It reports false if the message is due
// by then anyway.
func (w *World) Hasten(flight Flight, at time.Duration) bool {
	heap := w.queue.heap
	i := slices.IndexFunc(heap, func(e entry) bool { return e.seq == flight.Event })
	if i < 0 || heap[i].at <= at {
		return false
	}
	arrival := heap[i]
	arrival.at = at
	rise(heap, i, arrival)
	return true
}

// HastenAll is [World.Hasten] for many messages, whose times are given by [Flight.Event].
func (w *World) HastenAll(times map[uint64]time.Duration) {
	heap := w.queue.heap
	for i, arrival := range heap { // an entry rises only past those that have been looked at
		at, ok := times[arrival.seq]
		if ok && at < arrival.at {
			arrival.at = at
			rise(heap, i, arrival)
		}
	}
}
