package figures

import (
	"cmp"
	"strconv"
	"time"

	"seedbed.example/internal/base/sorted"
	"seedbed.example/internal/plugin/watch"
	"seedbed.example/sim/history"
)

// measureOperations adds the figures that clients see.
func (m *Meter) measureOperations(isAnswered func(*history.Operation) bool) {
	if len(m.called) == 0 {
		return
	}
	m.totals[unanswered] = 0
	var answers []time.Duration
	for i := range m.called {
		op := &m.called[i]
		if isAnswered(op) {
			m.operations++
			answers = append(answers, op.Return)
		} else {
			m.count(part{unanswered, op.Outcome.String(), "client " + strconv.Itoa(op.Client)}, 1)
		}
		// A timeout counts too. Otherwise the latency would fall when the slowest operations become even slower.
		if op.Returned != 0 {
			m.samples[latency] = append(m.samples[latency], sample{int64(op.Return - op.Call), op.Call})
		}
	}
	fault, hadFault := watch.Examined(m.world).FirstFault()
	if hadFault {
		sorted.Func(answers, cmp.Compare)
		m.samples[recovery] = []sample{longestWait(m.called, answers, fault)}
	}
}

// longestWait returns the longest period after a fault in which clients wanted an answer, and none got one. A period
// begins with the previous answer, or with the next call if all clients were idle then. It goes on if a client gives up,
// but the pause before the attempt that succeeds does not count, since the system may have been ready all that time.
//
// The operations are in the order of their calls, and the answers in that of their times.
func longestWait(operations []history.Operation, answers []time.Duration, fault time.Duration) (longest sample) {
	var lastReturn time.Duration // ends the period after the last answer
	for i := range operations {
		lastReturn = max(lastReturn, operations[i].Return)
	}
	previous := fault
	for _, answer := range append(answers, lastReturn) {
		if answer <= previous {
			continue
		}
		// An operation that has never returned is one of a client that has crashed, and waits for nothing.
		for operations[0].Return <= previous {
			operations = operations[1:]
		}
		from := max(previous, operations[0].Call)
		wait := answer - from - lastPause(operations, from, answer)
		if int64(wait) > longest.value {
			longest = sample{int64(wait), from}
		}
		previous = answer
	}
	return longest
}

// lastPause returns the length of the last time between from and to in which no operation was in progress, or 0.
func lastPause(operations []history.Operation, from, to time.Duration) (pause time.Duration) {
	busyUntil := from
	for i := 0; i < len(operations) && busyUntil < to; i++ {
		op := &operations[i]
		if op.Return < op.Call { // it has never returned
			continue
		}
		if op.Call > busyUntil {
			pause = op.Call - busyUntil
		}
		busyUntil = max(busyUntil, op.Return)
	}
	return pause
}
