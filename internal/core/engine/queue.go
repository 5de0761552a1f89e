package engine

import (
	"math/bits"
	"time"
)

// An entry is an event in the queue. It has no pointers, so that moving it needs
// no write barriers, and only four fields, which the compiler keeps in registers.
type entry struct {
	at   time.Duration
	seq  uint64 // orders events of the same time by when they were queued
	ref  uint32 // the number of a packet, timer, action or actor, depending on kind
	kind entryKind
}

type entryKind uint8

const (
	deliverEntry entryKind = iota // ref is a packet
	timerEntry                    // ref is a timer
	actionEntry                   // ref is an action
	wakeEntry                     // ref is an actor that can handle its inbox now
)

// before returns 1 if e comes before other, and 0 otherwise. The number lets the
// caller avoid branches, whose mispredictions would dominate the cost of the heap.
func (e *entry) before(other *entry) int {
	_, borrow := bits.Sub64(e.seq, other.seq, 0)
	_, borrow = bits.Sub64(uint64(e.at), uint64(other.at), borrow)
	return int(borrow)
}

// queue is a 4-ary heap. It is half as deep as a binary heap, and four siblings
// fit in one or two cache lines.
type queue struct {
	heap  []entry
	seq   uint64
	spent bool // heap[0] has been returned by next, and its place is free
}

func (q *queue) len() int { return len(q.heap) }

func (q *queue) push(e entry) {
	e.seq = q.seq
	q.seq++
	q.heap = append(q.heap, e)
	rise(q.heap, len(q.heap)-1, e)
}

// pop removes and returns the earliest event. The queue must not be empty.
func (q *queue) pop() entry {
	last := len(q.heap) - 1
	first, moved := q.heap[0], q.heap[last]
	heap := q.heap[:last]
	q.heap = heap
	if last == 0 {
		return first
	}
	// Move the hole down to the bottom, then put the last event there and move it
	// up. It rarely moves far.
	hole := 0
	for {
		child := 4*hole + 1
		if child+3 >= len(heap) {
			break
		}
		left := child + heap[child+1].before(&heap[child])
		right := child + 2 + heap[child+3].before(&heap[child+2])
		left += (right - left) * heap[right].before(&heap[left])
		heap[hole] = heap[left]
		hole = left
	}
	if child := 4*hole + 1; child < len(heap) {
		least := child
		for c := child + 1; c < len(heap); c++ {
			least += (c - least) * heap[c].before(&heap[least])
		}
		heap[hole] = heap[least]
		hole = least
	}
	rise(heap, hole, moved)
	return first
}

// next returns the earliest event, like pop, but leaves it in its place until replace or discard is called. Most
// handlers send a message, which is due soon and so belongs near that place. No earlier event may be pushed meanwhile.
func (q *queue) next() entry {
	q.spent = true
	return q.heap[0]
}

// discard removes the event that next has returned, if it is still there.
func (q *queue) discard() {
	if q.spent {
		q.spent = false
		q.pop()
	}
}

// replace pushes e, in place of the event that next has returned if that is still there.
func (q *queue) replace(e entry) {
	if !q.spent {
		q.push(e)
		return
	}
	q.spent, e.seq = false, q.seq
	q.seq++
	heap, hole := q.heap, 0
	for child := 1; child < len(heap); child = 4*hole + 1 {
		least := child
		if child+3 < len(heap) {
			four := (*[4]entry)(heap[child:])
			left, right := four[1].before(&four[0]), 2+four[3].before(&four[2])
			least += left + (right-left)*four[right&3].before(&four[left&3])
		} else {
			for c := child + 1; c < len(heap); c++ {
				least += (c - least) * heap[c].before(&heap[least])
			}
		}
		if e.at < heap[least].at { // at the same time, e comes last
			break
		}
		heap[hole] = heap[least]
		hole = least
	}
	heap[hole] = e
}

// removeFunc removes the events for which unwanted returns true. It calls that function once for each event.
func (q *queue) removeFunc(unwanted func(entry) bool) {
	q.discard()
	kept := q.heap[:0]
	for _, e := range q.heap {
		if !unwanted(e) {
			kept = append(kept, e)
			rise(kept, len(kept)-1, e)
		}
	}
	q.heap = kept
}

// rise puts e into its place on the path from hole to the root.
func rise(heap []entry, hole int, e entry) {
	for hole > 0 {
		parent := (hole - 1) / 4
		if e.before(&heap[parent]) == 0 {
			break
		}
		heap[hole] = heap[parent]
		hole = parent
	}
	heap[hole] = e
}
