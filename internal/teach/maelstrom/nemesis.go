package maelstrom

import (
	"slices"
	"time"

	"seedbed.example/internal/run/faults"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// partitions draws the faults of a run as Jepsen's nemesis does: partitions and their ends take turns, at random
// intervals of up to twice the mean. The first one begins early, so that every run has one.
func (c *cluster) partitions() faults.Plan {
	plan := faults.Plan{}
	if c.values["nemesis"] == "outage" {
		return c.outage()
	}
	if c.values["nemesis"] != "partition" || len(c.nodes) < 2 {
		return plan
	}
	d, mean := choice.NewStream(c.world.Choices(), "plan", "partition"), c.values.Duration("nemesis-interval")
	between := func(most time.Duration) time.Duration {
		return max(d.Between(0, most).Truncate(time.Millisecond), time.Millisecond)
	}
	for at := firstOperation + between(min(mean, c.span/2)); at < c.span; at += between(2 * mean) {
		length := between(2 * mean)
		plan = append(plan, faults.Entry{At: at, For: min(length, c.span-at), Fault: partition(d, len(c.nodes))})
		at += length
	}
	return plan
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
	nodes := make([]sim.NodeID, n)
	for i := range nodes {
		j := i - int(d.N(uint64(i+1)))
		nodes[i], nodes[j] = nodes[j], sim.NodeID(i+1)
	}
	shape := d.N(4)
	if shape == 3 && n > 3 {
		return faults.Ring{Nodes: nodes}
	}
	few := max([]int{1, (n - 1) / 3, n / 2, n / 2}[shape], 1)
	sorted := func(nodes []sim.NodeID) []sim.NodeID { return slices.Sorted(slices.Values(nodes)) }
	return faults.Partition{Groups: [][]sim.NodeID{sorted(nodes[:few]), sorted(nodes[few:])}}
}
