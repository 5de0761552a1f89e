package history

import (
	"cmp"
	"fmt"
	"slices"
	"time"
)

// An order compares the order of the lines of a file with the times in it.
//
// Jepsen reads the clock before it adds an event to its history, so its times may go back a little. But
// they never put two operations the other way round, as they do if the files of several clients were
// concatenated, or if the clients have different clocks.
type order struct {
	clients  map[int]clientTimes // nothing ranges over it
	times    []time.Duration     // of each event; for one without a time, the latest so far
	latest   time.Duration
	finished moment // the latest call of an operation that has returned
	index    int64  // of the previous event that has one

	lastCall, lastOK time.Duration
	differs          bool // the times and the lines put a call and an answer in different orders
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

// add adds the event of a client, or returns an error if it contradicts those before it.
func (o *order) add(e ednEvent, line int) error {
	if o.clients == nil {
		o.clients = make(map[int]clientTimes)
	}
	c := o.clients[e.client]
	const advice = "want the events of all clients in the order in which they happened, with times of one clock"
	switch {
	case !e.timed && e.index >= 0 && e.index < o.index:
		return fmt.Errorf(":index %d after %d: want the events in the order of their indexes", e.index, o.index)
	case !e.timed:
	case e.at < c.last.at:
		return fmt.Errorf(":time %d of client %d is before its :time %d in line %d: %s",
			e.at, e.client, c.last.at, c.last.line, advice)
	case e.kind != ":invoke" && e.at < c.after.at:
		return fmt.Errorf("by its :time %d this operation returns before the call in line %d, "+
			"but by the order of lines it begins after the return of that: %s", e.at, c.after.line, advice)
	}
	o.index = max(o.index, e.index)
	if e.kind == ":invoke" {
		c.after = o.finished
	} else if c.last.at > o.finished.at && c.calling {
		o.finished = c.last
	}
	c.calling = e.timed && e.kind == ":invoke"
	at := o.latest
	if e.timed {
		at, c.last = e.at, moment{e.at, line}
	}
	c.sorted = max(c.sorted, at)
	o.clients[e.client], o.latest, o.times = c, max(o.latest, at), append(o.times, c.sorted)
	switch e.kind {
	case ":invoke":
		o.differs, o.lastCall = o.differs || c.sorted < o.lastOK, max(o.lastCall, c.sorted)
	case ":ok":
		o.differs, o.lastOK = o.differs || c.sorted < o.lastCall, max(o.lastOK, c.sorted)
	}
	return nil
}

// byTime returns a history with its events in the order of their times; nil if that makes no difference.
func (o *order) byTime(h *History) *History {
	if !o.differs {
		return nil
	}
	type event struct {
		position  uint64
		operation int
	}
	var events []event
	for i, op := range h.operations {
		if events = append(events, event{op.Invoked, i}); op.Returned != 0 {
			events = append(events, event{op.Returned, i})
		}
	}
	slices.SortFunc(events, func(a, b event) int {
		return cmp.Or(cmp.Compare(o.times[a.position-1], o.times[b.position-1]), cmp.Compare(a.position, b.position))
	})
	sorted, ids := new(History), make([]ID, h.Len())
	for _, e := range events {
		if op := h.operations[e.operation]; e.position == op.Invoked {
			ids[e.operation] = sorted.Invoke(op.Client, op.Call, op.Input)
		} else {
			sorted.Return(ids[e.operation], op.Return, op.Outcome, op.Output)
		}
	}
	return sorted
}
