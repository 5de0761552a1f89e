package workload

import (
	"maps"
	"math/big"
	"math/bits"
	"sort"

	"seedbed.example/internal/base/sorted"
	"seedbed.example/sim/history"
)

// sums are the values that a counter can have in the end: the acknowledged adds, and any of those of unknown outcome.
type sums struct {
	c            *check
	acknowledged big.Int
	least, most  big.Int

	lastAcknowledged, lastUnknown *operation // the adds that returned and were called last; either may be nil

	// To leave out a negative amount is to add its magnitude to the least sum. So each sum is the least one plus a choice
	// of the magnitudes of the adds of unknown outcome.
	magnitudes map[uint64]int // how often each occurs
	choices    []interval     // the sums of such choices, sorted; nil until a read needs them
	tooMany    bool           // the computation of choices was given up
}

// An interval has all integers from first to last.
type interval struct{ first, last uint64 }

// mostIntervals limits the work and the memory for one counter, since to find a sum among any amounts is NP-complete. It
// suffices for 21 adds of unknown outcome whatever their amounts are, and for very many small ones.
const mostIntervals = 1 << 22

func newSums(c *check, operations []*operation) *sums {
	s := &sums{c: c, magnitudes: make(map[uint64]int)}
	var amount big.Int
	for _, op := range each(c, operations) {
		in := input(op)
		if in.F != history.Add || in.Amount == 0 || op.Outcome == history.Failed {
			continue
		}
		amount.SetInt64(in.Amount)
		if op.Outcome == history.OK {
			s.acknowledged.Add(&s.acknowledged, &amount)
			if s.lastAcknowledged == nil || op.Returned > s.lastAcknowledged.Returned {
				s.lastAcknowledged = op
			}
			continue
		}
		if in.Amount < 0 {
			s.least.Add(&s.least, &amount)
		} else {
			s.most.Add(&s.most, &amount)
		}
		s.magnitudes[amount.Abs(&amount).Uint64()]++
		s.lastUnknown = op
	}
	s.least.Add(&s.least, &s.acknowledged)
	s.most.Add(&s.most, &s.acknowledged)
	return s
}

// has reports whether a number is one of the sums, and whether it could tell.
func (s *sums) has(n *big.Int) (isSum, decided bool) {
	if n.Cmp(&s.least) < 0 || n.Cmp(&s.most) > 0 {
		return false, true
	}
	if n.Cmp(&s.least) == 0 || n.Cmp(&s.most) == 0 || n.Cmp(&s.acknowledged) == 0 {
		return true, true
	}
	if s.choices == nil {
		s.computeChoices()
	}
	// Even some of the choices can show that the number is a sum.
	excess := new(big.Int).Sub(n, &s.least)
	at := sort.Search(len(s.choices), func(i int) bool { return s.choices[i].last >= excess.Uint64() })
	isSum = excess.IsUint64() && at < len(s.choices) && s.choices[at].first <= excess.Uint64()
	return isSum, isSum || !s.tooMany
}

// computeChoices begins with the small magnitudes, whose sums soon form one interval that the others only extend.
func (s *sums) computeChoices() {
	s.choices = []interval{{0, 0}}
	work := 0
	for _, magnitude := range each(s.c, sorted.From(maps.Keys(s.magnitudes))) {
		// Groups of 1, 2, 4 and so on, and the rest, can be combined to any number of equal adds.
		left := s.magnitudes[magnitude]
		for group := 1; left > 0; group *= 2 {
			group = min(group, left)
			left -= group
			overflow, amount := bits.Mul64(magnitude, uint64(group))
			_, carry := bits.Add64(s.choices[len(s.choices)-1].last, amount, 0)
			work += 2 * len(s.choices)
			if overflow != 0 || carry != 0 || work > mostIntervals {
				s.tooMany = true
				return
			}
			s.choices = withAndWithout(s.choices, amount)
		}
	}
}

// withAndWithout returns the union of sorted intervals and of the same ones moved up by an amount.
func withAndWithout(intervals []interval, amount uint64) []interval {
	union := make([]interval, 0, 2*len(intervals))
	without, with := intervals, intervals
	for len(with) > 0 { // the last interval of the union is a moved one
		next := interval{with[0].first + amount, with[0].last + amount}
		if len(without) > 0 && without[0].first <= next.first {
			next, without = without[0], without[1:]
		} else {
			with = with[1:]
		}
		end := len(union) - 1
		if end >= 0 && next.first-1 <= union[end].last {
			union[end].last = max(union[end].last, next.last)
		} else {
			union = append(union, next)
		}
	}
	return union
}
