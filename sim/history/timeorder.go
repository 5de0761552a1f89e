//seedbed:allow times never go back in a run; elsewhere, several goroutines may read one history

package history

import (
	"cmp"
	"slices"
	"sync"
	"time"
)

// noteTime notes the time of the event that was just recorded. Once a time has gone back, the order of recording is not
// that of the events.
func (h *History) noteTime(now time.Duration, missing bool) {
	if missing {
		now = max(now, h.latest)
	}
	if h.sorted == nil && (now >= h.latest || h.sequence == 1) {
		h.latest = now
		if now <= 0 {
			h.atZero = h.sequence
		}
		return
	}
	recorded := h.operations
	h.sorted = sync.OnceValue(func() []Operation { return sortedByTime(recorded) })
}

// sortedByTime returns a copy of operations in which their order and the positions of their events follow their times.
func sortedByTime(recorded []Operation) []Operation {
	// At the same time calls come first, since nothing says that one operation was over when the other began.
	const call, end = 0, 1
	type event struct {
		at       time.Duration
		kind     int
		op       *Operation
		position *uint64
	}
	operations := slices.Clone(recorded)
	events := make([]event, 0, 2*len(operations))
	for i := range operations {
		op := &operations[i]
		events = append(events, event{op.Call, call, op, &op.Invoked})
		if op.Returned != 0 {
			events = append(events, event{op.Return, end, op, &op.Returned})
		}
	}
	slices.SortFunc(events, func(a, b event) int { return cmp.Compare(*a.position, *b.position) })
	latest := events[0].at
	for i, e := range events {
		latest = max(latest, e.at)
		if e.at < e.op.Call { // see [History.Return]
			events[i].at = latest
		}
	}
	slices.SortStableFunc(events, func(a, b event) int {
		return cmp.Or(cmp.Compare(a.at, b.at), cmp.Compare(a.kind, b.kind))
	})
	for i, e := range events {
		*e.position = uint64(i + 1)
	}
	slices.SortFunc(operations, func(a, b Operation) int { return cmp.Compare(a.Invoked, b.Invoked) })
	return operations
}
