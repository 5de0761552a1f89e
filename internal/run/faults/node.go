package faults

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/core/opkind"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// Crash crashes nodes at the same moment. They lose what they have not synced,
// and restart when the fault ends.
type Crash struct {
	Nodes []sim.NodeID `json:"nodes" doc:"nodes that crash at the same moment"`
}

func (Crash) row() row {
	return row{
		id:        faultkind.Crash,
		family:    Machines,
		summary:   "nodes crash, lose what they have not synced, and restart when the fault ends",
		standsFor: "power failure, kernel panic",
		takesDown: true,
		generator: generator{max: 6, make: func(d *draw) Fault { return Crash{d.victims()} }},
		aim: &aim{
			verb: "crash", lasts: 100 * time.Millisecond,
			before: slices.Concat(changes, outputs, []opkind.ID{opkind.Point}),
			after:  slices.Concat(changes, outputs, []opkind.ID{opkind.Read, opkind.Receive, opkind.Answer}),
			fault:  func(f Place) Fault { return Crash{[]sim.NodeID{f.Node}} },
		},
		worst: func(node sim.NodeID, _ Shape) Fault { return Crash{Nodes: []sim.NodeID{node}} },
	}
}

// Kill ends the processes of nodes at the same moment, with [sim.World.Kill]. They restart when the fault ends, and
// find all that they have written. A later [Crash] can still lose what they have not synced.
type Kill struct {
	Nodes []sim.NodeID `json:"nodes" doc:"nodes whose processes are killed at the same moment"`
}

func (Kill) row() row {
	return row{
		id:        faultkind.Kill,
		family:    Machines,
		summary:   "processes are killed, and restart when the fault ends; the page cache survives",
		standsFor: "kill -9, out-of-memory killer",
		effects:   []faultkind.ID{faultkind.Crash},
		relative:  faultkind.Crash,
		takesDown: true,
		generator: generator{max: 4, make: func(d *draw) Fault { return Kill{d.victims()} }},
		aim: &aim{
			verb: "kill", lasts: 100 * time.Millisecond, lingers: true,
			before: slices.Concat(changes, outputs, []opkind.ID{opkind.Point}),
			after:  slices.Concat(changes, outputs, []opkind.ID{opkind.Answer}),
			fault:  func(f Place) Fault { return Kill{[]sim.NodeID{f.Node}} },
		},
		worst: func(node sim.NodeID, _ Shape) Fault { return Kill{Nodes: []sim.NodeID{node}} },
	}
}

// CrashLoop crashes a node again and again.
type CrashLoop struct {
	Node sim.NodeID `json:"node" doc:"the node that crashes"`
	Up   Duration   `json:"up" doc:"time from each restart to the next crash" range:"1ms..876000h"`
	Down Duration   `json:"down" doc:"time from each crash to the restart" range:"1ms..876000h"`
}

func (CrashLoop) row() row {
	return row{
		id:        faultkind.CrashLoop,
		family:    Machines,
		summary:   "a node crashes repeatedly",
		standsFor: "failing power supply, kernel panic at boot",
		effects:   []faultkind.ID{faultkind.Crash},
		part:      faultkind.Crash,
		takesDown: true,
		generator: generator{max: 1, make: func(d *draw) Fault {
			up := []time.Duration{20, 200, 1000}[d.N(3)] * time.Millisecond
			return CrashLoop{
				Node: d.node(),
				Up:   Duration(d.between(time.Millisecond, up)),
				Down: Duration(d.between(time.Millisecond, 200*time.Millisecond)),
			}
		}},
		worst: func(node sim.NodeID, _ Shape) Fault {
			return CrashLoop{Node: node, Up: Duration(time.Millisecond), Down: century}
		},
	}
}

// Pause pauses a node. Its messages and timers wait until the fault ends. The kernel of a machine goes on: see
// [sim.World.Pause].
type Pause struct {
	Node sim.NodeID `json:"node" doc:"the paused node"`
}

func (Pause) row() row {
	return row{
		id:        faultkind.Pause,
		family:    Machines,
		summary:   "a node pauses while messages wait for it",
		standsFor: "long garbage collection, suspended VM",
		takesDown: true,
		harmless:  true,
		afterBoot: true,
		generator: generator{max: 3, make: func(d *draw) Fault { return Pause{d.node()} }},
		aim: &aim{
			verb: "pause", lasts: 2 * time.Second,
			before: []opkind.ID{opkind.Point},
			after:  outputs,
			fault:  func(f Place) Fault { return Pause{f.Node} },
		},
		worst: func(node sim.NodeID, _ Shape) Fault { return Pause{Node: node} },
	}
}

// Slow makes a node take extra time for each event. The extra times of several
// faults are added.
type Slow struct {
	Node     sim.NodeID `json:"node" doc:"the slow node"`
	PerEvent Duration   `json:"perEvent" doc:"extra time for each event" range:"1ns..1h"`
}

func (Slow) row() row {
	return row{
		id:        faultkind.Slow,
		family:    Machines,
		summary:   "a node takes extra time for each event",
		standsFor: "overloaded or throttled CPU",
		harmless:  true,
		generator: generator{max: 1, make: func(d *draw) Fault {
			return Slow{d.node(), Duration(10 * time.Microsecond * time.Duration(1+d.N(200)))}
		}},
		worst: func(node sim.NodeID, _ Shape) Fault { return Slow{Node: node, PerEvent: hour} },
	}
}

