package faults

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"seedbed.example/internal/base/sorted"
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
	switch f := e.Fault.(type) {
	case React:
		if s.MaxDown > 0 && (f.MaxDown == 0 || f.MaxDown > s.MaxDown) {
			f.MaxDown = s.MaxDown
		}
		if s.MaxDelay >= time.Millisecond && f.injects(faultkind.Delay) {
			f.Lasts = min(f.Lasts, Duration(s.MaxDelay))
		}
		if s.MaxDelay > 0 && f.holdsUp() {
			f.Timeout = 0
		}
		e.Fault = f
	case Delay:
		if s.MaxDelay > 0 {
			f.By = min(f.By, Duration(s.MaxDelay))
			e.Fault = f
		}
	}
	return e
}

// holdsUp reports whether the strikes keep messages waiting in a way that the network does not cut short.
func (f React) holdsUp() bool { return f.Then == ThenClientPause || f.injects(faultkind.Stall) }

// checkWithin checks those limits, and [Shape.MaxDelay] for the faults that the network does not cut short.
func (e Entry) checkWithin(s Shape) error {
	var delay time.Duration
	switch f := e.Fault.(type) {
	case React:
		if s.MaxDown > 0 && (f.MaxDown == 0 || f.MaxDown > s.MaxDown) {
			return fmt.Errorf("maxDown: %d: want 1 to %d (MaxDown)", f.MaxDown, s.MaxDown)
		}
		if f.holdsUp() {
			delay = time.Duration(f.Lasts)
		}
		if f.holdsUp() && f.Timeout > 0 { // its lengths may grow
			delay = sim.MaxTime
		}
	case ClientPause, Stall:
		delay = cmp.Or(e.For, sim.MaxTime)
	case Place:
		if f.then() == faultkind.Stall {
			delay = time.Duration(f.Lasts)
		}
	}
	if s.MaxDelay > 0 && delay > s.MaxDelay {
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
	return e.For == 0 || at <= e.At+lasts || traitsByFault(e.Fault).lingers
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
	switch f := e.Fault.(type) {
	case Place:
		if a := f.aim(); a != nil {
			return Entry{Fault: a.fault(f)}.down(servers)
		}
		return nil
	case Outage:
		return e.withPlainOutage().down(servers)
	case Partition:
		return slices.Concat(largestFirst(f.withAllNodes(servers).Groups...)[1:]...)
	case Bridge:
		return largestFirst(f.Left, f.Right)[1]
	case OneWay:
		return largestFirst(f.From, f.To)[1]
	case Ring:
		return f.Nodes[min(2, len(f.Nodes)):]
	}
	t := traitsByFault(e.Fault)
	if !t.takesDown {
		return nil
	}
	return t.victimsOf(e.Fault)
}

func largestFirst(groups ...[]sim.NodeID) [][]sim.NodeID {
	groups = slices.Clone(groups)
	sorted.StableFunc(groups, func(a, b []sim.NodeID) int { return len(b) - len(a) })
	return groups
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
	length := max(span-e.At, 0)
	if e.For > 0 {
		length = min(length, e.For)
	}
	switch f := e.Fault.(type) {
	case ClockJump:
		return f.Node, 0, time.Duration(f.By).Abs()
	case ClockStep:
		return f.Node, 0, time.Duration(f.By).Abs()
	case ClockOffset:
		return f.Node, 0, time.Duration(f.By).Abs()
	case ClockFreeze:
		return f.Node, 0, length
	case ClockDrift:
		drift := max(f.PPM, -f.PPM)
		return f.Node, drift, length / 1_000_000 * time.Duration(drift)
	default:
		return 0, 0, 0
	}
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
