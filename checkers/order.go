package checkers

import (
	"cmp"
	"reflect"
	"slices"

	"github.com/anishathalye/porcupine"

	"seedbed.example/models"
)

// An orderSearch decides whether operations have an order that a model allows. It
// assumes nothing about the operations. Like Porcupine, it tries one order after another
// and remembers which beginnings cannot be completed (Lowe, "Testing for
// linearizability", 2017). But it need not place operations of unknown outcome. It places
// as few of them as lead to a state, so they do not make the search much longer.
type orderSearch struct {
	*allowance
	model porcupine.Model

	// The current question: operations by call, and how many steps it may take.
	answered, optional []porcupine.Operation // optional are those that never return
	equal              []int                 // for each optional one, the previous one with the same input and output, or -1
	steps, limit       int                   // steps taken, and their limit

	placed, used bitset // answered and optional operations in the order so far
	deadEnds     map[uint64][]deadEnd
	remembered   int        // words that dead ends take
	meter        stateMeter // of their states

	furthest int64  // the latest return up to which an order was found; it has all operations that returned earlier
	watch    *watch // nil unless a failure is being explained
}

// A watch collects what a search finds out about one operation, and about the time before it.
type watch struct {
	call    int64 // of the operation
	refused []any // the states in which it was impossible

	since   int64
	visited []any          // the states that are possible from then on
	fitted  map[int64]bool // the operations that were possible in some state, by their calls
}

// mostStates is how many states a list of a watch keeps.
const mostStates = 1000

func newOrderSearch(a *allowance, model models.Model) *orderSearch {
	return &orderSearch{allowance: a, model: model.Porcupine}
}

// A deadEnd is a beginning of an order that cannot be completed.
type deadEnd struct {
	first int // of the answered operations that it lacks
	// placed has only the words from that of first to that of the last operation that can come next. So its size does
	// not grow with the length of the history.
	placed bitset
	used   bitset
	state  any
}

// decide decides whether operations are linearizable that begin in a state, within a
// number of steps.
func (s *orderSearch) decide(state any, operations []porcupine.Operation, limit int) porcupine.CheckResult {
	s.spend(len(operations), 0)
	operations = slices.Clone(operations)
	slices.SortFunc(operations, func(a, b porcupine.Operation) int { return cmp.Compare(a.Call, b.Call) })
	s.answered, s.optional, s.equal = s.answered[:0], s.optional[:0], s.equal[:0]
	last := make(map[[2]any]int) // optional operations by input and output
	for _, op := range operations {
		if op.Return != never {
			s.answered = append(s.answered, op)
			continue
		}
		previous := -1
		values := [2]any{op.Input, op.Output}
		if reflect.ValueOf(values).Comparable() {
			if i, found := last[values]; found {
				previous = i
			}
			last[values] = len(s.optional)
		}
		s.optional, s.equal = append(s.optional, op), append(s.equal, previous)
	}
	s.steps, s.limit, s.furthest, s.remembered = 0, limit, 0, 0
	s.meter = stateMeter{}
	s.placed, s.used, s.deadEnds = newBitset(len(s.answered)), newBitset(len(s.optional)), make(map[uint64][]deadEnd)
	switch {
	case s.complete(0, state):
		return porcupine.Ok
	case s.exhausted():
		return porcupine.Unknown
	default:
		return porcupine.Illegal
	}
}

// exhausted reports whether the question needs more steps than there are.
func (s *orderSearch) exhausted() bool { return s.steps >= s.limit || s.work <= 0 }

// complete reports whether the order so far, which leads to a state, can be completed.
// All answered operations before first are placed.
func (s *orderSearch) complete(first int, state any) bool {
	for first < len(s.answered) && s.placed.has(first) {
		first++
	}
	if first == len(s.answered) {
		return true
	}
	end, called := s.firstReturn(first)
	s.furthest = max(s.furthest, end)
	here := deadEnd{first, s.placed[first/64 : (called+63)/64], s.used, state}
	if s.isDeadEnd(here) {
		return false
	}
	ways := []way{{state: state}}
	for n := 0; n < len(ways); n++ {
		if s.watch != nil && end > s.watch.since {
			s.watch.visited = s.with(s.watch.visited, ways[n].state)
		}
		s.used.flip(ways[n].with)
		for i := first; i < len(s.answered) && s.answered[i].Call < end; i++ {
			if s.placed.has(i) {
				continue
			}
			if fits, after := s.step(ways[n].state, &s.answered[i]); fits {
				s.placed.flip([]int{i})
				if s.complete(first, after) {
					return true
				}
				s.placed.flip([]int{i})
			}
		}
		ways = s.extend(ways, n, end)
		s.used.flip(ways[n].with)
		if s.exhausted() {
			return false
		}
	}
	s.remember(here)
	return false
}

