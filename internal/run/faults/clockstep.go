package faults

import (
	"fmt"
	"time"

	"seedbed.example/clock"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/sim"
)

// ClockStep steps the wall clock of a node forward or back for the rest of the run. Unlike a [ClockJump], it is not
// undone when the faults end. Plans have it only with the profile "clockstep", or if [Shape.With] requests it.
type ClockStep struct {
	Node sim.NodeID `json:"node" doc:"the node whose wall clock jumps"`
	By   Duration   `json:"by" doc:"how far, negative for back" range:"-87600h..87600h"`
}

func (ClockStep) row() row {
	return row{
		id:        faultkind.ClockStep,
		family:    Clocks,
		summary:   "a wall clock jumps by seconds or by up to a year, and stays so",
		standsFor: "wrong time server, restored snapshot of a VM",
		onRequest: true,
		effects:   []faultkind.ID{faultkind.ClockJump},
		lingers:   true,
		generator: generator{series: (*draw).steps, make: func(d *draw) Fault {
			return ClockStep{d.node(), d.step()}
		}},
		worst: func(node sim.NodeID, _ Shape) Fault { return ClockStep{Node: node, By: century / 10} },
	}
}

func (f ClockStep) String() string {
	direction := "forward"
	if f.By < 0 {
		direction = "back"
	}
	return fmt.Sprintf("step the wall clock of node %v %s by %s, for good", f.Node, direction, inDays(time.Duration(f.By).Abs()))
}

const day = 24 * time.Hour

// inDays formats a duration, in days if it is several whole ones.
func inDays(d time.Duration) string {
	if d > day && d%day == 0 {
		return fmt.Sprint(int64(d/day), " days")
	}
	return short(d)
}

func (f ClockStep) inject(in *Injector) func() {
	in.world.AdjustClock(f.Node, func(c *clock.Clock, now time.Duration) { c.Jump(now, time.Duration(f.By)) })
	return func() {}
}

func (f ClockStep) clockError(time.Duration) (drift int, offset time.Duration) {
	return 0, time.Duration(f.By).Abs()
}

// stepSizes are just beyond the times after which things commonly expire.
var stepSizes = []time.Duration{
	2 * time.Second, 20 * time.Second, 2 * time.Minute, 20 * time.Minute, 2 * time.Hour, 13 * time.Hour,
	2 * day, 8 * day, 32 * day, 91 * day, 366 * day,
}

// step draws the size of a step, within [Shape.MaxOffset] if possible.
func (d *draw) step() Duration {
	by := stepSizes[d.N(uint64(len(stepSizes)))]
	if d.shape.MaxOffset > 0 {
		by = min(by, d.shape.MaxOffset)
	}
	if d.N(2) == 1 {
		by = -by
	}
	return Duration(by)
}

// steps draws a few steps. Each is that of one machine, or of all that share a wrong time server.
func (d *draw) steps() (plan Plan) {
	for range d.N(4) {
		at, by := d.between(0, d.shape.Span*9/10), d.step()
		stepped := []sim.NodeID{d.node()}
		if d.N(3) == 1 {
			stepped = d.others(0)
		}
		for _, node := range stepped {
			plan = append(plan, Entry{At: at, Fault: ClockStep{node, by}})
		}
	}
	return plan
}

// simpler returns the fault with each of the usual sizes below its own, the smallest first.
func (f ClockStep) simpler() (all []Fault) {
	for _, size := range stepSizes {
		if size >= time.Duration(f.By).Abs() {
			break
		}
		if f.By < 0 {
			size = -size
		}
		all = append(all, ClockStep{f.Node, Duration(size)})
	}
	return all
}
