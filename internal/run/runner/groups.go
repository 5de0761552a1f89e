package runner

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// firstGroups returns the [Setup.Groups] of a world that has just been built, or nil if it names none.
func (r *run) firstGroups() ([][]sim.NodeID, error) {
	if r.setup.Groups == nil {
		return nil, nil
	}
	groups, err := r.askGroups()
	if err == nil && len(groups) == 0 && len(r.world.Violations()) == 0 {
		err = errors.New("scenarios.Setup.Groups returns no group at the start of the run: want the groups that the servers form at first")
	}
	return groups, err
}

// askGroups returns a copy of what [Setup.Groups] returns now.
func (r *run) askGroups() (groups [][]sim.NodeID, err error) {
	var stated [][]sim.NodeID
	r.world.CatchPanic("Setup.Groups", func() { stated = r.setup.Groups() })
	for _, group := range stated {
		members := slices.Compact(slices.Sorted(slices.Values(group)))
		isStranger := func(id sim.NodeID) bool { return !slices.Contains(r.servers, id) }
		if slices.ContainsFunc(members, isStranger) {
			return nil, fmt.Errorf("scenarios.Setup.Groups returns the group %v: want servers from 1 to %d", group, len(r.servers))
		}
		if len(members) > 0 {
			groups = append(groups, members)
		}
	}
	return groups, nil
}

// currentGroups returns the groups of which each needs a quorum now. If [Setup.Groups] returns none, as it may while the
// servers that it asks are down, they are those of its last call.
func (r *run) currentGroups() [][]sim.NodeID {
	if r.setup.Groups == nil {
		_, others := r.dependencies()
		return [][]sim.NodeID{others}
	}
	groups, err := r.askGroups()
	if err != nil && len(r.world.Violations()) == 0 {
		r.world.Violate("check", "", "%v", err)
	}
	if len(groups) > 0 {
		r.groups = groups
	}
	return r.groups
}

// haveQuorums reports whether enough servers of each group work.
func (r *run) haveQuorums(groups [][]sim.NodeID, working []sim.NodeID) bool {
	for _, group := range groups {
		count := 0
		for _, member := range group {
			if slices.Contains(working, member) {
				count++
			}
		}
		if count < r.setup.core(len(group)) {
			return false
		}
	}
	return true
}

// dispensable returns the servers of a core without each of which all groups still have their quorums. Nobody knows what
// those in no group are needed for, so they stay.
func (r *run) dispensable(groups [][]sim.NodeID, core []sim.NodeID) []sim.NodeID {
	needed, _ := r.dependencies()
	members := slices.Concat(groups...)
	return slices.DeleteFunc(slices.Clone(core), func(id sim.NodeID) bool {
		return slices.Contains(needed, id) || !slices.Contains(members, id) || !r.haveQuorums(groups, except(core, id))
	})
}

func except(all []sim.NodeID, some ...sim.NodeID) []sim.NodeID {
	return slices.DeleteFunc(slices.Clone(all), func(id sim.NodeID) bool { return slices.Contains(some, id) })
}

// drawCoreOfGroups is [run.drawCore] for a setup with groups.
func (r *run) drawCoreOfGroups() []sim.NodeID {
	groups, core, risk := r.currentGroups(), r.servers, r.injector.Risk

	// The servers that may never work again are the first to be left out.
	riskiestFirst := slices.SortedStableFunc(slices.Values(core), func(a, b sim.NodeID) int { return risk(b) - risk(a) })
	for _, id := range riskiestFirst {
		if risk(id) > 0 && slices.Contains(r.dispensable(groups, core), id) {
			core = except(core, id)
		}
	}
	draw := choice.NewStream(r.source, "core", "nodes")
	for {
		dispensable := r.dispensable(groups, core)
		if len(dispensable) == 0 || draw.N(uint64(2+len(groups))) == 0 {
			return core
		}
		core = except(core, dispensable[draw.N(uint64(len(dispensable)))])
	}
}

// watchGroups looks at the groups now and then during the recovery. The members may still change, and a new group can't be
// expected to work without its quorum, so the faults then end on all of its members.
func (r *run) watchGroups() {
	const interval = 100 * time.Millisecond
	if r.setup.Groups == nil || len(r.core) == len(r.servers) || r.done() {
		return
	}
	core, damaged := r.core, r.injector.DamagedDisks()
	for _, group := range r.currentGroups() {
		if !r.haveQuorums([][]sim.NodeID{group}, except(core, damaged...)) {
			core = slices.Concat(core, except(group, damaged...))
			core = slices.Compact(slices.Sorted(slices.Values(core)))
		}
	}
	if len(core) > len(r.core) {
		r.core, r.coreGrew = core, r.world.Now()
		r.heal(core)
	}
	r.world.At(r.world.Now()+interval, r.watchGroups)
}

// lostQuorumToDisks reports whether a group has come to need a server whose disk the plan has damaged.
func (r *run) lostQuorumToDisks() bool {
	damaged := r.injector.DamagedDisks()
	if r.setup.Groups == nil || len(damaged) == 0 {
		return false
	}
	wasNeeded := len(except(r.core, damaged...)) < len(r.core)
	return wasNeeded || !r.haveQuorums(r.currentGroups(), except(r.servers, damaged...))
}
