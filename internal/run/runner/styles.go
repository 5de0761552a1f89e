package runner

import (
	"slices"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/plugin/ability"
	"seedbed.example/internal/run/faults"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// Some styles of the default search are drawn here and not by the profile "mix", because they depend on the setup: on
// its workload, and on what the test has left open. They are only for worlds with machines.

// A planner draws a plan in one of these styles.
type planner struct {
	*choice.Stream
	world   *engine.World
	setup   *Setup
	shape   faults.Shape
	allowed faults.Allowance
	kinds   []faultkind.ID // that the mix may draw for the shape
}

// setupStyles has the style for each answer to its choice. Most are nil, which leaves the run to the profile. A style
// returns nil if it does not fit the world.
var setupStyles = [32]func(*planner) faults.Plan{
	1: (*planner).outage, 2: (*planner).outage,
	3: (*planner).shortWrites, 4: (*planner).shortWrites,
	5: (*planner).tornWrites,
	6: (*planner).failingReads,
	7: (*planner).interruptedSaves, 8: (*planner).interruptedSaves, 9: (*planner).interruptedSaves,
	23: (*planner).deadConnections, 24: (*planner).deadConnections,
}

// serviceStyles has the styles for further answers, which only services get.
var serviceStyles = [len(setupStyles)]func(*planner) faults.Plan{
	10: (*planner).tornOwnFiles, 11: (*planner).tornOwnFiles, 12: (*planner).tornOwnFiles,
	13: (*planner).backlog, 14: (*planner).backlog, 15: (*planner).backlog,
	16: (*planner).interruptedJobs, 17: (*planner).interruptedJobs, 18: (*planner).interruptedJobs,
	19: (*planner).interruptedJobs, 20: (*planner).interruptedJobs,
	21: (*planner).slowCommits, 22: (*planner).slowCommits,
}

// drawSetupStyle returns the plan of the run, or nil if the profile is to draw it.
func (pl *planning) drawSetupStyle(config *Config, profile faults.Profile, shape faults.Shape) faults.Plan {
	if profile.ID != faults.ProfileMix || !shape.SystemCalls || config.Choices.IsPCT() {
		return nil
	}
	draw := choice.NewStream(pl.source, "plan", "setup style")
	answer := draw.N(uint64(len(setupStyles)))
	style := setupStyles[answer]
	if style == nil && pl.setup.Workload.Store == nil && pl.cluster.isService() {
		style = serviceStyles[answer]
	}
	if style == nil {
		return nil
	}
	p := pl.newPlanner(draw, profile, shape)
	plan := style(p)
	plan.Sort()
	return p.allowed.Limit(plan)
}

func (pl *planning) newPlanner(draw *choice.Stream, profile faults.Profile, shape faults.Shape) *planner {
	allowed := profile.Allowance(shape)
	return &planner{Stream: draw, world: pl.world, setup: &pl.setup, shape: shape, allowed: allowed, kinds: allowed.Kinds()}
}

func (p *planner) draws(kind faultkind.ID) bool { return slices.Contains(p.kinds, kind) }

// during draws a time between two percentages of the span.
func (p *planner) during(from, to time.Duration) time.Duration {
	percent := p.shape.Span / 100
	return p.Between(from*percent, to*percent).Truncate(time.Millisecond)
}

// mayLoseConnections reports whether connections between servers may die without a reset. Correct code takes minutes to
// notice that, and only the default bound grows by those: see [patience.detection].
func mayLoseConnections(setup *Setup, shape faults.Shape, allowed faults.Allowance) bool {
	hasConnections := shape.Connections && shape.Nodes > 1
	return hasConnections && setup.profile() == faults.ProfileMix && setup.Bound == defaultBound &&
		!allowed.Excludes(faultkind.Blackhole)
}

// deadConnections lets a few connections die for good. There is no other fault, since a restart would cure a server that
// is stuck on one.
func (p *planner) deadConnections() (plan faults.Plan) {
	if !mayLoseConnections(p.setup, p.shape, p.allowed) {
		return nil
	}
	for range 1 + p.N(3) {
		node := sim.NodeID(1 + p.N(uint64(p.shape.Nodes)))
		dead := faults.Blackhole{Node: node, When: drawOne(p, "sends", "receives"), Times: 1 + int(p.N(4))}
		plan = append(plan, faults.Entry{At: p.during(0, 80), Fault: dead})
	}
	return plan
}

// serversWithDisks returns the servers whose use of their disks is under test.
func (p *planner) serversWithDisks() (servers []sim.NodeID) {
	for id := sim.NodeID(1); int(id) <= p.shape.Nodes; id++ {
		stock := slices.Contains(p.shape.Databases, id) || ability.Can(p.world, id, ability.Stock)
		if !stock && !slices.Contains(p.shape.Reliable, id) {
			servers = append(servers, id)
		}
	}
	return servers
}

// serverWithDisk draws one of them, or returns 0.
func (p *planner) serverWithDisk() sim.NodeID {
	servers := p.serversWithDisks()
	if len(servers) == 0 {
		return 0
	}
	return drawOne(p, servers...)
}

// ending returns the hardest fault that may end a server, or nil.
func (p *planner) ending(server sim.NodeID) faults.Fault {
	switch {
	case slices.Contains(p.shape.Reliable, server):
		return nil
	case p.draws(faultkind.Crash):
		return faults.Crash{Nodes: []sim.NodeID{server}}
	case p.draws(faultkind.Kill):
		return faults.Kill{Nodes: []sim.NodeID{server}}
	case p.draws(faultkind.Stop) && p.shape.Versions[server-1] > 0:
		return faults.Stop{Node: server, Grace: faults.Duration(30 * time.Second)}
	}
	return nil
}

// restart returns an entry that makes a server read its disk again, or none if nothing may end it.
func (p *planner) restart(server sim.NodeID, at time.Duration) faults.Plan {
	ending := p.ending(server)
	if ending == nil {
		return nil
	}
	return faults.Plan{{At: at, For: time.Millisecond, Fault: ending}}
}

func drawOne[T any](p *planner, all ...T) T { return all[p.N(uint64(len(all)))] }