// Buggify makes [sim.Env.Buggify] return true in all nodes, at this rate, for
// one name, and likewise Offer of package buggify. The rates of several faults are added.
type Buggify struct {
	Name string      `json:"name" doc:"name given to Env.Buggify or buggify.Offer"`
	Rate choice.Rate `json:"rate" doc:"share of calls that return true"`
}

func (Buggify) row() row {
	return row{
		id:        faultkind.Buggify,
		family:    Machines,
		summary:   "code takes the rare paths or faults that it offers with Env.Buggify or buggify.Offer",
		standsFor: "small batch, early timer",
		harmless:  true,
		generator: generator{each: eachAlternative, make: func(d *draw) Fault {
			return Buggify{d.shape.Alternatives[d.index], d.upTo(50 * choice.Percent)}
		}},
		worst: func(_ sim.NodeID, s Shape) Fault { return Buggify{Name: s.Alternatives[0], Rate: choice.Always} },
	}
}

func (f Crash) String() string { return "crash " + nodes(f.Nodes) }
func (f Kill) String() string  { return "kill " + nodes(f.Nodes) }
func (f CrashLoop) String() string {
	return fmt.Sprintf("crash node %v repeatedly: up %v, down %v", f.Node, f.Up, f.Down)
}
func (f Pause) String() string { return fmt.Sprintf("pause node %v", f.Node) }
func (f Slow) String() string {
	return fmt.Sprintf("slow down node %v by %v per event", f.Node, f.PerEvent)
}
func (f Buggify) String() string { return fmt.Sprintf("buggify %q at %v", f.Name, f.Rate) }

func (f Crash) inject(in *Injector) func() {
	return each(f.Nodes, func(node sim.NodeID) (heal func()) { return in.down(node) })
}

// down keeps a node down until healed.
func (in *Injector) down(node sim.NodeID) (heal func()) {
	return in.hold(faultkind.Crash, node, func() { in.world.Crash(node) }, func() { in.restart(node) })
}

func (f Kill) inject(in *Injector) func() {
	return each(f.Nodes, func(node sim.NodeID) (heal func()) {
		return in.hold(faultkind.Kill, node, func() { in.world.Kill(node) }, func() { in.restart(node) })
	})
}

// kill is like a [Kill] of one node, but can interrupt its running handler, in which the time is now.
func (in *Injector) kill(node sim.NodeID, now time.Duration) (heal func()) {
	return in.hold(faultkind.Kill, node, func() { in.world.KillAt(now, node) }, func() { in.restart(node) })
}

// restart starts a node, unless another fault keeps it down.
func (in *Injector) restart(node sim.NodeID) {
	if in.held[holding{faultkind.Crash, node}]+in.held[holding{faultkind.Stop, node}]+in.held[holding{faultkind.Kill, node}] == 0 {
		in.world.Restart(node)
	}
}

func (f CrashLoop) inject(in *Injector) func() {
	l := &crashLoop{CrashLoop: f, in: in, ends: in.ends}
	l.crash()
	return l.end
}

// A crashLoop is an active [CrashLoop].
type crashLoop struct {
	CrashLoop
	in      *Injector
	ends    time.Duration
	restart func() // restarts the node; nil while it is up
	ended   bool
}

func (l *crashLoop) crash() {
	if l.ended {
		return
	}
	l.restart = l.in.down(l.Node)
	l.in.world.At(l.in.world.Now()+time.Duration(l.Down), l.run)
}

// run restarts the node and schedules its next crash.
func (l *crashLoop) run() {
	if l.ended {
		return
	}
	l.restart()
	l.restart = nil
	next := l.in.world.Now() + time.Duration(l.Up)
	if next < l.ends {
		l.in.world.CrashAt(next, l.Node) // scheduled ahead, so that it can interrupt a handler
	}
	l.in.world.At(next, l.crash)
}

func (l *crashLoop) end() {
	l.ended = true
	if l.restart != nil {
		l.restart()
	}
}

func (f Pause) inject(in *Injector) func() {
	return in.hold(faultkind.Pause, f.Node,
		func() { in.world.Pause(f.Node) },
		func() { in.world.Resume(f.Node) })
}

func (f Slow) inject(in *Injector) func() {
	return in.add("slow "+f.Node.String(), int64(f.PerEvent), func(sum int64) {
		in.world.Slow(f.Node, time.Duration(sum))
	})
}

func (f Buggify) inject(in *Injector) func() {
	return in.add("buggify "+f.Name, int64(f.Rate), func(sum int64) {
		in.world.Buggify(f.Name, choice.Rate(min(sum, int64(choice.Always))))
	})
}

// each injects a fault into several nodes and returns a function that ends all.
func each(nodes []sim.NodeID, inject func(sim.NodeID) (heal func())) (heal func()) {
	heals := make([]func(), len(nodes))
	for i, node := range nodes {
		heals[i] = inject(node)
	}
	return func() {
		for _, heal := range heals {
			heal()
		}
	}
}

func (f Buggify) check(s Shape) error { return checkName("name", f.Name, s.Alternatives) }

// checkName returns an error if name is not one of the known names. If none are
// known, any name is allowed.
func checkName(parameter, name string, known []string) error {
	if len(known) > 0 && !slices.Contains(known, name) {
		return fmt.Errorf("%s: unknown name %q: want one of %s", parameter, name, strings.Join(known, ", "))
	}
	return nil
}
