package checkers

import (
	"cmp"
	"slices"

	"github.com/anishathalye/porcupine"

	"seedbed.example/sim/history"
)

// An access is an operation on a register whose values have numbers.
type access struct {
	call, ret int64
	needs     int32 // the value that it has found, or none
	differs   bool  // it has found any other value than that
	sets      int32 // the value that it leaves, or none if it changes nothing
}

// nothing is the number of the state of a register without a value.
const nothing = 0

// accessesOf converts operations on one key, and returns how many values they have. It reports false if there is one that
// no register has, such as an append.
func accessesOf(operations []porcupine.Operation) (all []access, values int, ok bool) {
	numbers := map[history.Output]int32{{}: nothing}
	number := func(value string, found bool) int32 {
		key := history.Output{Value: value, Found: found}
		n, known := numbers[key]
		if !known {
			n = int32(len(numbers))
			numbers[key] = n
		}
		return n
	}
	all = make([]access, len(operations))
	for i := range operations {
		op := &operations[i]
		in := op.Input.(history.Input)
		out, answered := op.Output.(history.Output)
		a := access{call: op.Call, ret: op.Return, needs: none, sets: none}
		switch {
		case in.F == history.Read && answered:
			a.needs = number(out.Value, out.Found)
		case in.F == history.Write:
			a.sets = number(in.Value, true)
		case in.F == history.Delete:
			a.sets = nothing
		case in.F == history.CAS && answered && !out.Applied:
			a.needs, a.differs = number(in.Old, true), true
		case in.F == history.CAS:
			a.needs, a.sets = number(in.Old, true), number(in.Value, true)
		default:
			return nil, 0, false
		}
		all[i] = a
	}
	return all, len(numbers), true
}

// fits reports whether the access can take effect while the register has a value.
func (a *access) fits(value int32) bool { return a.needs == none || (a.needs == value) != a.differs }

// shows returns the value that the register has had just after the access, or none if that is not certain.
func (a *access) shows() int32 {
	switch {
	case a.sets != none:
		return a.sets
	case a.differs:
		return none
	}
	return a.needs
}

// byReturn returns the indexes of the accesses that have returned, in that order.
func byReturn(all []access) []int32 {
	order := make([]int32, 0, len(all))
	for i := range all {
		if all[i].ret != never {
			order = append(order, int32(i))
		}
	}
	slices.SortFunc(order, func(a, b int32) int { return cmp.Compare(all[a].ret, all[b].ret) })
	return order
}

// A staleAnswer is a violation that two operations prove, however often values repeat: one has found a value, although
// the other has shown before that it was gone, and nothing can have brought it back.
type staleAnswer struct {
	observer int32
	witness  int32 // none if nothing has written the value at all
	source   int32 // the last to write it; none for the initial state
}

// findStale returns the first such answer, in a single pass over accesses that are in the order of their calls.
func findStale(all []access, values int) (stale staleAnswer, found bool) {
	// Of the operations that have returned, the one that was called last proves most. If that has shown the same value as
	// the observer, the last one with another value counts. A write is preferred, since it needs no further explanation.
	type witnesses struct{ write, latest, other int32 }
	now, atCall := witnesses{none, none, none}, make([]witnesses, len(all))
	sources := slices.Repeat([]int32{none}, values) // by value: the writer that returns last, of those called so far

	called := int32(0)
	for _, i := range byReturn(all) {
		a := &all[i]
		for ; int(called) < len(all) && all[called].call < a.ret; called++ {
			atCall[called] = now
			next := &all[called]
			if next.sets != none && (sources[next.sets] == none || all[sources[next.sets]].ret < next.ret) {
				sources[next.sets] = called
			}
		}

		if a.needs != none && !a.differs {
			source := sources[a.needs]
			if source == none && a.needs != nothing {
				return staleAnswer{i, none, none}, true
			}
			for _, w := range [...]int32{atCall[i].write, atCall[i].latest, atCall[i].other} {
				if w != none && all[w].shows() != a.needs && (source == none || all[source].ret < all[w].call) {
					return staleAnswer{i, w, source}, true
				}
			}
		}

		if a.needs == none {
			now.write = max(now.write, i)
		}
		switch {
		case a.shows() == none:
		case now.latest == none || all[now.latest].shows() == a.shows():
			now.latest = max(now.latest, i)
		default:
			now.latest, now.other = max(now.latest, i), max(now.other, min(now.latest, i))
		}
	}
	return staleAnswer{}, false
}

// alone returns the operations that show the violation by themselves, or nil if they would need those whose values they
// have found.
func (s staleAnswer) alone(all []access, operations []porcupine.Operation) (few []porcupine.Operation) {
	for _, i := range [...]int32{s.source, s.witness} {
		if i == none {
			continue
		}
		if all[i].needs != none {
			return nil
		}
		few = append(few, operations[i])
	}
	return append(few, operations[s.observer])
}
