package faults

import (
	"time"

	"seedbed.example/internal/core/faultkind"
	"seedbed.example/sim/choice"
)

// A reactStyle is a [style] whose faults react. Nothing in it knows a protocol: lengths are parts of the span.
type reactStyle struct {
	name    string
	weight  int
	needs   Reaction // the reaction without which it would be pointless
	servers int      // how many it needs
	rules   func(d *draw) []React
	extras  [][]generator // each is added to half of its runs
	timed   []generator   // are added to all
}

// leadersStyle cuts off each new leader before it can finish what it has begun.
func leadersStyle(d *draw) []React {
	elected := d.reactToAll(among(d, ThenPartition, d.partialCut()), OnBroadcast)
	elected.Rate = among(d, choice.Always, 70*choice.Percent)
	elected.Lately, elected.Lasts = d.partOfSpan(16<<d.N(2)), d.partOfSpan(2<<d.N(2))
	rules := []React{d.inLulls(among(d, ThenPartition, ThenPartition, ThenPartition, ThenOneWay, ThenCrash, ThenPause),
		12+time.Duration(d.N(20)))}
	if d.N(3) > 0 { // otherwise the new leader serves clients, while the old one may still do so
		rules = append(rules, elected)
	}
	if d.N(2) == 1 {
		rules = append(rules, d.lateMessages(ThenHold))
	}
	return rules
}

// quorumsStyle changes the partition in the middle of elections and recoveries, so that each node knows another part.
func quorumsStyle(d *draw) []React {
	change := d.reactToAll(ThenRepartition, OnScarce)
	change.Lasts = d.partOfSpan(4)
	late := d.reactToAll(ThenDelay, OnScarce)
	late.Share, late.Rate, late.Lasts = choice.Always>>d.N(2), 85*choice.Percent, d.partOfSpan(12)
	return []React{change, d.inLulls(ThenPartition, 48), late}
}

// amnesiaStyle restarts a node that has just promised something, while that promise is on its way.
func amnesiaStyle(d *draw) []React {
	restart := d.reactToAll(ThenOutlive, among(d, OnScarce, OnScarce, OnScarce, OnRare))
	restart.Rate, restart.Lasts = 50*choice.Percent, d.partOfSpan(12)
	late := d.reactToAll(ThenDelay, OnScarce)
	late.Lasts = restart.Lasts
	return []React{d.inLulls(d.partialCut(), 16), restart, late}
}

// partialCut returns the reaction by which only some nodes lose their leader, so that it goes on while they elect another.
func (d *draw) partialCut() Reaction {
	if d.shape.Nodes < 3 || !d.allowed.permitsReaction(ThenBridge) {
		return ThenPartition
	}
	return ThenBridge
}

// restartsStyle crashes nodes at certain steps, so briefly that the others go on with what they were doing.
func restartsStyle(d *draw) []React {
	f := d.react(among(d, ThenRestart, ThenRestart, ThenOutlive, ThenReceiver, ThenInterrupt))
	f.Share, f.Rate = choice.Always>>d.N(2), choice.Always>>d.N(3)
	f.Lasts = d.partOfSpan(8 << d.N(5))
	rules := []React{f}
	if d.N(4) == 1 {
		f.Then, f.Disks = ThenInterrupt, true
		f.Share /= 2
		rules = append(rules, f)
	}
	if d.N(2) == 1 {
		rules = append(rules, d.inLulls(ThenPartition, 16))
	}
	return rules
}

// stragglersStyle lets a few messages or clients take much of the run, and outlast any lease.
func stragglersStyle(d *draw) []React {
	rules := []React{d.lateMessages(ThenHold)}
	other := d.lateMessages(among(d, ThenDelay, ThenDuplicate, ThenClientPause, ThenClientCut))
	other.Rate /= 4
	rules = append(rules, other)
	if d.N(4) == 1 {
		rules = append(rules, d.inLulls(ThenPartition, 24))
	}
	return rules
}

var (
	lightJitter = jitterOf(128, 256)               // lets rounds overlap
	heavyJitter = jitterOf(16, 32, 48, 64, 64, 96) // is as long as the timeouts in some runs
)

// jitterOf returns a generator that delays all messages, by up to one of these parts of the span.
func jitterOf(parts ...time.Duration) generator {
	delay := func(d *draw) Fault { return Delay{Rate: choice.Always, By: d.partOfSpan(among(d, parts...))} }
	series := func(d *draw) Plan {
		if d.N(100) == 0 { // benign choices give no faults
			return nil
		}
		return Plan{{Fault: delay(d)}}
	}
	return generator{kind: faultkind.Delay, make: delay, series: series}
}
