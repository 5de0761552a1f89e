package historyfile

import (
	"cmp"
	"slices"
	"time"

	"seedbed.example/sim/history"
)

// An order compares the order of the lines of a file with the times in it.
//
// Jepsen reads the clock before it adds an event to its history, so its times may go back a little. But
// they never put two operations the other way round, as they do if the files of several clients were
// concatenated, or if the clients have different clocks.
type order struct {
	clients perClient[clientTimes]
	events  uint64
	// guessed has, by their positions, the events that are sorted by another time than their own: one
	// without a time has the latest so far. Nothing ranges over it.
	guessed  map[uint64]time.Duration
	latest   time.Duration
	finished moment // the latest call of an operation that has returned
	index    int64  // of the previous event that has one

	lastCall, lastOK time.Duration
	differs          bool // the times and the lines put a call and an answer in different orders
	contradicts      bool // they differ by more than Jepsen's do, which was noted
}

type clientTimes struct {
	sorted time.Duration // of its previous event in order.times
	last   moment        // its latest event with a time
	after  moment        // order.finished when it made its call

	calling bool // last is the call of its current operation
}

// A moment is the time of an event in a line. It is zero if there is none.
type moment struct {
	at   time.Duration
	line int
}

// add adds the event of a client, and tells the recorder if it contradicts those before it.
func (o *order) add(r *recorder, e *jepsenEvent, line int) {
	if o.guessed == nil {
		o.guessed = make(map[uint64]time.Duration)
	}
	c := o.clients.get(e.client)
	if c == nil {
		c = new(clientTimes)
		o.clients.set(e.client, c)
	}
	const advice = "want the events of all clients in the order in which they happened, with times of one clock"
	switch {
	case !e.timed && e.index >= 0 && e.index < o.index:
		r.doubt("index", line, ":index %d after %d: want the events in the order of their indexes", e.index, o.index)
	case !e.timed || o.contradicts:
	case e.at < c.last.at:
		o.contradicts = true
		r.notef("line %d: :time %d of client %d is before its :time %d in line %d: %s",
			line, e.at, e.client, c.last.at, c.last.line, advice)
	case e.kind != invokeEvent && e.at < c.after.at:
		o.contradicts = true
		r.notef("line %d: by its :time %d this operation returns before the call in line %d, "+
			"but by the order of lines it begins after the return of that: %s", line, e.at, c.after.line, advice)
	}
	o.index = max(o.index, e.index)
	if e.kind == invokeEvent {
		c.after = o.finished
	} else if c.last.at > o.finished.at && c.calling {
		o.finished = c.last
	}
	c.calling = e.timed && e.kind == invokeEvent
	at := o.latest
	if e.timed {
		at, c.last = e.at, moment{e.at, line}
	}
	c.sorted = max(c.sorted, at)
	o.latest = max(o.latest, at)
	if o.events++; c.sorted != e.at {
		o.guessed[o.events] = c.sorted
	}
	switch e.kind {
	case invokeEvent:
		o.differs, o.lastCall = o.differs || c.sorted < o.lastOK, max(o.lastCall, c.sorted)
	case okEvent:
		o.differs, o.lastOK = o.differs || c.sorted < o.lastCall, max(o.lastOK, c.sorted)
	}
}

// byTime returns a history with its events in the order of their times; nil if that makes no difference.
func (o *order) byTime(h *history.History) *history.History {
	if !o.differs {
		return nil
	}
	type event struct {
		position  uint64
		at        time.Duration
		operation int
	}
	events := make([]event, 0, o.events)
	for i, op := range h.Operations() {
		if events = append(events, event{op.Invoked, cmp.Or(o.guessed[op.Invoked], op.Call), i}); op.Returned != 0 {
			events = append(events, event{op.Returned, cmp.Or(o.guessed[op.Returned], op.Return), i})
		}
	}
	slices.SortFunc(events, func(a, b event) int {
		return cmp.Or(cmp.Compare(a.at, b.at), cmp.Compare(a.position, b.position))
	})
	sorted, places := make([]history.Operation, 0, h.Len()), make([]int, h.Len())
	for i, e := range events {
		position := uint64(i + 1)
		op := h.Operations()[e.operation]
		if e.position == op.Invoked {
			op.Invoked = position
			places[e.operation], sorted = len(sorted), append(sorted, op)
		} else {
			sorted[places[e.operation]].Returned = position
		}
	}
	return history.Of(sorted)
}
