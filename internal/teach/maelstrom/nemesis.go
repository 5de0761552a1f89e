package maelstrom

import (
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/run/faults"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// Nemeses are the kinds of fault that a test can have, in the order in which the parameter "nemesis" lists them.
var Nemeses = []string{"partition", "kill", "pause", "outage"}

// nemesisValues returns all values of that parameter, with the default first.
func nemesisValues() []string {
	lists := []string{}
	for _, kind := range Nemeses {
		for _, list := range lists {
			lists = append(lists, list+","+kind)
		}
		lists = append(lists, kind)
	}
	return append([]string{"none"}, lists...)
}

func (c *cluster) hasNemesis(kind string) bool {
	return slices.Contains(strings.Split(c.values["nemesis"], ","), kind)
}

// plan draws the faults of a run. Each nemesis acts without regard to the others.
func (c *cluster) plan() faults.Plan {
	plan := faults.Plan{}
	if c.hasNemesis("outage") {
		plan = append(plan, c.outage()...)
	}
	if c.hasNemesis("partition") && len(c.nodes) > 1 {
		plan = append(plan, c.turns("partition", firstOperation, func(d *choice.Stream) []faults.Fault {
			return []faults.Fault{partition(d, len(c.nodes))}
		})...)
	}

	// These wait until the nodes have had time to answer their first messages, which nobody repeats.
	initialized := min(time.Second+10*c.values.Duration("latency"), c.span/2)
	if c.hasNemesis("kill") {
		plan = append(plan, c.turns("kill", initialized, func(d *choice.Stream) []faults.Fault {
			return []faults.Fault{faults.Kill{Nodes: victims(d, len(c.nodes))}}
		})...)
	}
	if c.hasNemesis("pause") {
		plan = append(plan, c.turns("pause", initialized, func(d *choice.Stream) (pauses []faults.Fault) {
			for _, node := range victims(d, len(c.nodes)) {
				pauses = append(pauses, faults.Pause{Node: node})
			}
			return pauses
		})...)
	}
	plan.Sort()
	return plan
}

// turns draws faults as Jepsen's nemesis does: they and their ends take turns, at random intervals of up to twice the mean.
// The first one begins early, so that every run has one.
func (c *cluster) turns(kind string, earliest time.Duration, draw func(*choice.Stream) []faults.Fault) (plan faults.Plan) {
	d, mean := choice.NewStream(c.world.Choices(), "plan", kind), c.values.Duration("nemesis-interval")
	between := func(most time.Duration) time.Duration {
		return max(d.Between(0, most).Truncate(time.Millisecond), time.Millisecond)
	}
	for at := earliest + between(min(mean, c.span/2)); at < c.span; at += between(2 * mean) {
		length := between(2 * mean)
		for _, fault := range draw(d) {
			plan = append(plan, faults.Entry{At: at, For: min(length, c.span-at), Fault: fault})
		}
		at += length
	}
	return plan
}

// victims draws one node, a minority, a majority or all.
func victims(d *choice.Stream, n int) []sim.NodeID {
	sizes := []int{1, max((n-1)/2, 1), n/2 + 1, n}
	size := sizes[d.N(uint64(len(sizes)))]
	return slices.Sorted(slices.Values(shuffled(d, n)[:size]))
}

// shuffled returns the addresses of n nodes in a random order.
func shuffled(d *choice.Stream, n int) []sim.NodeID {
	nodes := make([]sim.NodeID, n)
	for i := range nodes {
		j := i - int(d.N(uint64(i+1)))
		nodes[i], nodes[j] = nodes[j], sim.NodeID(i+1)
	}
	return nodes
}

// outage cuts all nodes off from each other, from after the first operations until the time limit. It outlasts nodes
// that repeat a message only so often.
func (c *cluster) outage() faults.Plan {
	if len(c.nodes) < 2 {
		return faults.Plan{}
	}
	var alone [][]sim.NodeID
	for _, node := range c.nodes {
		alone = append(alone, []sim.NodeID{c.addresses[node]})
	}
	begins := min(5*time.Second, c.span/2)
	return faults.Plan{{At: begins, For: c.span - begins, Fault: faults.Partition{Groups: alone}}}
}

// partition draws one of Jepsen's shapes: one node, less than a third or less than half against the rest, or a ring.
func partition(d *choice.Stream, n int) faults.Fault {
	nodes := shuffled(d, n)
	shape := d.N(4)
	if shape == 3 && n > 3 {
		return faults.Ring{Nodes: nodes}
	}
	few := max([]int{1, (n - 1) / 3, n / 2, n / 2}[shape], 1)
	sorted := func(nodes []sim.NodeID) []sim.NodeID { return slices.Sorted(slices.Values(nodes)) }
	return faults.Partition{Groups: [][]sim.NodeID{sorted(nodes[:few]), sorted(nodes[few:])}}
}
