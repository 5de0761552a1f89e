package faults

import (
	"slices"
	"time"

	"seedbed.example/internal/core/faultkind"
	"seedbed.example/sim"
)

// avoidsKills reports whether grace periods are as long as they can be.
func (a *Allowance) avoidsKills() bool {
	return a.Excludes(faultkind.Kill) || a.Excludes(faultkind.Crash) && !a.requests(faultkind.Kill)
}

// fullGrace is the grace period of a stop that is not meant to become a kill. It is the default of Kubernetes.
const fullGrace = Duration(30 * time.Second)

// having returns the nodes that have a version.
func (s Shape) having(version int) (nodes []sim.NodeID) {
	for i, have := range s.Versions[:min(len(s.Versions), s.Nodes)] {
		if version < have {
			nodes = append(nodes, sim.NodeID(i+1))
		}
	}
	return nodes
}

// deployment draws upgrades to one version after the other, since few systems allow leaving one out. The last may
// stop half-way, and may be rolled back.
func (d *draw) deployment() (plan Plan) {
	if len(d.shape.having(1)) == 0 || d.N(8) == 0 {
		return nil
	}
	var waves [][]sim.NodeID
	for v := 1; len(d.shape.having(v)) > 0 && (v == 1 || d.N(4) > 0); v++ {
		waves = append(waves, d.shuffled(d.shape.having(v)))
	}
	newest := len(waves)
	if last := waves[newest-1]; d.N(3) == 1 {
		waves[newest-1] = last[:1+d.N(uint64(max(len(last)-1, 1)))]
	}
	if d.N(3) == 1 && !d.allowed.Excludes(faultkind.Rollback) {
		waves = append(waves, d.shuffled(waves[newest-1]))
	}
	at := d.between(0, d.shape.Span/3)
	every := d.pace(d.shape.Span*9/10-at, len(slices.Concat(waves...)))
	for i, nodes := range waves {
		e := Entry{At: at, For: every * time.Duration(len(nodes))}
		if i < newest {
			e.Fault = d.wave(nodes, i+1, every)
		} else {
			e.Fault = Rollback(d.wave(nodes, newest-1, every))
		}
		if at < d.shape.Span {
			plan = append(plan, e)
		}
		at += e.For
	}
	return plan
}

// pace draws the time between turns, so that all of them fit into a period.
func (d *draw) pace(period time.Duration, turns int) time.Duration {
	longest := min(period/time.Duration(turns), time.Hour)
	return max(d.between(longest/4, longest), 2*time.Millisecond)
}

// wave draws an upgrade. Most give the programs nearly all of their turn to exit.
func (d *draw) wave(nodes []sim.NodeID, version int, every time.Duration) Upgrade {
	f := Upgrade{Nodes: nodes, Version: version, Every: Duration(every), Grace: Duration(every - time.Millisecond)}
	if d.N(4) == 1 {
		short := Duration(d.between(time.Millisecond, every/2))
		if !d.allowed.avoidsKills() {
			f.Grace = short
		}
	}
	if d.N(2) == 1 {
		f.Down = Duration(d.between(0, every/2))
	}
	return f
}

func (d *draw) shuffled(nodes []sim.NodeID) []sim.NodeID {
	nodes = slices.Clone(nodes)
	for i := range nodes {
		j := i + int(d.N(uint64(len(nodes)-i)))
		nodes[i], nodes[j] = nodes[j], nodes[i]
	}
	return nodes
}

// withoutLeaps drops the upgrades and rollbacks that do not lead to a neighboring version, because [Limit] has
// dropped the one before.
func (p Plan) withoutLeaps() Plan {
	versions := make(map[sim.NodeID]int)
	return slices.DeleteFunc(p, func(e Entry) bool {
		f := rollout(e.Fault)
		from := f.Version - 1
		if _, back := e.Fault.(Rollback); back {
			from = f.Version + 1
		}
		if slices.ContainsFunc(f.Nodes, func(node sim.NodeID) bool { return versions[node] != from }) {
			return true
		}
		for _, node := range f.Nodes {
			versions[node] = f.Version
		}
		return false
	})
}

// skipsVersion reports whether a node is upgraded or rolled back by more than one version.
func (p Plan) skipsVersion() bool {
	versions := make(map[sim.NodeID]int)
	for _, e := range p {
		f := rollout(e.Fault)
		for _, node := range f.Nodes {
			if max(f.Version-versions[node], versions[node]-f.Version) > 1 {
				return true
			}
			versions[node] = f.Version
		}
	}
	return false
}
