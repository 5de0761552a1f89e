package checkers

import (
	"cmp"
	"context"
	"math"
	"slices"
	"sort"
	"strings"

	"github.com/anishathalye/porcupine"

	"seedbed.example/internal/base/sorted"
	"seedbed.example/sim/history"
)

// zones decides in time O(n log n) whether operations on one register, key or list are
// linearizable, if no value is written twice (Gibbons and Korach, "Testing shared
// memories", 1997, section 4).
//
// Then each answer shows which operation had written last. So the operations form blocks:
// a write, the reads that return its value, and the appends and compare-and-swaps that
// certainly came next, each with its reads. In every order, the operations of a block come
// one after the other, without any of another block between them.
//
// The zone of a block lies between its first return and its last call. If the first return
// comes first, the block takes all of the zone: it is a forward zone, and no other may overlap
// it. Otherwise all its operations can take effect at any one moment in the zone, unless a
// forward zone contains it. If no zones conflict, the history is linearizable.
type zones struct {
	ctx       context.Context
	separator string // between the elements of a list

	// The current question:
	operations []porcupine.Operation
	writes     map[string]int32 // writes and compare-and-swaps by their value
	appends    map[string]int32 // by the value appended
	lengths    []int            // the different lengths of these values
	refused    []int32          // compare-and-swaps that found another value
	repeated   bool             // an operation was repeated after an unknown outcome
	states     []state          // after each operation; the last one is the initial state
	swaps      []int32          // compare-and-swaps that took effect, while their conditions are not examined
	blocks     []zone           // the memory of the next two
	forward    []zone
	backward   []zone

	result   porcupine.CheckResult // if there is no answer yet or no linearization
	conflict []int32               // operations that are not linearizable
}

// A state is what a write, compare-and-swap or append left behind.
type state struct {
	text          string // "" if no operation has shown it
	shownBy       int32  // the first operation that has
	before, after int32  // the states that certainly came directly before and after; none if unknown
	first, last   int32  // of its reads, the first to return and the last to be called; or none
	occurred      bool
	placed        bool // in a block
}

const none = -1

func newZones(separator string) *zones {
	return &zones{ctx: context.Background(), separator: separator,
		writes: make(map[string]int32), appends: make(map[string]int32)}
}

// decide decides whether operations on one key are linearizable. If they are not, it
// also returns a few of them that are not, with all that have written what these read.
// The result is unknown if two operations certainly wrote the same value, if a text can be
// composed of the written values in more than one way, or if there are deletions. It may be
// unknown if a compare-and-swap was refused, or if an operation of unknown outcome was repeated.
func (z *zones) decide(operations []porcupine.Operation) (porcupine.CheckResult, []porcupine.Operation) {
	z.operations, z.result, z.conflict = operations, porcupine.Unknown, nil
	if z.index() && z.observe() && z.formBlocks() && z.fit() && z.fitRefused() {
		return porcupine.Ok, nil
	}
	if z.repeated {
		return porcupine.Unknown, nil // both may have taken effect
	}
	var few []porcupine.Operation
	for _, i := range z.conflict {
		few = append(few, operations[i])
	}
	return z.result, few
}

// index finds out which operations write which values. It reports whether they all differ.
func (z *zones) index() bool {
	clear(z.writes)
	clear(z.appends)
	z.repeated = false
	z.lengths, z.refused, z.swaps = z.lengths[:0], z.refused[:0], z.swaps[:0]
	z.states = slices.Grow(z.states[:0], len(z.operations)+1)[:len(z.operations)+1]
	for i := range z.states {
		z.states[i] = state{before: none, after: none, first: none, last: none}
	}
	z.states[z.initial()].occurred = true
	for i := range z.initial() {
		if z.stopped(i) {
			return false
		}
		op := &z.operations[i]
		in := op.Input.(history.Input)
		written := z.writes
		switch in.F {
		case history.Read:
			continue
		case history.Append:
			written = z.appends
			if !slices.Contains(z.lengths, len(in.Value)) {
				z.lengths = append(z.lengths, len(in.Value))
			}
		case history.CAS:
			if refused(op.Input, op.Output) {
				z.refused = append(z.refused, i)
				continue
			}
		case history.Write:
		default:
			return false
		}
		earlier, twice := written[in.Value]
		switch {
		case in.Value == "", twice && known(op.Output) && known(z.operations[earlier].Output):
			return false
		case twice && !known(op.Output):
			z.repeated = true
			continue
		}
		z.repeated = z.repeated || twice
		written[in.Value] = i
	}
	return true
}

// initial is the index of the initial state.
func (z *zones) initial() int32 { return int32(len(z.operations)) }

