package faults

import (
	"slices"
	"time"

	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// tempos are the factors by which a plan may have more faults of each kind, and
// shorter ones.
var tempos = []time.Duration{1, 3, 8}

// A draw draws the fields of faults of one kind.
type draw struct {
	*choice.Stream
	shape   Shape
	allowed *Allowance
	tempo   time.Duration // one of tempos
	index   int           // the element of generator.each that the fault is for, or the node whose turn it is, from 0
	badDisk sim.NodeID    // the only node whose synced data may be damaged: no protocol survives more

	// [Allowance.DrawCluster] sets these, since the span of its shape only gives the lengths.
	cluster []sim.NodeID  // the servers to strike
	until   time.Duration // the end of the fault phase
}

// length draws how long a fault lasts: mostly a few election timeouts,
// sometimes longer, and sometimes until the faults are healed, which is 0.
func (d *draw) length() time.Duration {
	switch d.N(6) {
	case 0, 1, 2:
		return d.between(20*time.Millisecond/d.tempo, 500*time.Millisecond/d.tempo)
	case 3, 4:
		return d.between(500*time.Millisecond/d.tempo, d.shape.Span/2/d.tempo)
	default:
		if d.tempo > 1 && d.N(uint64(d.tempo)) > 0 {
			return d.between(20*time.Millisecond/d.tempo, 500*time.Millisecond/d.tempo)
		}
		return 0
	}
}

// between draws a duration in whole milliseconds, which keeps plans readable.
func (d *draw) between(low, high time.Duration) time.Duration {
	const unit = time.Millisecond
	return low/unit*unit + unit*time.Duration(d.N(uint64(max(high-low, 0)/unit)+1))
}

// self returns the node that an entry for the whole run, or a turn, is for.
func (d *draw) self() sim.NodeID { return sim.NodeID(d.index + 1) }

func (d *draw) node() sim.NodeID { return sim.NodeID(1 + d.N(uint64(d.shape.Nodes))) }

// others returns all nodes except one.
func (d *draw) others(one sim.NodeID) []sim.NodeID {
	others := make([]sim.NodeID, 0, d.shape.Nodes)
	for n := range d.shape.Nodes {
		if id := sim.NodeID(n + 1); id != one {
			others = append(others, id)
		}
	}
	return slices.Clip(others)
}

// victims draws nodes that crash together: mostly one, sometimes several or
// all, as in a power failure of a rack.
func (d *draw) victims() []sim.NodeID { return d.victimsWith(d.node()) }

// victimsWith draws nodes that crash together, including one.
func (d *draw) victimsWith(one sim.NodeID) []sim.NodeID {
	switch d.N(6) {
	case 4:
		some, _ := d.split(one)
		return append([]sim.NodeID{one}, some...)
	case 5:
		return append([]sim.NodeID{one}, d.others(one)...)
	default:
		return []sim.NodeID{one}
	}
}

// split draws two groups of all nodes except one, neither empty if possible.
func (d *draw) split(except sim.NodeID) (a, b []sim.NodeID) {
	for _, node := range d.others(except) {
		if d.N(2) == 0 {
			a = append(a, node)
		} else {
			b = append(b, node)
		}
	}
	if len(a) == 0 && len(b) > 1 {
		a, b = b[:1], b[1:]
	}
	if len(b) == 0 && len(a) > 1 {
		a, b = a[1:], a[:1]
	}
	return a, b
}

// upTo draws a rate in tenths of a percent. It is the smaller of two draws, so
// low rates are more likely.
func (d *draw) upTo(limit choice.Rate) choice.Rate {
	const unit = choice.Percent / 10
	n := uint64(limit / unit)
	return unit * (1 + choice.Rate(min(d.N(n), d.N(n))))
}

// messages draws which messages a fault affects, and at which rate: up to limit
// for all messages, or any rate for one type.
func (d *draw) messages(limit choice.Rate) (rate choice.Rate, kinds []string) {
	if len(d.shape.Kinds) > 0 && d.N(2) == 1 {
		return d.upTo(choice.Always), []string{d.messageKind()}
	}
	return d.upTo(limit), nil
}

func (d *draw) messageKind() string { return d.shape.Kinds[d.N(uint64(len(d.shape.Kinds)))] }
