package checkers

import "github.com/anishathalye/porcupine"

// linearizeGreedily searches for a linearization of operations on one key with
// plain backtracking: it appends the first operation that fits, and takes the
// last one back if none fits. Without a memory of failed attempts it soon stops
// trying. But if there is a linearization it almost always finds one, much
// faster than Porcupine.
func linearizeGreedily(model porcupine.Model, operations []porcupine.Operation, a *allowance) bool {
	l := newLinearization(operations, model.Init())
	defer func() { a.spend(l.visits/4, 0) }() // most visits take no step of the model
	for from, turns := l.first(), 1; ; turns++ {
		if turns%4096 == 0 && a.ctx.Err() != nil {
			return false
		}
		end, complete := l.end()
		if complete || l.visits > maxVisits*len(operations) {
			return complete
		}
		if next, after, ok := l.fitting(model, from, end); ok {
			l.push(next, after)
			from = l.first()
		} else if len(l.placed) > 0 {
			from = l.pop()
		} else {
			return false
		}
	}
}

// maxVisits is how often [linearizeGreedily] looks at an operation, on average,
// before it stops trying.
const maxVisits = 50

// A linearization is an order of some operations on one key, while it is built.
type linearization struct {
	operations []porcupine.Operation // by call
	placed     []placed              // in the order found so far
	state      any                   // after the placed operations
	// next and previous link the remaining operations in a ring. Index
	// len(operations) is the start and the end of the ring.
	next, previous []int
	visits         int
}

type placed struct {
	operation int
	before    any // the state before it
}

func newLinearization(operations []porcupine.Operation, state any) *linearization {
	n := len(operations)
	links := make([]int, 2*(n+1))
	l := &linearization{operations: operations, placed: make([]placed, 0, n), state: state, next: links[:n+1], previous: links[n+1:]}
	for i := range n + 1 {
		l.next[i], l.previous[i] = (i+1)%(n+1), (i+n)%(n+1)
	}
	return l
}

// first returns the first remaining operation.
func (l *linearization) first() int { return l.next[len(l.operations)] }

// end returns the first remaining operation that cannot come next, because
// another one returned before its call. The linearization is complete if no
// remaining operation has returned.
func (l *linearization) end() (end int, complete bool) {
	returned := int64(never)
	for end = l.first(); end < len(l.operations) && l.operations[end].Call < returned; end = l.next[end] {
		returned = min(returned, l.operations[end].Return)
		l.visits++
	}
	return end, returned == never
}

// fitting returns the first remaining operation in [from, end) whose answer
// fits the state, and the state after it.
func (l *linearization) fitting(model porcupine.Model, from, end int) (next int, after any, ok bool) {
	for next = from; next != end; next = l.next[next] {
		l.visits++
		op := &l.operations[next]
		if ok, after = model.Step(l.state, op.Input, op.Output); ok {
			return next, after, true
		}
	}
	return 0, nil, false
}

// push appends an operation to the linearization.
func (l *linearization) push(i int, after any) {
	l.placed = append(l.placed, placed{i, l.state})
	l.state = after
	l.next[l.previous[i]], l.previous[l.next[i]] = l.next[i], l.previous[i]
}

// pop takes the last operation back and returns the remaining one after it.
func (l *linearization) pop() int {
	last := l.placed[len(l.placed)-1]
	l.placed = l.placed[:len(l.placed)-1]
	l.state = last.before
	l.next[l.previous[last.operation]], l.previous[l.next[last.operation]] = last.operation, last.operation
	return l.next[last.operation]
}