// stopped reports, at every few thousandth index, whether the context has ended.
func (z *zones) stopped(i int32) bool { return i%4096 == 4095 && z.ctx.Err() != nil }

// observe finds out from the answers which operations took effect, and which of them
// directly after which other.
func (z *zones) observe() bool {
	for i := range z.initial() {
		if z.stopped(i) {
			return false
		}
		op := &z.operations[i]
		if !known(op.Output) || refused(op.Input, op.Output) {
			continue
		}
		if function(op.Input) != history.Read {
			z.occur(i)
			continue
		}
		at, ok := z.initial(), true
		if out := op.Output.(history.Output); out.Found || out.Value != "" {
			if at, ok = z.find(out.Value, i); !ok {
				return false
			}
		}
		s := &z.states[at]
		if s.first == none || op.Return < z.operations[s.first].Return {
			s.first = i
		}
		if s.last == none || op.Call > z.operations[s.last].Call {
			s.last = i
		}
	}
	for len(z.swaps) > 0 {
		last := len(z.swaps) - 1
		i := z.swaps[last]
		z.swaps = z.swaps[:last]
		if at, ok := z.find(z.operations[i].Input.(history.Input).Old, i); !ok || !z.follow(at, i, i) {
			return false
		}
	}
	return true
}

// occur notes that an operation took effect.
func (z *zones) occur(i int32) {
	if s := &z.states[i]; !s.occurred {
		s.occurred = true
		if function(z.operations[i].Input) == history.CAS {
			z.swaps = append(z.swaps, i)
		}
	}
}

// find returns the state with a text, which an operation has shown.
func (z *zones) find(text string, shownBy int32) (at int32, ok bool) {
	at = none
	for next := int32(none); ; {
		i, rest, ways := z.lastWrite(text)
		if ways > 1 {
			return none, false
		}
		if ways == 0 {
			return none, z.contradict(shownBy)
		}
		z.occur(i)
		s := &z.states[i]
		if s.text != "" && s.text != text { // it would have taken effect twice
			return none, z.contradict(shownBy, s.shownBy)
		}
		if next == none {
			at = i
		} else if !z.follow(i, next, shownBy) {
			return none, false
		}
		if s.text == text {
			return at, true
		}
		s.text, s.shownBy = text, shownBy
		if function(z.operations[i].Input) != history.Append {
			return at, true
		}
		if rest == "" {
			return at, z.follow(z.initial(), i, shownBy)
		}
		next, text = i, rest
	}
}

// lastWrite returns the operation that completes a text, the text before it, and in how
// many ways the text may end.
func (z *zones) lastWrite(text string) (last int32, before string, ways int) {
	if z.separator != "" {
		cut := strings.LastIndex(text, z.separator)
		if i, ok := z.appends[text[cut+1:]]; ok && cut != 0 { // no element is empty
			return i, text[:max(cut, 0)], 1
		}
		return none, "", 0
	}
	if i, ok := z.writes[text]; ok {
		last, ways = i, 1
	}
	for _, length := range z.lengths {
		if cut := len(text) - length; cut >= 0 {
			if i, ok := z.appends[text[cut:]]; ok {
				last, before, ways = i, text[:cut], ways+1
			}
		}
	}
	return last, before, ways
}

// follow notes that the state after one operation came directly after another state. It
// reports whether that is possible.
func (z *zones) follow(before, after, shownBy int32) bool {
	b := &z.states[before]
	if b.after != none && b.after != after {
		return z.contradict(shownBy, b.after, after)
	}
	b.after, z.states[after].before = after, before
	return true
}

// contradict notes that the answers of some operations contradict each other. It returns
// false.
func (z *zones) contradict(operations ...int32) bool {
	z.result, z.conflict = porcupine.Illegal, nil
	needed := make(map[int32]bool)
	for len(operations) > 0 {
		last := len(operations) - 1
		i := operations[last]
		operations = operations[:last]
		if i == none || i == z.initial() || needed[i] {
			continue
		}
		needed[i] = true
		z.conflict = append(z.conflict, i)
		op := &z.operations[i]
		if shown := z.states[i].text != ""; shown && (function(op.Input) == history.Append || !known(op.Output)) {
			operations = append(operations, z.states[i].shownBy)
		}
		for text := observedText(op); text != ""; { // who has written it
			writer, before, ways := z.lastWrite(text)
			if ways == 0 {
				break
			}
			operations, text = append(operations, writer), before
		}
	}
	sorted.Func(z.conflict, cmp.Compare)
	return false
}

// A zone is the time between the first return and the last call of a block's operations.
type zone struct {
	first, last int32 // these operations; none for the initial state
	returned    int64
	called      int64
	start       int32 // the first state
}

// always is the time of the initial state.
const always = math.MinInt64

