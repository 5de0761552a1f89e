package workload

import (
	"cmp"
	"fmt"

	"seedbed.example/internal/base/prose"
	"seedbed.example/sim/history"
)

// Queue is the property that a queue delivers at most once, in any order: each value of a [history.Dequeue] or
// a [history.Drain] comes from an [history.Enqueue] of its own.
//
// Kinds: "unexpected" and "duplicate".
type Queue struct{}

// Checker implements [Property].
func (Queue) Checker() string { return "unordered-queue" }

func (Queue) functions() []history.Function {
	return []history.Function{history.Enqueue, history.Dequeue, history.Drain}
}

func (Queue) check(c *check, operations []*operation) {
	q := newQueue(c, operations)
	for _, m := range each(c, q.messages) {
		left := m.match(func(*operation) bool { return true })
		if left.deliveries == 0 {
			continue
		}
		if extra := left.firstDelivery; c.found("duplicate") {
			c.show("duplicate", fmt.Sprintf("%q was dequeued %d times after %s", abridge(m.value), extra+1,
				prose.Count(extra, "enqueue")), m.deliveries[extra], m.deliveries[extra-1], m.attempt)
		}
		c.count("duplicate", left.deliveries-1)
	}
}

// TotalQueue is the property that a queue delivers at least once, in any order: the value of each acknowledged
// [history.Enqueue] comes out, and nothing that was not enqueued does. Duplicates are counted.
//
// A value is lost if it never came out, although a [history.Drain] or a [history.Dequeue] that found nothing
// was called after its enqueue had returned. If there is none, or if dequeues or drains of unknown outcome can
// have taken all missing values, the verdict is unknown.
//
// Kinds: "lost" and "unexpected".
type TotalQueue struct{}

// Checker implements [Property].
func (TotalQueue) Checker() string { return "total-queue" }

func (TotalQueue) functions() []history.Function { return Queue{}.functions() }

func (TotalQueue) check(c *check, operations []*operation) {
	q := newQueue(c, operations)
	var example *operation
	duplicated, missing, overdue := 0, 0, 0
	for _, m := range each(c, q.messages) {
		duplicated += max(len(m.deliveries)-len(m.enqueues), 0)
		missing += m.match(func(op *operation) bool { return op.Outcome == history.OK }).enqueues
		due := m.match(func(op *operation) bool { return precedes(op, q.emptied) })
		overdue, example = overdue+due.enqueues, cmp.Or(example, due.firstEnqueue)
	}
	c.count("duplicated", duplicated)
	switch {
	case overdue > q.unknownDequeues && !q.unknownDrain:
		if c.found("lost") {
			c.show("lost", q.whyLost(overdue, input(example).Value), q.emptied, example)
		}
		c.count("lost", overdue-q.unknownDequeues-1)
	case overdue > 0:
		c.leaveOpen("%s never came out, but dequeues or drains of unknown outcome may have taken as many",
			prose.LargeCount(overdue, "value"))
	case missing > 0:
		c.leaveOpen("the queue was not drained at the end, and may still have %s", prose.LargeCount(missing, "value"))
	}
}

func (q *queue) whyLost(overdue int, value string) string {
	if q.unknownDequeues == 0 {
		return fmt.Sprintf("an enqueue of %q was acknowledged and never came out, although the queue was emptied",
			abridge(value))
	}
	return fmt.Sprintf("%d acknowledged values never came out, such as %q, although the queue was emptied; "+
		"dequeues of unknown outcome can have taken only %d", overdue, abridge(value), q.unknownDequeues)
}

// A queue is the operations on one key.
type queue struct {
	c        *check
	messages []*message // in the order of their first enqueues
	byValue  map[string]*message
	removals []*operation // dequeues and drains

	emptied         *operation // the last to be called of those that left the queue empty; nil if there is none
	unknownDequeues int
	unknownDrain    bool
}

// A message is a value that clients have tried to enqueue.
type message struct {
	value      string
	attempt    *operation   // the enqueue that can take effect first
	enqueues   []*operation // that did not fail, in the order of their calls
	deliveries []*operation // that an enqueue can explain, in the order of their returns
}

// A remainder is the enqueues and the deliveries of a message that have no partner.
type remainder struct {
	enqueues, deliveries int
	firstEnqueue         *operation
	firstDelivery        int // an index
}

// match pairs as many deliveries as possible with the selected enqueues: the earliest with the earliest.
func (m *message) match(selected func(*operation) bool) (left remainder) {
	next := 0
	skip := func() {
		if left.deliveries++; left.deliveries == 1 {
			left.firstDelivery = next
		}
		next++
	}
	for _, enqueue := range m.enqueues {
		if !selected(enqueue) {
			continue
		}
		for next < len(m.deliveries) && !mayAffect(enqueue, m.deliveries[next]) {
			skip()
		}
		if next < len(m.deliveries) {
			next++
		} else {
			left.enqueues, left.firstEnqueue = left.enqueues+1, cmp.Or(left.firstEnqueue, enqueue)
		}
	}
	for next < len(m.deliveries) {
		skip()
	}
	return left
}

func newQueue(c *check, operations []*operation) *queue {
	q := &queue{c: c, byValue: make(map[string]*message, len(operations)/2)}
	acknowledged := 0
	for _, op := range each(c, operations) {
		in := input(op)
		if in.F != history.Enqueue {
			q.addRemoval(op, in.F == history.Drain)
			continue
		}
		m := q.byValue[in.Value]
		if m == nil {
			m = &message{value: in.Value}
			q.byValue[in.Value], q.messages = m, append(q.messages, m)
		}
		if m.attempt = earliestAttempt(m.attempt, op); op.Outcome != history.Failed {
			m.enqueues = append(m.enqueues, op)
		}
		if op.Outcome == history.OK {
			acknowledged++
		}
	}
	c.count("attempted", len(operations)-len(q.removals))
	c.count("acknowledged", acknowledged)
	q.deliver()
	return q
}

func (q *queue) addRemoval(op *operation, drain bool) {
	q.removals = append(q.removals, op)
	switch {
	case op.Outcome == history.Unknown && drain:
		q.unknownDrain = true
	case op.Outcome == history.Unknown:
		q.unknownDequeues++
	case op.Outcome == history.OK && (drain || !output(op).Found):
		q.emptied = op
	}
}

// deliver notes the values that came out, and reports those that are unexpected.
func (q *queue) deliver() {
	c, dequeued := q.c, 0
	for _, op := range each(c, byReturn(c, q.removals)) {
		var values []string
		if input(op).F == history.Drain {
			values = c.elementsOf(op)
		} else if out := output(op); out.Found {
			values = []string{out.Value}
		}
		for _, value := range each(c, values) {
			dequeued++
			m := q.byValue[value]
			if m == nil {
				m = new(message)
			}
			if !mayAffect(m.attempt, op) {
				if c.found("unexpected") {
					c.show("unexpected", fmt.Sprintf("client %d dequeued %q, %s", op.Client, abridge(value),
						whyUnexpected(m.attempt, "enqueued")), op, m.attempt)
				}
				continue
			}
			m.deliveries = append(m.deliveries, op)
		}
	}
	c.count("dequeued", dequeued)
	c.tested = c.tested || dequeued > 0
}
