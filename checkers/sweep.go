package checkers

import (
	"cmp"
	"math/bits"
	"slices"

	"github.com/anishathalye/porcupine"
)

// A sweep decides whether accesses to a register with few values are linearizable. It goes from one return to the next, and
// keeps the configurations that the register can be in. Each operation takes effect as late as it can (Lowe's just-in-time
// linearization).
//
// Operations of unknown outcome make other searches exponential. But once they have been called, those with the same input
// are interchangeable, and none has to take effect. So they are only a stock, and of two configurations that are otherwise
// equal, the one that has used less of it is enough.
type sweep struct {
	all     []access
	returns []int32
	inputs  []access // the different ones among the operations of unknown outcome
	inputOf []int    // by operation
	left    int      // steps

	// The current pass:
	mode    sweepMode
	width   int  // how many ways to use the stock a position keeps
	inexact bool // it has given up a way, or merged two
	stock   usage
	pending [64]int32 // the operations that are under way, and will return
	slots   uint64    // which of those places are in use
	writes  uint64    // and which have an operation without a condition
	reached []configuration
	first   map[position]int32 // indexes of reached
}

type sweepMode int

const (
	hasty      sweepMode = iota // like cautious, and lets a write take effect early only if an operation needs it at once
	cautious                    // gives up ways beyond the width, so an order that it finds exists
	optimistic                  // merges them, so there is no order if it finds none
)

// A position is the value of the register, and which of the pending operations have taken effect.
type position struct {
	done   uint64
	hidden uint64 // in a hasty pass: the writes that need not take effect, since they may have just before another one
	value  int32
}

// A usage has a number of operations for each input. Configurations share it, so it never changes.
type usage []int32

// A configuration is a way to get to a position.
type configuration struct {
	position
	used     usage // nil if a better way has replaced it
	previous int32 // the index of another way to the same position, or none
}

const (
	mostInputs    = 128 // different ones, of the operations of unknown outcome
	hastyFrontier = 8   // configurations that a hasty pass keeps after a return, times its width
	widestHaste   = 16
)

// newSweep returns nil if the stock has too many inputs.
func newSweep(all []access) *sweep {
	s := &sweep{all: all, returns: byReturn(all), inputOf: make([]int, len(all)), first: make(map[position]int32)}
	for i, a := range all {
		if a.ret != never {
			continue
		}
		a.call = 0
		s.inputOf[i] = slices.Index(s.inputs, a)
		if s.inputOf[i] < 0 {
			s.inputOf[i], s.inputs = len(s.inputs), append(s.inputs, a)
		}
		if len(s.inputs) > mostInputs {
			return nil
		}
	}
	return s
}

// decide makes ever wider passes, until one is conclusive, or the steps or the memory are used up.
func (s *sweep) decide(steps int, a *allowance) (found searchResult) {
	s.left = int(min(int64(steps), a.work))
	defer func(before int) {
		found.steps = before - s.left
		a.spend(found.steps, 0)
	}(s.left)

	for s.mode, s.width = hasty, 1; ; {
		result, at := s.pass(a)
		isConclusive := !s.inexact || (result == porcupine.Illegal) == (s.mode == optimistic)
		switch {
		case result == porcupine.Unknown || isConclusive:
			return searchResult{result: result, reached: at - 1}
		case s.mode == hasty && s.width < widestHaste:
			s.width *= 4
		case s.mode == optimistic:
			s.mode, s.width = cautious, 4*s.width
		case s.mode == hasty:
			s.mode, s.width = optimistic, 1
		default:
			s.mode = optimistic
		}
	}
}

// pass sweeps over the history once. If no configuration is left after a return, it says when that was.
func (s *sweep) pass(a *allowance) (result porcupine.CheckResult, at int64) {
	s.stock, s.slots, s.writes, s.inexact = make(usage, len(s.inputs)), 0, 0, false
	frontier := []configuration{{used: make(usage, len(s.inputs))}}
	called := 0
	for _, i := range s.returns {
		at = s.all[i].ret
		for ; called < len(s.all) && s.all[called].call < at; called++ {
			slot := bits.TrailingZeros64(^s.slots)
			switch {
			case s.all[called].ret == never:
				s.stock[s.inputOf[called]]++
			case slot == len(s.pending):
				return porcupine.Unknown, at
			default:
				s.pending[slot], s.slots = int32(called), s.slots|1<<slot
				if s.all[called].needs == none {
					s.writes |= 1 << slot
				}
			}
		}
		frontier = s.finish(frontier, 1<<slices.Index(s.pending[:], i), a)
		switch {
		case s.left <= 0:
			return porcupine.Unknown, at
		case len(frontier) == 0:
			return porcupine.Illegal, at
		}
	}
	return porcupine.Ok, at
}

