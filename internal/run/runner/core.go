package runner

import (
	"slices"
	"time"

	"seedbed.example/internal/base/sorted"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// A core is the servers on which the faults end, and which must make progress despite the others.
type core struct {
	*basis
	phases   *phases
	cluster  *cluster
	overtime *overtime
	progress *progress

	// healed has the servers of the core, sorted. It is nil until the faults end, and then only grows.
	healed []sim.NodeID

	grew         time.Duration // when a change of the groups, or an action, has last added servers to it; or 0
	othersHealed time.Duration // when the faults of the other servers ended too, or 0: see [core.healOthers]
}

// begin ends the faults. If all is set, the core has all servers.
func (c *core) begin(all bool) {
	c.healed = c.servers
	if !all {
		c.healed = c.draw()
	}
	c.heal(c.healed)
	c.watchGroups()
}

// grow replaces the core by a larger one.
func (c *core) grow(servers []sim.NodeID) {
	c.healed, c.grew = servers, c.world.Now()
	c.heal(servers)
}

// healOthers ends the faults of the servers outside the core too, and reports whether this call has done so. A replica in the
// core may depend on them: a leader that can send but not receive stays the leader, and feeds nobody.
func (c *core) healOthers() bool {
	w := c.world
	if len(c.healed) == len(c.servers) || c.setup.RestDown || c.othersHealed > 0 {
		return false
	}
	healed := c.servers
	if c.setup.Heal == nil {
		c.healed = healed
	} else {
		// Setup.Heal is called only once, so the core stays as it is. A server that it has crashed stays down.
		if !c.injector.HasLastingFaults() {
			return false
		}
		crashed := func(id sim.NodeID) bool { return slices.Contains(c.healed, id) && !w.Up(id) && w.HaltReason(id) == nil }
		healed = slices.DeleteFunc(slices.Clone(healed), crashed)
	}
	c.othersHealed = w.Now()
	c.injector.Heal(healed)
	watchReplicas(c.setup.CatchUp, max(w.Now(), c.phases.delaysEnd()))
	return true
}

// draw draws the servers whose faults end.
func (c *core) draw() []sim.NodeID {
	if c.overtime.lasted > 0 && !c.setup.RestDown { // also if the outage was cut short, its server must come back
		return c.servers
	}
	if c.setup.Groups != nil {
		return c.drawAmongGroups()
	}
	needed, others := c.cluster.dependencies()
	// A stock server can't stand in for one of the test's own, so each sort has its quorum.
	own := except(others, c.cluster.stock()...)
	stock := except(others, own...)
	core := c.injector.CoreAmong(c.source, own, c.claims.Quorum(len(own)))
	if len(stock) > 0 {
		core = append(core, c.injector.CoreAmong(c.source, stock, c.claims.Quorum(len(stock)))...)
	}
	return sorted.From(slices.Values(append(core, needed...)))
}

// drawAmongGroups is [core.draw] for a setup with groups.
func (c *core) drawAmongGroups() []sim.NodeID {
	groups, core, risk := c.cluster.currentGroups(), c.servers, c.injector.Risk

	// The servers that may never work again are the first to be left out.
	riskiestFirst := slices.SortedStableFunc(slices.Values(core), func(a, b sim.NodeID) int { return risk(b) - risk(a) })
	for _, id := range riskiestFirst {
		if risk(id) > 0 && slices.Contains(c.cluster.dispensable(groups, core), id) {
			core = except(core, id)
		}
	}
	draw := choice.NewStream(c.source, "core", "nodes")
	for {
		dispensable := c.cluster.dispensable(groups, core)
		if len(dispensable) == 0 || draw.N(uint64(2+len(groups))) == 0 {
			return core
		}
		core = except(core, dispensable[draw.N(uint64(len(dispensable)))])
	}
}

// watchGroups looks at the groups now and then during the recovery. The members may still change, and a new group can't be
// expected to work without its quorum, so the faults then end on all of its members.
func (c *core) watchGroups() {
	const interval = 100 * time.Millisecond
	if c.setup.Groups == nil || len(c.healed) == len(c.servers) || c.progress.done() {
		return
	}
	core, damaged := c.healed, c.injector.DamagedDisks()
	for _, group := range c.cluster.currentGroups() {
		if !c.claims.HaveQuorums([][]sim.NodeID{group}, except(core, damaged...)) {
			core = slices.Concat(core, except(group, damaged...))
			core = slices.Compact(slices.Sorted(slices.Values(core)))
		}
	}
	if len(core) > len(c.healed) {
		c.grow(core)
	}
	c.world.At(c.world.Now()+interval, c.watchGroups)
}

// lostQuorumToDisks reports whether a group has come to need a server whose disk the plan has damaged.
func (c *core) lostQuorumToDisks() bool {
	damaged := c.injector.DamagedDisks()
	if c.setup.Groups == nil || len(damaged) == 0 {
		return false
	}
	wasNeeded := len(except(c.healed, damaged...)) < len(c.healed)
	return wasNeeded || !c.claims.HaveQuorums(c.cluster.currentGroups(), except(c.servers, damaged...))
}

// heal ends the faults among some servers.
func (c *core) heal(core []sim.NodeID) {
	w, s := c.world, &c.setup
	c.injector.Heal(core)
	watchReplicas(c.setup.CatchUp, max(c.grew, c.phases.delaysEnd()))
	for _, id := range c.servers {
		if s.RestDown && !slices.Contains(core, id) {
			w.Crash(id)
		}
	}
	if s.Heal != nil {
		w.CatchPanic("Setup.Heal", func() { s.Heal(core) })
	}
}

// isPartial reports whether the faults have ended, and not on all servers.
func (c *core) isPartial() bool { return len(c.healed) > 0 && len(c.healed) < len(c.servers) }

// isSmallest reports whether the core was no larger than it must be, and had to do without another server.
func (c *core) isSmallest() bool {
	smallest := len(c.healed) == len(c.servers)-c.cluster.spareServers()
	if c.cluster.groups != nil {
		smallest = len(c.healed) > 0 && len(c.cluster.dispensable(c.cluster.groups, c.healed)) == 0
	}
	return smallest && (c.setup.RestDown || c.injector.HasLastingFaults())
}
