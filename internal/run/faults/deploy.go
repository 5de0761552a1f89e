package faults

import (
	"fmt"
	"time"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/core/opkind"
	"seedbed.example/internal/plugin/life"
	"seedbed.example/internal/plugin/versions"
	"seedbed.example/sim"
)

// Stop stops the program of a machine gracefully, with [sim.World.Stop]. It starts again when the fault has ended and
// the program has exited.
type Stop struct {
	Node  sim.NodeID `json:"node" doc:"the node whose program gets SIGTERM"`
	Grace Duration   `json:"grace" doc:"time from SIGTERM to SIGKILL" range:"1ns..876000h"`
}

func (Stop) row() row {
	return row{
		id:        faultkind.Stop,
		family:    Machines,
		summary:   "a program gets SIGTERM, and SIGKILL after a grace period; it starts when the fault ends",
		standsFor: "restart by a supervisor, drained host",
		takesDown: true,
		generator: generator{max: 2, needs: hasVersions, make: func(d *draw) Fault {
			programs := d.shape.having(0)
			longest := []time.Duration{time.Second, 50 * time.Millisecond, 30 * time.Second}[d.N(3)]
			f := Stop{programs[d.N(uint64(len(programs)))], Duration(d.between(time.Millisecond, longest))}
			if d.allowed.avoidsKills() {
				f.Grace = fullGrace // a short one is a kill
			}
			return f
		}},
		aim: &aim{
			verb: "stop", lasts: 100 * time.Millisecond,
			after: []opkind.ID{opkind.Answer},
			fault: func(f Place) Fault { return Stop{f.Node, fullGrace} },
		},
	}
}

// Upgrade is a rolling upgrade: one node after the other is stopped gracefully, and started with another of the
// versions of [sim.World.Program] or [sim.World.AddVersions]. Nodes keep their version when the fault ends, so an early
// end leaves mixed versions.
type Upgrade struct {
	Nodes   []sim.NodeID `json:"nodes" doc:"the nodes, in the order of their turns"`
	Version int          `json:"version" doc:"the version that they get; the first is 0" range:"1..1000"`
	Every   Duration     `json:"every" doc:"time from one node's turn to the next" range:"1ms..24h"`
	Grace   Duration     `json:"grace" doc:"time from SIGTERM to SIGKILL; less than every" range:"1ns..24h"`
	Down    Duration     `json:"down,omitempty" doc:"least time until the start; less than every" range:"0s..24h"`
}

func (Upgrade) row() row {
	return row{
		id:        faultkind.Upgrade,
		family:    Machines,
		summary:   "rolling upgrade: servers are stopped in turn, and started in a later version",
		standsFor: "deployment of a new release",
		effects:   []faultkind.ID{faultkind.Stop},
		part:      faultkind.Stop,
		generator: generator{needs: hasVersions, series: (*draw).deployment, make: func(d *draw) Fault {
			if nodes := d.shape.having(1); len(nodes) > 0 {
				return d.wave(d.shuffled(nodes), 1, d.pace(d.shape.Span, len(nodes)))
			}
			return nil
		}},
	}
}

// Rollback is an [Upgrade] to an earlier version. It is a kind of its own because many systems don't allow it.
type Rollback struct {
	Nodes   []sim.NodeID `json:"nodes" doc:"the nodes, in the order of their turns"`
	Version int          `json:"version,omitempty" doc:"the version that they get; the first is 0" range:"0..1000"`
	Every   Duration     `json:"every" doc:"time from one node's turn to the next" range:"1ms..24h"`
	Grace   Duration     `json:"grace" doc:"time from SIGTERM to SIGKILL; less than every" range:"1ns..24h"`
	Down    Duration     `json:"down,omitempty" doc:"least time until the start; less than every" range:"0s..24h"`
}

