package crdt

import "seedbed.example/sim"

// A GCounter is a counter that only grows (section 3.1 of the report). Each replica counts
// what it has added itself. So it is known which of two counts of a replica is newer: the
// larger one.
type GCounter map[sim.NodeID]uint64

// add returns the counter after a replica has added n.
func (c GCounter) add(at sim.NodeID, n uint64) GCounter { return with(c, at, c[at]+n) }

// merge returns the counter with the additions that are in one of the two.
func (c GCounter) merge(other GCounter, r *Rules) GCounter { return union(c, other, r.MergeCounts) }

// Value returns the sum of all additions.
func (c GCounter) Value() uint64 {
	sum := uint64(0)
	for _, n := range c { //seedbed:allow a sum does not depend on the order
		sum += n
	}
	return sum
}

// A PNCounter is a counter that can also shrink. It consists of two that only grow.
// Otherwise the larger of two counts would not be the newer one.
type PNCounter struct{ Added, Subtracted GCounter }

// add returns the counter after a replica has added n, which can be negative.
func (c PNCounter) add(at sim.NodeID, n int64) PNCounter {
	if n < 0 {
		c.Subtracted = c.Subtracted.add(at, uint64(-n))
	} else {
		c.Added = c.Added.add(at, uint64(n))
	}
	return c
}

// merge returns the counter with what was added or subtracted in one of the two.
func (c PNCounter) merge(other PNCounter, r *Rules) PNCounter {
	return PNCounter{c.Added.merge(other.Added, r), c.Subtracted.merge(other.Subtracted, r)}
}

// Value returns the sum of all additions, minus what was subtracted.
func (c PNCounter) Value() int64 { return int64(c.Added.Value()) - int64(c.Subtracted.Value()) }