// formBlocks computes the zones. It reports whether the operations of each block can take
// effect in their order.
func (z *zones) formBlocks() bool {
	blocks := 0
	for i := range z.states {
		if s := &z.states[i]; s.occurred && s.before == none {
			blocks++
		}
	}
	all := slices.Grow(z.blocks[:0], blocks)[:blocks] // the forward ones from its beginning, the others from its end
	z.blocks, z.forward, z.backward = all, all[:0], all[blocks:]
	for start := range z.initial() + 1 {
		if z.stopped(start) {
			return false
		}
		if s := &z.states[start]; !s.occurred || s.before != none {
			continue
		}
		block := zone{first: none, last: none, returned: never, called: always, start: start}
		for at := start; at != none; at = z.states[at].after {
			s := &z.states[at]
			s.placed = true
			if at == z.initial() {
				block.returned = always
			} else if !z.extend(&block, at, at) {
				return false
			}
			if s.first != none && !z.extend(&block, s.first, s.last) {
				return false
			}
		}
		if block.returned < block.called {
			z.forward = append(z.forward, block)
		} else if start != z.initial() {
			z.backward = all[blocks-len(z.backward)-1:]
			z.backward[0] = block
		}
	}
	slices.Reverse(z.backward)
	for i := range z.initial() + 1 {
		if s := &z.states[i]; s.occurred && !s.placed { // compare-and-swaps that need each other's value
			for range z.states {
				i = z.states[i].before
			}
			return z.contradict(i)
		}
	}
	return true
}

// extend adds operations to the end of a block, of which one is the first to return and
// one the last to be called. It reports whether they can take effect after the others.
func (z *zones) extend(block *zone, first, last int32) bool {
	returned, called := z.operations[first].Return, z.operations[last].Call
	if returned < block.called {
		return z.contradict(first, block.last)
	}
	if returned < block.returned {
		block.first, block.returned = first, returned
	}
	if called > block.called {
		block.last, block.called = last, called
	}
	return true
}

// fit reports whether the blocks can take effect one after the other.
func (z *zones) fit() bool {
	slices.SortFunc(z.forward, func(a, b zone) int { return cmp.Compare(a.returned, b.returned) })
	for i := range len(z.forward) - 1 {
		if a, b := &z.forward[i], &z.forward[i+1]; b.returned < a.called {
			return z.contradict(a.first, a.last, b.first, b.last)
		}
	}
	for i := range z.backward {
		b := &z.backward[i]
		if f := z.forwardAt(b.called); f != nil && b.returned < f.called {
			return z.contradict(f.first, f.last, b.first, b.last)
		}
	}
	return true
}

// forwardAt returns the last forward zone that begins before a time, or nil.
func (z *zones) forwardAt(time int64) *zone {
	after := sort.Search(len(z.forward), func(i int) bool { return z.forward[i].returned > time })
	if after == 0 {
		return nil
	}
	return &z.forward[after-1]
}

// fitRefused reports whether each refused compare-and-swap can take effect while there is
// another value than it expects, in one order of the blocks: forward zones in all of their
// time, and other blocks as early as possible. If not, there may be another order.
func (z *zones) fitRefused() bool {
	if len(z.refused) == 0 {
		return true
	}
	begins := make([]int64, len(z.states)) // when each state does
	blocks := slices.Clone(z.forward)
	for _, b := range z.backward {
		moment := b.called
		if f := z.forwardAt(moment); f != nil {
			moment = max(moment, f.called)
		}
		b.returned, b.called = moment, moment
		blocks = append(blocks, b)
	}
	slices.SortStableFunc(blocks, func(a, b zone) int { return cmp.Compare(a.returned, b.returned) })
	ends := make([]int64, len(z.states))
	for i := range blocks {
		next := int64(never)
		if i+1 < len(blocks) {
			next = blocks[i+1].returned
		}
		now := blocks[i].returned
		for at := blocks[i].start; at != none; at = z.states[at].after {
			s := &z.states[at]
			if at != z.initial() {
				now = max(now, z.operations[at].Call)
			}
			begins[at], ends[at] = now, next
			if s.before != none {
				ends[s.before] = now
			}
			if s.last != none {
				now = max(now, z.operations[s.last].Call)
			}
		}
	}
	for _, i := range z.refused {
		op := &z.operations[i]
		expected := op.Input.(history.Input).Old
		at, _, ways := z.lastWrite(expected)
		if ways > 1 {
			return false
		}
		if ways == 0 || !z.states[at].occurred || z.states[at].text != "" && z.states[at].text != expected {
			continue
		}
		if begins[at] < op.Call && op.Return < ends[at] {
			return false
		}
	}
	return true
}