func (Rollback) row() row {
	return row{
		id:        faultkind.Rollback,
		family:    Machines,
		summary:   "servers are stopped in turn, and started in an earlier version",
		standsFor: "deployment that is undone",
		effects:   []faultkind.ID{faultkind.Upgrade, faultkind.Stop},
		part:      faultkind.Stop,
		generator: generator{needs: hasVersions, make: func(d *draw) Fault {
			if nodes := d.shape.having(1); len(nodes) > 0 {
				return Rollback(d.wave(d.shuffled(nodes), 0, d.pace(d.shape.Span, len(nodes))))
			}
			return nil
		}},
	}
}

func (f Stop) String() string {
	return fmt.Sprintf("stop node %v with SIGTERM, and SIGKILL after %v", f.Node, f.Grace)
}
func (f Upgrade) String() string  { return f.describe("upgrade") }
func (f Rollback) String() string { return Upgrade(f).describe("roll back") }

func (f Upgrade) describe(verb string) string {
	text := fmt.Sprintf("%s node %s to version %d", verb, prose.Join(f.Nodes, ", then node "), f.Version)
	if len(f.Nodes) > 1 {
		text += fmt.Sprintf(", %v apart", f.Every)
	}
	if f.Down > 0 {
		text += fmt.Sprintf(", down for %v", f.Down)
	}
	return fmt.Sprintf("%s, with a grace period of %v", text, f.Grace)
}

func (f Stop) inject(in *Injector) func() {
	return in.hold(faultkind.Stop, f.Node,
		func() { life.Of(in.world, f.Node).Stop(time.Duration(f.Grace)) },
		func() { in.restart(f.Node) })
}

func (f Rollback) inject(in *Injector) func() { return Upgrade(f).inject(in) }

func (f Upgrade) inject(in *Injector) func() {
	w, ended := in.world, false
	for _, turn := range (Entry{At: w.Now(), For: in.plan[in.current].For, Fault: f}).turns() {
		w.At(turn.At, func() {
			if ended {
				return
			}
			versions.SetNext(w, turn.Fault.(Stop).Node, f.Version)
			a := &activeFault{heal: turn.Fault.inject(in)}
			in.active = append(in.active, a)
			w.At(turn.At+turn.For, func() { in.end(a) })
		})
	}
	return func() { ended = true }
}

// rollout returns the fields of an [Upgrade] or a [Rollback].
func rollout(f Fault) Upgrade {
	if back, ok := f.(Rollback); ok {
		return Upgrade(back)
	}
	fields, _ := f.(Upgrade)
	return fields
}

// turns returns the stops of which an upgrade or a rollback consists. It returns nil for other entries.
func (e Entry) turns() (stops Plan) {
	f := rollout(e.Fault)
	for i, node := range f.Nodes {
		if after := time.Duration(i) * time.Duration(f.Every); e.For == 0 || after < e.For {
			stops = append(stops, Entry{e.At + after, max(time.Duration(f.Down), 1), Stop{node, f.Grace}})
		}
	}
	return stops
}

func (f Rollback) check(s Shape) error { return Upgrade(f).check(s) }

func (f Upgrade) check(Shape) error {
	const why = "so that one node is up again before the next one stops"
	switch {
	case f.Grace >= f.Every:
		return fmt.Errorf("grace: %v: want less than every, %v, %s", f.Grace, f.Every, why)
	case f.Down >= f.Every:
		return fmt.Errorf("down: %v: want less than every, %v, %s", f.Down, f.Every, why)
	}
	return nil
}

// checkVersions returns an error if the entry gives a node a version that it does not have.
func (e Entry) checkVersions(s Shape) error {
	f := rollout(e.Fault)
	for _, node := range f.Nodes {
		switch have := s.versions(node); {
		case s.Versions == nil || f.Version < have:
		case have == 0:
			return fmt.Errorf("nodes: node %v has no versions: want nodes that were added with World.Program or World.AddVersions", node)
		default:
			return fmt.Errorf("version: node %v has no version %d: its last is %d; pass more versions to World.Program or World.AddVersions",
				node, f.Version, have-1)
		}
	}
	return nil
}

// versions returns how many versions a node has.
func (s Shape) versions(node sim.NodeID) int {
	if node < 1 || int(node) > len(s.Versions) {
		return 0
	}
	return s.Versions[node-1]
}