// remember stores the order so far as a dead end, unless all dead ends would then take
// more than about 200 MB.
func (s *orderSearch) remember(d deadEnd) {
	const most, each = 200 << 20 / 8, 20 // words, and those besides the sets
	if s.remembered <= most {
		s.remembered += len(d.placed) + len(d.used) + each + s.meter.add(d.state)/8
		d.placed, d.used = slices.Clone(d.placed), slices.Clone(d.used)
		key := s.key(d)
		s.deadEnds[key] = append(s.deadEnds[key], d)
	}
}

// isDeadEnd reports whether the same operations have led to the state before, with the
// same or fewer optional ones. Then the order so far cannot be completed either.
func (s *orderSearch) isDeadEnd(here deadEnd) bool {
	alike := s.deadEnds[s.key(here)]
	s.spend(len(alike)/4, len(here.placed)) // comparing is cheaper than a step
	return slices.ContainsFunc(alike, func(d deadEnd) bool {
		return d.first == here.first && slices.Equal(d.placed, here.placed) &&
			s.used.includes(d.used) && s.model.Equal(d.state, here.state)
	})
}

// key returns a hash of a state and the operations placed.
func (s *orderSearch) key(d deadEnd) uint64 {
	key := (14695981039346656037 ^ uint64(d.first/64)) * 1099511628211
	for _, word := range d.placed {
		key = (key ^ word) * 1099511628211
	}
	if s.model.Hash != nil {
		key ^= s.model.Hash(d.state)
	}
	return key
}

// firstReturn returns the earliest return of the operations that are not placed yet:
// the next operation in the order must have been called before it.
// All answered operations from the index called on were called later.
func (s *orderSearch) firstReturn(first int) (end int64, called int) {
	end = never
	for called = first; called < len(s.answered) && s.answered[called].Call < end; called++ {
		if !s.placed.has(called) {
			end = min(end, s.answered[called].Return)
		}
	}
	return end, called
}

// A way is a state that the order so far leads to together with some optional
// operations.
type way struct {
	state any
	with  []int
}

// extend adds the states to which one more optional operation leads from ways[n]. Of
// optional operations with the same input and output the first is used first.
func (s *orderSearch) extend(ways []way, n int, end int64) []way {
	from := ways[n]
	s.spend(0, len(s.optional)) // those that are skipped take no step
	for i := 0; i < len(s.optional) && s.optional[i].Call < end && !s.exhausted(); i++ {
		if s.used.has(i) || s.equal[i] >= 0 && !s.used.has(s.equal[i]) {
			continue
		}
		if fits, after := s.step(from.state, &s.optional[i]); fits {
			next := way{after, append(slices.Clip(from.with), i)}
			if !slices.ContainsFunc(ways, func(w way) bool { return s.covers(w, next) }) {
				ways = append(ways, next)
			}
		}
	}
	return ways
}

// covers reports whether a way leads to the same state as another one, with no other
// operations than it.
func (s *orderSearch) covers(w, other way) bool {
	s.steps++
	s.spend(1, 0)
	for _, i := range w.with {
		if !slices.Contains(other.with, i) {
			return false
		}
	}
	return s.model.Equal(w.state, other.state)
}

// step is a step of the model.
func (s *orderSearch) step(state any, op *porcupine.Operation) (fits bool, after any) {
	s.steps++
	if s.exhausted() {
		return false, state
	}
	if s.model.StepContext != nil {
		fits, after = s.model.StepContext(s.ctx, state, op.Input, op.Output)
	} else {
		fits, after = s.model.Step(state, op.Input, op.Output)
	}
	// A user's step may be slow, and one that was interrupted may return anything.
	if s.ctx.Err() != nil {
		s.limit = 0
		return false, state
	}
	s.spend(1, sizeOf(state)+sizeOf(op.Output))
	switch {
	case s.watch == nil:
	case fits:
		s.watch.fitted[op.Call] = true
	case op.Call == s.watch.call:
		s.watch.refused = s.with(s.watch.refused, state)
	}
	return fits, after
}

// with adds a state to others, unless it is among them or there are many.
func (s *orderSearch) with(states []any, state any) []any {
	s.spend(len(states)%mostStates, 0) // a full list is not searched
	if len(states) == mostStates || slices.ContainsFunc(states, func(other any) bool { return s.model.Equal(other, state) }) {
		return states
	}
	return append(states, state)
}

// A bitset is a set of small integers.
type bitset []uint64

func newBitset(n int) bitset { return make(bitset, (n+63)/64) }

func (b bitset) has(i int) bool { return b[i/64]&(1<<(i%64)) != 0 }

// flip adds integers that the set lacks, and removes those that it has.
func (b bitset) flip(all []int) {
	for _, i := range all {
		b[i/64] ^= 1 << (i % 64)
	}
}

// includes reports whether the set has all integers of another one of the same size.
func (b bitset) includes(other bitset) bool {
	for i := range b {
		if other[i]&^b[i] != 0 {
			return false
		}
	}
	return true
}
