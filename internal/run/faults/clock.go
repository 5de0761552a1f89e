package faults

import (
	"cmp"
	"fmt"
	"time"

	"seedbed.example/clock"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// ClockJump steps the wall clock of a node forward or back. When the fault ends
// it steps back by as much.
type ClockJump struct {
	Node sim.NodeID `json:"node" doc:"the node whose wall clock jumps"`
	By   Duration   `json:"by" doc:"how far, negative for back" range:"-876000h..876000h"`
}

func (ClockJump) row() row {
	return row{
		id:        faultkind.ClockJump,
		family:    Clocks,
		summary:   "a wall clock jumps, and later jumps back",
		standsFor: "bad NTP step",
		generator: generator{max: 2, make: func(d *draw) Fault { return ClockJump{d.node(), d.offset()} }},
		worst:     func(node sim.NodeID, _ Shape) Fault { return ClockJump{Node: node, By: century} },
	}
}

// ClockOffset boots a node with a wrong wall clock, which is corrected when the
// fault ends. The entry must begin at 0; use [ClockJump] for later times.
type ClockOffset struct {
	Node sim.NodeID `json:"node" doc:"the node whose wall clock is wrong"`
	By   Duration   `json:"by" doc:"how far it is ahead, negative for behind" range:"-876000h..876000h"`
}

func (ClockOffset) row() row {
	return row{
		id:        faultkind.ClockOffset,
		family:    Clocks,
		summary:   "a node boots with a wrong wall clock",
		standsFor: "empty clock battery",
		effects:   []faultkind.ID{faultkind.ClockJump},
		generator: generator{each: eachNode, make: func(d *draw) Fault { return ClockOffset{d.self(), d.offset()} }},
		worst:     func(node sim.NodeID, _ Shape) Fault { return ClockOffset{Node: node, By: -century} },
	}
}

// ClockDrift makes the wall clock and the monotonic clock of a node run fast,
// or slow if PPM is negative. The drifts of several faults are added, up to
// [clock.MaxDrift].
type ClockDrift struct {
	Node sim.NodeID `json:"node" doc:"the node whose clocks drift, wall and monotonic"`
	PPM  int        `json:"ppm" doc:"drift in parts per million, negative for slow" range:"-200000..200000"`
}

func (ClockDrift) row() row {
	return row{
		id:        faultkind.ClockDrift,
		family:    Clocks,
		summary:   "clock drift: the clocks of a node run fast or slow",
		standsFor: "bad crystal, throttled VM",
		generator: generator{each: eachNode, make: func(d *draw) Fault {
			most := cmp.Or(d.shape.MaxDrift, DefaultMaxDrift)
			steps := min(most, 100)
			ppm := most * (1 + int(d.N(uint64(steps)))) / steps
			if d.N(2) == 1 {
				ppm = -ppm
			}
			return ClockDrift{d.self(), ppm}
		}},
		worst: func(node sim.NodeID, _ Shape) Fault { return ClockDrift{Node: node, PPM: -100_000} },
	}
}

// ClockFreeze stops the wall clock of a node. When the fault ends, the clock
// shows the time that it would show without the fault.
type ClockFreeze struct {
	Node sim.NodeID `json:"node" doc:"the node whose wall clock stops"`
}

func (ClockFreeze) row() row {
	return row{
		id:        faultkind.ClockFreeze,
		family:    Clocks,
		summary:   "a wall clock stops, then catches up",
		standsFor: "hung time service",
		effects:   []faultkind.ID{faultkind.ClockJump},
		generator: generator{each: eachNode, make: func(d *draw) Fault { return ClockFreeze{d.self()} }},
		worst:     func(node sim.NodeID, _ Shape) Fault { return ClockFreeze{Node: node} },
	}
}

func (f ClockJump) String() string {
	if f.By < 0 {
		return fmt.Sprintf("set the wall clock of node %v back by %v", f.Node, -f.By)
	}
	return fmt.Sprintf("set the wall clock of node %v forward by %v", f.Node, f.By)
}
func (f ClockOffset) String() string {
	if f.By < 0 {
		return fmt.Sprintf("boot node %v with its wall clock %v behind", f.Node, -f.By)
	}
	return fmt.Sprintf("boot node %v with its wall clock %v ahead", f.Node, f.By)
}
func (f ClockDrift) String() string {
	if f.PPM < 0 {
		return fmt.Sprintf("let the clocks of node %v run %v slow", f.Node, choice.Rate(-f.PPM))
	}
	return fmt.Sprintf("let the clocks of node %v run %v fast", f.Node, choice.Rate(f.PPM))
}
func (f ClockFreeze) String() string { return fmt.Sprintf("freeze the wall clock of node %v", f.Node) }

func (f ClockJump) inject(in *Injector) func() {
	jump := func(by time.Duration) {
		in.world.AdjustClock(f.Node, func(c *clock.Clock, now time.Duration) { c.Jump(now, by) })
	}
	jump(time.Duration(f.By))
	return func() { jump(-time.Duration(f.By)) }
}

func (f ClockOffset) inject(in *Injector) func() { return ClockJump(f).inject(in) }

func (f ClockDrift) inject(in *Injector) func() {
	return in.add("drift "+f.Node.String(), int64(f.PPM), func(sum int64) {
		in.world.AdjustClock(f.Node, func(c *clock.Clock, now time.Duration) {
			_ = c.SetDrift(now, int(min(max(sum, -clock.MaxDrift), clock.MaxDrift))) // within its range
		})
	})
}

func (f ClockFreeze) inject(in *Injector) func() {
	adjust := func(how func(c *clock.Clock, now time.Duration)) func() {
		return func() { in.world.AdjustClock(f.Node, how) }
	}
	return in.hold(faultkind.ClockFreeze, f.Node, adjust((*clock.Clock).Freeze), adjust((*clock.Clock).Thaw))
}

func (f ClockJump) clockError(time.Duration) (drift int, offset time.Duration) {
	return 0, time.Duration(f.By).Abs()
}

func (f ClockOffset) clockError(time.Duration) (drift int, offset time.Duration) {
	return 0, time.Duration(f.By).Abs()
}

func (f ClockDrift) clockError(length time.Duration) (drift int, offset time.Duration) {
	drift = max(f.PPM, -f.PPM)
	return drift, length / 1_000_000 * time.Duration(drift)
}

func (ClockFreeze) clockError(length time.Duration) (drift int, offset time.Duration) {
	return 0, length
}

// offset draws the offset of a wall clock.
func (d *draw) offset() Duration {
	by := d.between(time.Millisecond, min(cmp.Or(d.shape.MaxOffset, time.Minute), time.Minute))
	if d.N(2) == 1 {
		by = -by
	}
	return Duration(by)
}
