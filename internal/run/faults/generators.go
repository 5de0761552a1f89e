package faults

import (
	"cmp"
	"slices"
	"time"

	"seedbed.example/internal/core/faultkind"
	"seedbed.example/network"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

var networkGenerators = []generator{
	{kind: faultkind.Partition, max: 3, make: func(d *draw) Fault {
		if d.shape.Nodes < 2 {
			return nil
		}
		a, b := d.split(0)
		return Partition{Groups: [][]sim.NodeID{a, b}}
	}},
	{kind: faultkind.Isolate, max: 3, make: func(d *draw) Fault {
		if d.shape.Nodes < 2 {
			return nil
		}
		return Isolate{d.node()}
	}},
	{kind: faultkind.OneWay, max: 3, make: func(d *draw) Fault {
		if d.shape.Nodes < 2 {
			return nil
		}
		node := d.node()
		if others := d.others(node); d.N(2) == 0 {
			return OneWay{From: []sim.NodeID{node}, To: others}
		} else {
			return OneWay{From: others, To: []sim.NodeID{node}}
		}
	}},
	{kind: faultkind.Bridge, max: 1, make: func(d *draw) Fault {
		if d.shape.Nodes < 3 {
			return nil
		}
		node := d.node()
		left, right := d.split(node)
		return Bridge{left, right, node}
	}},
	{kind: faultkind.Ring, max: 1, make: func(d *draw) Fault {
		if d.shape.Nodes < 4 {
			return nil
		}
		return Ring{d.others(0)}
	}},
	{kind: faultkind.Mute, max: 2, make: func(d *draw) Fault {
		if len(d.shape.Kinds) == 0 {
			return nil
		}
		return Mute{d.node(), []string{d.messageKind()}}
	}},
	{kind: faultkind.Loss, max: 2, make: func(d *draw) Fault {
		rate, kinds := d.messages(20 * choice.Percent)
		return Loss{rate, kinds}
	}},
	{kind: faultkind.Duplicate, max: 2, make: func(d *draw) Fault {
		rate, kinds := d.messages(30 * choice.Percent)
		return Duplicate{rate, kinds}
	}},
	{kind: faultkind.Corrupt, max: 1, make: func(d *draw) Fault {
		rate, kinds := d.messages(10 * choice.Percent)
		return Corrupt{rate, kinds}
	}},
	{kind: faultkind.Reorder, max: 2, make: func(d *draw) Fault {
		rate, kinds := d.messages(40 * choice.Percent)
		return Reorder{rate, kinds}
	}},
	{kind: faultkind.Delay, max: 2, make: func(d *draw) Fault {
		rate, kinds := d.messages(20 * choice.Percent)
		return Delay{rate, Duration(d.between(10*time.Millisecond, time.Second)), kinds}
	}},
	{kind: faultkind.Clog, max: 2, make: func(d *draw) Fault {
		from := d.node()
		others := d.others(from)
		if len(others) == 0 {
			return nil
		}
		return Clog{From: from, To: others[d.N(uint64(len(others)))]}
	}},
	{kind: faultkind.Bandwidth, max: 1, make: func(d *draw) Fault { return Bandwidth{1000 * int64(20+d.N(981))} }},
	{kind: faultkind.Latency, max: 1, make: func(d *draw) Fault {
		f := Latency{Model: d.latency()}
		if d.shape.Nodes > 1 && d.N(2) == 1 { // a distant region
			f.From, f.To = d.split(0)
		}
		return f
	}},
	{kind: faultkind.Ordered, each: wholeCluster, make: func(*draw) Fault { return Ordered{} }},
}

// latency draws a latency with a typical value of 1 to 60 milliseconds: from a
// good local network to a connection between continents.
func (d *draw) latency() network.Latency {
	typical := time.Millisecond * time.Duration(1+min(d.N(60), d.N(60)))
	switch d.N(4) {
	case 0:
		return network.Exponential(typical/2, typical)
	case 1:
		return network.LogNormal(typical, int(10*(1+d.N(15))))
	case 2:
		return network.Uniform(0, 2*typical)
	default:
		return network.Constant(typical)
	}
}

var powerLoss = generator{kind: faultkind.PowerLoss, each: wholeCluster, make: func(d *draw) Fault {
	return PowerLoss{Lose: d.upTo(choice.Always), Tear: d.upTo(choice.Always / 2), Reorder: d.N(2) == 1}
}}

var pauses = generator{kind: faultkind.Pause, max: 3, make: func(d *draw) Fault { return Pause{d.node()} }}

var crashGenerators = []generator{
	{kind: faultkind.Crash, max: 6, make: func(d *draw) Fault { return Crash{d.victims()} }},
	{kind: faultkind.Point, max: 4, make: func(d *draw) Fault {
		f := Point{Node: d.node(), Times: int(1 + d.N(4)*d.N(4)), Then: string(pointActions[d.N(2)])}
		switch messages := len(d.shape.Kinds); {
		case messages+len(d.shape.Points) == 0:
			return nil
		case len(d.shape.Points) == 0 || messages > 0 && d.N(2) == 0:
			f.Sends = d.messageKind()
		default:
			f.Passes = d.shape.Points[d.N(uint64(len(d.shape.Points)))]
		}
		f.Nodes = d.victimsWith(f.Node)
		f.Lasts = Duration(d.between(time.Millisecond, []time.Duration{50, 500}[d.N(2)]*time.Millisecond))
		return f
	}},
	powerLoss,
	pauses,
	{kind: faultkind.CrashLoop, max: 1, make: func(d *draw) Fault {
		up := []time.Duration{20, 200, 1000}[d.N(3)] * time.Millisecond
		return CrashLoop{d.node(), Duration(d.between(time.Millisecond, up)), Duration(d.between(time.Millisecond, 200*time.Millisecond))}
	}},
	{kind: faultkind.Slow, max: 1, make: func(d *draw) Fault {
		return Slow{d.node(), Duration(10 * time.Microsecond * time.Duration(1+d.N(200)))}
	}},
}

var buggified = generator{kind: faultkind.Buggify, each: eachAlternative, make: func(d *draw) Fault {
	return Buggify{d.shape.Alternatives[d.index], d.upTo(50 * choice.Percent)}
}}

var diskGenerators = []generator{
	{kind: faultkind.DiskSlow, max: 2, make: func(d *draw) Fault {
		return DiskSlow{d.node(), Duration(d.between(time.Millisecond, 50*time.Millisecond))}
	}},
	{kind: faultkind.SyncFailure, max: 2, make: func(d *draw) Fault { return SyncFailure{d.node(), d.upTo(20 * choice.Percent)} }},
	{kind: faultkind.DiskFull, max: 1, make: func(d *draw) Fault { return DiskFull{d.node()} }},
	{kind: faultkind.BitRot, max: 1, make: damaging(func(d *draw) Fault { return BitRot{Node: d.badDisk, Rate: d.upTo(choice.Percent)} })},
	{kind: faultkind.Unreadable, max: 1, make: damaging(func(d *draw) Fault { return Unreadable{d.badDisk, d.upTo(choice.Percent)} })},
	{kind: faultkind.Misdirect, max: 1, make: damaging(func(d *draw) Fault { return Misdirect{d.badDisk, d.upTo(5 * choice.Percent)} })},
}

// damaging makes no fault if the cluster needs the disks of all nodes.
func damaging(make func(d *draw) Fault) func(d *draw) Fault {
	return func(d *draw) Fault {
		if !d.shape.mayLoseDisk(d.badDisk) {
			return nil
		}
		return make(d)
	}
}

var clockGenerators = []generator{
	{kind: faultkind.ClockJump, max: 2, make: func(d *draw) Fault { return ClockJump{d.node(), d.offset()} }},
	{kind: faultkind.ClockOffset, each: eachNode, make: func(d *draw) Fault { return ClockOffset{d.self(), d.offset()} }},
	{kind: faultkind.ClockDrift, each: eachNode, make: func(d *draw) Fault {
		most := cmp.Or(d.shape.MaxDrift, DefaultMaxDrift)
		steps := min(most, 100)
		ppm := most * (1 + int(d.N(uint64(steps)))) / steps
		if d.N(2) == 1 {
			ppm = -ppm
		}
		return ClockDrift{d.self(), ppm}
	}},
	{kind: faultkind.ClockFreeze, each: eachNode, make: func(d *draw) Fault { return ClockFreeze{d.self()} }},
}

// offset draws the offset of a wall clock.
func (d *draw) offset() Duration {
	by := d.between(time.Millisecond, min(cmp.Or(d.shape.MaxOffset, time.Minute), time.Minute))
	if d.N(2) == 1 {
		by = -by
	}
	return Duration(by)
}

var allGenerators = slices.Concat(networkGenerators, crashGenerators, []generator{buggified}, diskGenerators,
	clockGenerators, deployGenerators, recoveryGenerators(false), connectionGenerators(false), []generator{preemptions},
	databaseGenerators, []generator{apiFailures})
