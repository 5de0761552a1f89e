package faults

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"seedbed.example/internal/core/faultkind"
	"seedbed.example/sim"
)

// DefaultMaxDrift is the default of [Shape.MaxDrift].
const DefaultMaxDrift = 100_000

// Limit returns the plan without the entries that exceed [Shape.MaxDown], [Shape.MaxDrift] or
// [Shape.MaxOffset], or need a version that [Shape.Versions] lacks. It also spares the nodes of [Shape.Reliable].
// The plan must be sorted.
func Limit(p Plan, s Shape) Plan {
	kept := make(Plan, 0, len(p))
	for _, e := range p {
		e = e.sparing(s).within(s)
		if with := append(kept, e); with.checkLimits(e, s) == nil {
			kept = with
		}
	}
	if len(kept) == 0 {
		return nil
	}
	return kept
}

// checkLimits returns an error if the plan exceeds a limit when e, which is one of its entries,
// begins. Faults that end earlier don't matter then.
func (p Plan) checkLimits(e Entry, s Shape) error {
	e = e.withPlainOutage()
	if err := cmp.Or(e.checkReliable(s), e.checkVersions(s), e.checkWithin(s), p.checkDown(e, s)); err != nil {
		return err
	}
	node, _, _ := e.clockError(s.Span)
	if node == 0 {
		return nil
	}
	drift, offset := p.clockError(node, e.At, s.Span)
	switch {
	case s.MaxDrift > 0 && drift > s.MaxDrift:
		return fmt.Errorf("at %v the clocks of node %v may drift by %d ppm: want at most %d (MaxDrift)", e.At, node, drift, s.MaxDrift)
	case s.MaxOffset > 0 && offset > s.MaxOffset:
		return fmt.Errorf("at %v the wall clock of node %v may be wrong by %v: want at most %v (MaxOffset)", e.At, node, offset, s.MaxOffset)
	}
	return nil
}

// within returns the entry with the limits that it must keep by itself, since they depend on the run.
func (e Entry) within(s Shape) Entry {
	if f, ok := e.Fault.(selfLimiter); ok {
		e.Fault = f.within(s)
	}
	return e
}

// checkWithin checks those limits, and [Shape.MaxDelay] for the faults that the network does not cut short.
func (e Entry) checkWithin(s Shape) error {
	if f, ok := e.Fault.(React); ok && f.exceedsMaxDown(s) {
		return fmt.Errorf("maxDown: %d: want 1 to %d (MaxDown)", f.MaxDown, s.MaxDown)
	}
	f, delays := e.Fault.(delayer)
	if delays && s.MaxDelay > 0 && f.longestDelay(cmp.Or(e.For, sim.MaxTime)) > s.MaxDelay {
		return fmt.Errorf("it may keep messages waiting for longer than %v (MaxDelay): want a shorter fault", s.MaxDelay)
	}
	return nil
}

// checkDown checks [Shape.MaxDown] when e begins, and at each turn of an upgrade while e lasts.
func (p Plan) checkDown(e Entry, s Shape) error {
	if s.MaxDown == 0 {
		return nil
	}
	moments := []time.Duration{e.At}
	for _, other := range p {
		for _, turn := range other.turns() {
			moments = append(moments, turn.At)
		}
	}
	for _, at := range moments {
		if len(Plan{e}.down(at, s.Nodes)) == 0 {
			continue
		}
		if down := p.down(at, s.Nodes); len(down) > s.MaxDown {
			return fmt.Errorf("at %v it may leave %s down, paused or partitioned from the others: "+
				"want at most %d (MaxDown)", at, nodes(down), s.MaxDown)
		}
	}
	return nil
}

// active reports whether the entry may have an effect at a time. A server may halt because of
// its disk, and nobody knows when a [Point] is reached: both last until the faults are healed.
func (e Entry) active(at time.Duration) bool {
	if at < e.At {
		return false
	}
	lasts := e.For
	if stop, ok := e.Fault.(Stop); ok {
		lasts = max(lasts, time.Duration(stop.Grace))
	}
	return e.For == 0 || at <= e.At+lasts || kindOfFault(e.Fault).lingers
}

// down returns the servers that may be down, paused or partitioned from the others.
func (p Plan) down(at time.Duration, servers int) []sim.NodeID {
	var down []sim.NodeID
	for _, e := range p {
		if e.active(at) {
			down = append(down, e.down(servers)...)
		}
		down = append(down, e.turns().down(at, servers)...)
	}
	slices.Sort(down)
	return slices.Compact(down)
}

// down returns the servers that the fault may take down, pause or partition from the others.
// Without them, all others are up and reach each other.
func (e Entry) down(servers int) []sim.NodeID {
	if f, ok := e.Fault.(separator); ok {
		return f.down(servers)
	}
	if !kindOfFault(e.Fault).takesDown {
		return nil
	}
	return victimsOf(e.Fault)
}

// clockError returns by how much faults that are active at a time may change the speed of a
// node's clocks, in parts per million, and its wall clock.
func (p Plan) clockError(node sim.NodeID, at, span time.Duration) (drift int, offset time.Duration) {
	for _, e := range p {
		changed, ppm, by := e.clockError(span)
		if changed != node {
			continue
		}
		if e.active(at) {
			drift += ppm
		}
		if e.active(at) || ppm > 0 && e.At <= at { // the wall clock stays wrong after a drift
			offset = min(offset+by, sim.MaxTime)
		}
	}
	return drift, offset
}

// clockError returns the node whose clocks the fault changes, and by how much until span.
func (e Entry) clockError(span time.Duration) (node sim.NodeID, drift int, offset time.Duration) {
	f, ok := e.Fault.(clockChanger)
	if !ok {
		return 0, 0, 0
	}
	length := max(span-e.At, 0)
	if e.For > 0 {
		length = min(length, e.For)
	}
	drift, offset = f.clockError(length)
	return victimsOf(e.Fault)[0], drift, offset
}

// ClockSpread returns by how much the wall clocks of any two nodes, or of one at two times, may disagree about the age of
// something, after a fault phase of some length. It leaves out steps of a clock, which only a test asks for.
func (in *Injector) ClockSpread(span time.Duration) time.Duration {
	var offsets []time.Duration // by node
	for _, e := range in.plan {
		node, _, offset := e.clockError(span)
		if offset == 0 || KindOf(e.Fault) == faultkind.ClockStep {
			continue
		}
		for len(offsets) <= int(node) {
			offsets = append(offsets, 0)
		}
		offsets[node] = min(offsets[node]+offset, sim.MaxTime/2)
	}
	if len(offsets) < 2 { // no node has the number 0
		return 0
	}
	slices.Sort(offsets)
	return offsets[len(offsets)-1] + offsets[len(offsets)-2]
}

// UndoneOffset returns the largest error of a wall clock that the end of the faults has corrected, or may have.
func (in *Injector) UndoneOffset() (largest time.Duration) {
	undone := slices.DeleteFunc(slices.Clone(in.plan), func(e Entry) bool {
		kind := KindOf(e.Fault)
		return kind != faultkind.ClockJump && kind != faultkind.ClockOffset
	})
	for _, e := range undone {
		node, _, _ := e.clockError(0)
		_, offset := undone.clockError(node, e.At, 0)
		largest = max(largest, offset)
	}
	return largest
}
