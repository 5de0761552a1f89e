package faults

import (
	"slices"
	"time"

	"seedbed.example/internal/core/faultkind"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// rollingGenerators are those of the profile "rolling". A generator with a weight makes the fault for one
// node's turn.
var rollingGenerators = []generator{
	{kind: faultkind.Partition, weight: 4, make: cutOff(func(few,
		rest []sim.NodeID) Fault {
		return Partition{Groups: [][]sim.NodeID{few, rest}}
	})},
	{kind: faultkind.OneWay, weight: 1, make: cutOff(func(few, rest []sim.NodeID) Fault { return OneWay{From: few, To: rest} })},
	{kind: faultkind.Loss, each: wholeCluster, make: func(d *draw) Fault {
		if len(d.shape.Kinds) == 0 {
			return nil
		}
		return Loss{choice.Rate(50+d.N(31)) * choice.Percent, []string{d.messageKind()}}
	}},
	crashInTurn,
	powerLoss,
	{kind: faultkind.Pause, weight: 3, make: func(d *draw) Fault { return Pause{d.self()} }},
}

var crashInTurn = generator{kind: faultkind.Crash, weight: 1, make: func(d *draw) Fault {
	return Crash{[]sim.NodeID{d.self()}}
}}

// cutOff makes a fault between at most half of the nodes, including the one whose turn it is, and the rest.
func cutOff(make func(few, rest []sim.NodeID) Fault) func(d *draw) Fault {
	return func(d *draw) Fault {
		if d.shape.Nodes < 2 {
			return nil
		}
		few, rest := []sim.NodeID{d.self()}, d.others(d.self())
		for len(few) < d.shape.Nodes/2 && len(few) != d.shape.MaxDown && d.N(4) > 0 {
			i := int(d.N(uint64(len(rest))))
			few = append(few, rest[i])
			rest = slices.Delete(rest, i, i+1)
		}
		slices.Sort(few)
		return make(few, rest)
	}
}

// turns draws faults of one kind for one node after the other. They do not overlap, so the other nodes
// can often take over before the next one begins.
func (p Profile) turns(source choice.Source, a *Allowance, badDisk sim.NodeID) (plan Plan) {
	shape := a.shape
	var weighted []*generator
	for i := range p.generators {
		if g := &p.generators[i]; g.weight > 0 && g.fits(a) {
			weighted = append(weighted, slices.Repeat([]*generator{g}, g.weight)...)
		}
	}
	if len(weighted) == 0 {
		return nil
	}
	d := &draw{Stream: choice.NewStream(source, "plan", "turns"), shape: shape, allowed: a, tempo: 1, badDisk: badDisk}
	if d.N(100) == 0 { // benign choices give no faults
		return nil
	}
	g := weighted[d.N(uint64(len(weighted)))]
	length := max((shape.Span/time.Duration(8+d.N(9)))>>p.haste, 2*time.Millisecond)
	gap := length * time.Duration(d.N(3)) / 4
	d.index = int(d.N(uint64(shape.Nodes)))
	for at := d.between(0, length); at < shape.Span; d.index = (d.index + 1) % shape.Nodes {
		e := Entry{At: at, For: d.between(length/2, length*3/2), Fault: g.make(d)}
		plan = append(plan, e)
		at += e.For + d.between(time.Millisecond, gap)
	}
	return plan
}
