package faults

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/core/faultkind"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// Crash crashes nodes at the same moment. They lose what they have not synced,
// and restart when the fault ends.
type Crash struct {
	Nodes []sim.NodeID `json:"nodes" doc:"nodes that crash at the same moment"`
}

// Kill ends the processes of nodes at the same moment, with [sim.World.Kill]. They restart when the fault ends, and
// find all that they have written. A later [Crash] can still lose what they have not synced.
type Kill struct {
	Nodes []sim.NodeID `json:"nodes" doc:"nodes whose processes are killed at the same moment"`
}

// CrashLoop crashes a node again and again.
type CrashLoop struct {
	Node sim.NodeID `json:"node" doc:"the node that crashes"`
	Up   Duration   `json:"up" doc:"time from each restart to the next crash" range:"1ms..876000h"`
	Down Duration   `json:"down" doc:"time from each crash to the restart" range:"1ms..876000h"`
}

// Pause pauses a node. Its messages and timers wait until the fault ends. The kernel of a machine goes on: see
// [sim.World.Pause].
type Pause struct {
	Node sim.NodeID `json:"node" doc:"the paused node"`
}

// Slow makes a node take extra time for each event. The extra times of several
// faults are added.
type Slow struct {
	Node     sim.NodeID `json:"node" doc:"the slow node"`
	PerEvent Duration   `json:"perEvent" doc:"extra time for each event" range:"1ns..1h"`
}

// Buggify makes [sim.Env.Buggify] return true in all nodes, at this rate, for
// one name, and likewise Offer of package buggify. The rates of several faults are added.
type Buggify struct {
	Name string      `json:"name" doc:"name given to Env.Buggify or buggify.Offer"`
	Rate choice.Rate `json:"rate" doc:"share of calls that return true"`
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
