package runner

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/base/sorted"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/ability"
	"seedbed.example/internal/plugin/watch"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/sim"
)

// A cluster knows the roles of the servers: which are dependencies of the service, and which must have quorums.
type cluster struct {
	*basis

	// Both are nil without [Setup.Groups]. Each group is sorted, and is not empty.
	initialGroups [][]sim.NodeID // when the world was built
	groups        [][]sim.NodeID // as that function has last returned any

	earlierGroups [][]sim.NodeID // that it has returned before, each once
}

// databases returns the servers that package postgres has added.
func (c *cluster) databases() []sim.NodeID { return ability.Among(c.world, c.servers, ability.Commit) }

// apis returns the servers that stand in for outside APIs.
func (c *cluster) apis() []sim.NodeID { return ability.Among(c.world, c.servers, ability.StandIn) }

// stock returns the servers with stock software, such as Redis.
func (c *cluster) stock() []sim.NodeID { return ability.Among(c.world, c.servers, ability.Stock) }

// dependencies divides the servers into those without which no service can do, and the others. The former are databases, APIs,
// reliable servers, and stock servers that are too few to stand in for each other.
func (c *cluster) dependencies() (needed, others []sim.NodeID) {
	needed = slices.Concat(c.databases(), c.apis(), c.setup.Reliable)
	stock := c.stock()
	if c.claims.Quorum(len(stock)) == len(stock) {
		needed = append(needed, stock...)
	}
	needed = slices.Compact(sorted.From(slices.Values(needed)))
	isNeeded := func(id sim.NodeID) bool { return slices.Contains(needed, id) }
	return needed, slices.DeleteFunc(slices.Clone(c.servers), isNeeded)
}

// underTest returns the servers that run the code of the test, and that faults may end.
func (c *cluster) underTest() []sim.NodeID {
	given := ability.Among(c.world, c.servers, ability.Commit|ability.StandIn|ability.Stock)
	return except(c.servers, append(given, c.setup.Reliable...)...)
}

// onlyStock reports whether there is no server to which faults could react.
func (c *cluster) onlyStock() bool {
	return len(c.stock()) == len(c.servers)
}

// firstGroups returns the [Setup.Groups] of a world that has just been built, or nil if it names none.
func (c *cluster) firstGroups() ([][]sim.NodeID, error) {
	if c.setup.Groups == nil {
		return nil, nil
	}
	groups, err := c.askGroups()
	if err == nil && len(groups) == 0 && len(c.world.Violations()) == 0 {
		err = errors.New("scenarios.Setup.Groups returns no group at the start of the run: want the groups that the servers form at first")
	}
	return groups, err
}

// askGroups returns a copy of what [Setup.Groups] returns now.
func (c *cluster) askGroups() (groups [][]sim.NodeID, err error) {
	var stated [][]sim.NodeID
	c.world.CatchPanic("Setup.Groups", func() { stated = c.setup.Groups() })
	for _, group := range stated {
		members := slices.Compact(slices.Sorted(slices.Values(group)))
		isStranger := func(id sim.NodeID) bool { return !slices.Contains(c.servers, id) }
		if slices.ContainsFunc(members, isStranger) {
			return nil, fmt.Errorf("scenarios.Setup.Groups returns the group %v: want servers from 1 to %d", group, len(c.servers))
		}
		if len(members) > 0 {
			groups = append(groups, members)
		}
	}
	return groups, nil
}

// currentGroups returns the groups of which each needs a quorum now. If [Setup.Groups] returns none, as it may while the
// servers that it asks are down, they are those of its last call.
func (c *cluster) currentGroups() [][]sim.NodeID {
	if c.setup.Groups == nil {
		_, others := c.dependencies()
		return [][]sim.NodeID{others}
	}
	groups, err := c.askGroups()
	if err != nil && len(c.world.Violations()) == 0 {
		c.world.Violate(checkname.Check, "", "%v", err)
	}
	if len(groups) == 0 {
		return c.groups
	}
	for _, group := range c.groups {
		isKnown := slices.ContainsFunc(c.earlierGroups, func(other []sim.NodeID) bool { return slices.Equal(other, group) })
		if !isKnown {
			c.earlierGroups = append(c.earlierGroups, group)
		}
	}
	c.groups = groups
	return groups
}

// dispensable returns the servers of a core without each of which all groups still have their quorums. Nobody knows what a
// server is needed for that has never been in a group, so it stays.
func (c *cluster) dispensable(groups [][]sim.NodeID, core []sim.NodeID) []sim.NodeID {
	needed, _ := c.dependencies()
	members := slices.Concat(groups...)
	return slices.DeleteFunc(slices.Clone(core), func(id sim.NodeID) bool {
		hasKnownRole := slices.Contains(members, id) || c.hasLeft(id, members)
		return slices.Contains(needed, id) || !hasKnownRole || !c.claims.HaveQuorums(groups, except(core, id))
	})
}

// hasLeft reports whether a server that is no member now was one of a group that goes on without it. If none of its former
// peers is a member and up, [Setup.Groups] may only be unable to ask them.
func (c *cluster) hasLeft(id sim.NodeID, members []sim.NodeID) bool {
	isMember := func(peer sim.NodeID) bool { return slices.Contains(members, peer) && c.world.Up(peer) }
	return slices.ContainsFunc(c.earlierGroups, func(group []sim.NodeID) bool {
		return slices.Contains(group, id) && slices.ContainsFunc(group, isMember)
	})
}

// names returns the names of servers, or "nodes [1 2]" if they are named by their numbers.
func (c *cluster) names(servers []sim.NodeID) string {
	var names []string
	numbered := true
	for _, id := range servers {
		name := c.world.Name(id)
		names, numbered = append(names, name), numbered && name == "node "+id.String()
	}
	if numbered {
		return fmt.Sprint("nodes ", servers)
	}
	return strings.Join(names, ", ")
}

// crashable returns the servers that are no stand-ins for a managed service.
func (c *cluster) crashable() []sim.NodeID {
	reliable := func(id sim.NodeID) bool {
		return slices.Contains(c.setup.Reliable, id) || slices.Contains(c.apis(), id)
	}
	return slices.DeleteFunc(slices.Clone(c.servers), reliable)
}

// isService reports whether the world is that of a service, which may work in the background.
func (c *cluster) isService() bool {
	if !ability.Any(c.world, ability.Connect) {
		return false
	}
	return c.setup.readyMade() || c.setup.Ready != nil || len(c.setup.Reliable) > 0 || showsService(c.world)
}

// showsService reports whether a world has the dependencies of a service, or clients that have sent requests.
func showsService(w *engine.World) bool {
	if ability.Any(w, ability.Commit|ability.StandIn|ability.Stock) {
		return true
	}
	examined := watch.Examined(w).Sum()
	return examined.Count(evidence.Requests) > 0
}

// spareServers returns how many servers may be outside the core.
func (c *cluster) spareServers() int {
	if c.initialGroups != nil {
		core := c.servers
		for len(c.dispensable(c.initialGroups, core)) > 0 {
			core = except(core, c.dispensable(c.initialGroups, core)[0])
		}
		return len(c.servers) - len(core)
	}
	_, others := c.dependencies()
	return max(len(others)-c.claims.Quorum(len(others)), 0)
}

// except returns a copy of a list without some servers.
func except(all []sim.NodeID, some ...sim.NodeID) []sim.NodeID {
	return slices.DeleteFunc(slices.Clone(all), func(id sim.NodeID) bool { return slices.Contains(some, id) })
}