// finish returns the configurations in which the operation in a slot has taken effect, and frees the slot.
func (s *sweep) finish(frontier []configuration, slot uint64, a *allowance) []configuration {
	mostReached := a.memory / int64(entryOverhead+4*len(s.inputs)) // each may have its own usage
	for _, c := range s.reached {
		delete(s.first, c.position)
	}
	s.reached = s.reached[:0]
	for _, c := range frontier {
		s.reach(c.position, c.used)
	}
	for i := 0; i < len(s.reached) && s.left > 0; i++ {
		if int64(len(s.reached)) > mostReached || a.ctx.Err() != nil {
			s.left = 0
		}
		if c := s.reached[i]; c.used != nil && c.done&slot == 0 {
			s.expand(c, slot)
		}
	}

	s.slots, s.writes = s.slots&^slot, s.writes&^slot
	s.pending[bits.TrailingZeros64(slot)] = none
	frontier = frontier[:0]
	for _, c := range s.reached {
		if c.used != nil && (c.done|c.hidden)&slot != 0 {
			c.done, c.hidden = c.done&^slot, c.hidden&^slot
			frontier = append(frontier, c)
		}
	}

	// With many clients there are millions, and those that have got furthest with the least are mostly enough.
	if most := hastyFrontier * s.width; s.mode == hasty && len(frontier) > most {
		slices.SortStableFunc(frontier, func(a, b configuration) int {
			return cmp.Or(s.compare(a.used, b.used), bits.OnesCount64(b.done|b.hidden)-bits.OnesCount64(a.done|a.hidden))
		})
		frontier, s.inexact = frontier[:most], true
	}
	return frontier
}

// expand lets one further operation take effect, in all ways, while the one in a slot returns.
func (s *sweep) expand(c configuration, returning uint64) {
	for open := s.slots &^ c.done; open != 0; open &= open - 1 {
		slot, next := open&-open, &s.all[s.pending[bits.TrailingZeros64(open)]]
		mayWait := slot != returning && next.needs == none
		if next.fits(c.value) && !(mayWait && s.skips(c.position, next)) {
			s.reach(s.after(c.position, next, slot), c.used)
		}
	}
	for i := range s.inputs {
		next := &s.inputs[i]
		if c.used[i] == s.stock[i] || !next.fits(c.value) || next.sets == c.value || s.skips(c.position, next) {
			continue
		}
		used := slices.Clone(c.used)
		used[i]++
		s.reach(s.after(c.position, next, 0), used)
	}
}

// after returns the position after an operation in a slot, or with 0 after one from the stock.
func (s *sweep) after(p position, next *access, slot uint64) position {
	if s.mode == hasty && next.needs == none {
		p.hidden = s.writes
	}
	p.done, p.value = p.done|slot, next.sets
	p.hidden &^= p.done
	return p
}

// skips reports whether a hasty pass leaves out an operation, because its value lets no pending one take effect.
func (s *sweep) skips(p position, next *access) bool {
	if s.mode != hasty {
		return false
	}
	for open := s.slots &^ p.done; open != 0; open &= open - 1 {
		waiting := &s.all[s.pending[bits.TrailingZeros64(open)]]
		if waiting.fits(next.sets) && !waiting.fits(p.value) {
			return false
		}
	}
	s.inexact = true
	return true
}

// reach adds a way to a position, unless one is known that is as good.
func (s *sweep) reach(p position, used usage) {
	s.left-- // each attempt is a step, since one configuration may lead to a hundred others

	// An operation that changes nothing can only gain by taking effect at once.
	for open := s.slots &^ p.done; open != 0; open &= open - 1 {
		next := &s.all[s.pending[bits.TrailingZeros64(open)]]
		if next.sets == none && next.fits(p.value) {
			p.done |= open & -open
		}
	}

	head, known := s.first[p]
	if !known {
		head = none
	}
	var worst *configuration
	ways := 0
	for link := &head; *link != none; {
		other := &s.reached[*link]
		switch {
		case other.used != nil && other.used.isWithin(used):
			return
		case other.used == nil || used.isWithin(other.used):
			other.used, *link = nil, other.previous
			continue
		case worst == nil || s.compare(other.used, worst.used) > 0:
			worst = other
		}
		ways, link = ways+1, &other.previous
	}
	s.left -= ways / 4

	if ways >= s.width {
		s.inexact = true
		if s.mode == optimistic {
			used = used.least(worst.used)
		} else if s.compare(used, worst.used) >= 0 {
			return
		}
		worst.used = nil
	}
	s.first[p] = int32(len(s.reached))
	s.reached = append(s.reached, configuration{p, used, head})
}

// compare says which of two usages is likely to be worse. A write can do all that a compare-and-swap can.
func (s *sweep) compare(a, b usage) int {
	difference := int32(0)
	for i := range a {
		difference += a[i] - b[i]
		if s.inputs[i].needs == none {
			difference += 2 * (a[i] - b[i])
		}
	}
	return cmp.Compare(difference, 0)
}

// isWithin reports whether u has no more of any input than another usage.
func (u usage) isWithin(other usage) bool {
	for i := range u {
		if u[i] > other[i] {
			return false
		}
	}
	return true
}

// least returns what two usages have in common.
func (u usage) least(other usage) usage {
	common := slices.Clone(u)
	for i := range common {
		common[i] = min(u[i], other[i])
	}
	return common
}
