package faults

import (
	"errors"
	"fmt"
	"time"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/plugin/watch"
	"seedbed.example/sim"
)

// Point crashes, kills or pauses nodes at a point of the protocol instead of a point
// in time: right after Node has sent its Times-th message of type Sends, or
// when it reaches the point of its code named Passes ([sim.Env.Point]) for the
// Times-th time, which may be in the middle of a handler. It counts from when
// the entry begins, and happens once.
//
// It is for bugs that need a crash within a millisecond, such as between a vote
// and the first entry of the new leader. A crash at a random time happens there
// once in tens of thousands of runs.
type Point struct {
	Node   sim.NodeID   `json:"node" doc:"the node that sends the message or reaches the point"`
	Times  int          `json:"times" doc:"how many messages or passes it takes, counted from when the entry begins" range:"1..1000000000"`
	Sends  string       `json:"sends,omitempty" doc:"message type; either this or passes"`
	Passes string       `json:"passes,omitempty" doc:"name of a point in the code; either this or sends"`
	Then   string       `json:"then" doc:"what happens then" range:"crash|pause|kill"`
	Nodes  []sim.NodeID `json:"nodes" doc:"the nodes that crash, pause or are killed"`
	Lasts  Duration     `json:"lasts" doc:"for how long" range:"1ns..876000h"`
}

func (Point) row() row {
	return row{
		id:        faultkind.Point,
		family:    Machines,
		summary:   "nodes crash, pause or are killed at a point of the protocol instead of a point in time",
		standsFor: "crash at the worst moment",
		takesDown: true,
		lingers:   true,
		generator: generator{max: 4, make: func(d *draw) Fault {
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
		worst: func(node sim.NodeID, s Shape) Fault {
			return Point{
				Node: node, Times: 1, Sends: s.Kinds[0],
				Then: string(faultkind.Pause), Nodes: []sim.NodeID{1, 2, 3}, Lasts: century,
			}
		},
	}
}

// Then is a string because users set it.
func (f Point) then() faultkind.ID { return faultkind.ID(f.Then) }

// pointActions are the values of [Point.Then] that are drawn first: see [Plan.killAtPoints].
var pointActions = []faultkind.ID{faultkind.Crash, faultkind.Pause}

// String implements [Fault].
func (f Point) String() string {
	return fmt.Sprintf("%s %s for %v %s", f.Then, nodes(f.Nodes), f.Lasts, f.moment())
}

// moment says when the fault strikes.
func (f Point) moment() string {
	when := fmt.Sprintf("sends its %s %s", prose.Ordinal(f.Times), f.Sends)
	if f.Passes != "" {
		when = fmt.Sprintf("reaches %q for the %s time", f.Passes, prose.Ordinal(f.Times))
	}
	return fmt.Sprintf("when node %v %s", f.Node, when)
}

func (f Point) inject(in *Injector) func() {
	wait, name := watch.AtSend, f.Sends
	if f.Passes != "" {
		wait, name = watch.AtPoint, f.Passes
	}
	entry := in.current
	return wait(in.world, f.Node, f.Times, name, func(now time.Duration) {
		in.hit(entry, now)
		heal := each(f.Nodes, func(node sim.NodeID) (heal func()) {
			switch f.then() {
			case faultkind.Pause:
				return Pause{node}.inject(in)
			case faultkind.Kill:
				return in.kill(node, now)
			}
			return in.hold(faultkind.Crash, node,
				func() { in.world.CrashAt(now, node) },
				func() { in.restart(node) })
		})
		a := &activeFault{heal: heal}
		in.active = append(in.active, a)
		in.world.At(now+time.Duration(f.Lasts), func() { in.end(a) })
	})
}

func (f Point) check(s Shape) error {
	switch {
	case f.Sends == "" && f.Passes == "":
		return errors.New("sends and passes: both are missing: want a message type or a point of the code, as named in a recorded trace")
	case f.Sends != "" && f.Passes != "":
		return errors.New("sends and passes: both are set: want one of them")
	case f.Passes != "":
		return checkName("passes", f.Passes, s.Points)
	}
	return nil
}
