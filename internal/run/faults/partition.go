package faults

import (
	"fmt"
	"slices"
	"strings"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/sorted"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/sim"
)

// Partition splits the network into groups of nodes that cannot reach each
// other. A node in no group is isolated. Clients still reach all nodes, as with
// the other kinds of partition, unless Clients is set.
type Partition struct {
	Groups  [][]sim.NodeID `json:"groups" doc:"groups of nodes that can reach each other; a node in no group is isolated"`
	Clients []string       `json:"clients,omitempty" doc:"the clients that reach only the first group, such as \"client 1\"; the other clients then reach all but that group"`
}

func (Partition) row() row {
	return row{
		id:        faultkind.Partition,
		family:    Links,
		summary:   "network partition: groups of nodes that cannot reach each other",
		standsFor: "failed switch, cut link between data centers",
		effects:   []faultkind.ID{faultkind.Loss},
		generator: generator{max: 3, make: func(d *draw) Fault {
			if d.shape.Nodes < 2 {
				return nil
			}
			a, b := d.split(0)
			return Partition{Groups: [][]sim.NodeID{a, b}}
		}},
		worst: func(sim.NodeID, Shape) Fault { return Partition{Groups: [][]sim.NodeID{{1}, {2}, {3}}} },
	}
}

// Isolate cuts off one node from all others, in both directions.
type Isolate struct {
	Node sim.NodeID `json:"node" doc:"the isolated node"`
}

func (Isolate) row() row {
	return row{
		id:        faultkind.Isolate,
		family:    Links,
		summary:   "one node is partitioned from all others",
		standsFor: "unplugged cable, rebooting switch port",
		effects:   []faultkind.ID{faultkind.Partition, faultkind.Loss},
		takesDown: true,
		generator: generator{max: 3, make: func(d *draw) Fault {
			if d.shape.Nodes < 2 {
				return nil
			}
			return Isolate{d.node()}
		}},
		worst: func(node sim.NodeID, _ Shape) Fault { return Isolate{Node: node} },
	}
}

// OneWay drops all messages from From to To. The other direction works.
type OneWay struct {
	From []sim.NodeID `json:"from" doc:"senders whose messages are lost"`
	To   []sim.NodeID `json:"to" doc:"receivers that do not get them"`
}

func (OneWay) row() row {
	return row{
		id:        faultkind.OneWay,
		family:    Links,
		summary:   "asymmetric partition: messages pass in one direction only",
		standsFor: "bad optic, wrong firewall rule",
		effects:   []faultkind.ID{faultkind.Partition, faultkind.Loss},
		generator: generator{max: 3, make: func(d *draw) Fault {
			if d.shape.Nodes < 2 {
				return nil
			}
			node := d.node()
			if others := d.others(node); d.N(2) == 0 {
				return OneWay{From: []sim.NodeID{node}, To: others}
			} else {
				return OneWay{From: others, To: []sim.NodeID{node}}
			}
		}},
		worst: func(node sim.NodeID, _ Shape) Fault {
			return OneWay{From: []sim.NodeID{node}, To: []sim.NodeID{1, 2, 3}}
		},
	}
}

// Bridge separates Left from Right. Node reaches both.
type Bridge struct {
	Left  []sim.NodeID `json:"left" doc:"one side of the partition"`
	Right []sim.NodeID `json:"right" doc:"the other side"`
	Node  sim.NodeID   `json:"node" doc:"the node that reaches both sides"`
}

func (Bridge) row() row {
	return row{
		id:        faultkind.Bridge,
		family:    Links,
		summary:   "partial partition: one node still reaches both sides",
		standsFor: "failed route between two networks",
		effects:   []faultkind.ID{faultkind.Partition, faultkind.Loss},
		generator: generator{max: 1, make: func(d *draw) Fault {
			if d.shape.Nodes < 3 {
				return nil
			}
			node := d.node()
			left, right := d.split(node)
			return Bridge{left, right, node}
		}},
		worst: func(node sim.NodeID, _ Shape) Fault {
			next := node%3 + 1
			return Bridge{Left: []sim.NodeID{node}, Right: []sim.NodeID{next}, Node: next%3 + 1}
		},
	}
}

// Ring lets each node reach only its two neighbors in a ring.
type Ring struct {
	Nodes []sim.NodeID `json:"nodes" doc:"at least 3 nodes, in the order of the ring"`
}

func (Ring) row() row {
	return row{
		id:        faultkind.Ring,
		family:    Links,
		summary:   "partial partition: each node reaches only its two neighbors",
		standsFor: "several failed links in a fabric",
		effects:   []faultkind.ID{faultkind.Partition, faultkind.Loss},
		generator: generator{max: 1, make: func(d *draw) Fault {
			if d.shape.Nodes < 4 {
				return nil
			}
			return Ring{d.others(0)}
		}},
		worst: func(sim.NodeID, Shape) Fault { return Ring{Nodes: []sim.NodeID{1, 2, 3}} },
	}
}

func (f Partition) String() string {
	groups := make([]string, len(f.Groups))
	inOrder := slices.Clone(f.Groups)
	sorted.Func(inOrder, slices.Compare)
	for i, g := range inOrder {
		groups[i] = group(g)
	}
	text := "partition the servers into " + strings.Join(groups, " | ")
	if len(f.Clients) > 0 && len(f.Groups) > 0 {
		text += ", with only " + strings.Join(f.Clients, " and ") + " on the side of " + group(f.Groups[0])
	}
	return text
}
func (f Isolate) String() string {
	return fmt.Sprintf("isolate node %v from the other servers", f.Node)
}
func (f OneWay) String() string {
	return fmt.Sprintf("drop all messages from %s to %s", nodes(f.From), nodes(f.To))
}
func (f Bridge) String() string {
	return fmt.Sprintf("partition the servers into %s | %s, while node %v still reaches both sides", group(f.Left), group(f.Right), f.Node)
}
func (f Ring) String() string {
	return fmt.Sprintf("partition the servers into a ring of %s", nodes(f.Nodes))
}

// group returns a group of nodes: "{1,2}".
func group(nodes []sim.NodeID) string {
	return "{" + prose.Join(nodes, ",") + "}"
}

// nodes returns nodes as part of a sentence: "node 1", "nodes 1, 2".
func nodes(nodes []sim.NodeID) string {
	if len(nodes) == 1 {
		return "node " + prose.Join(nodes, ", ")
	}
	return "nodes " + prose.Join(nodes, ", ")
}

func (f Partition) inject(in *Injector) func() {
	group := make(map[sim.NodeID]int)
	for i, g := range f.Groups {
		for _, node := range g {
			group[node] = i + 1
		}
	}
	healServers := in.cut(func(from, to sim.NodeID) bool {
		return group[from] == 0 || group[from] != group[to]
	})
	if len(f.Clients) == 0 {
		return healServers
	}
	healClients := each(in.world.Clients(), func(client sim.NodeID) (heal func()) {
		beyond := f.Groups[0]
		if slices.Contains(f.Clients, in.world.Name(client)) {
			beyond = without(in.nodes, beyond)
		}
		return in.cutClient(client, beyond)
	})
	return func() {
		healServers()
		healClients()
	}
}

func (f Isolate) inject(in *Injector) func() {
	return in.cut(func(from, to sim.NodeID) bool { return from == f.Node || to == f.Node })
}

func (f OneWay) inject(in *Injector) func() {
	senders, receivers := in.setOf(f.From), in.setOf(f.To)
	return in.cut(func(from, to sim.NodeID) bool { return senders[from] && receivers[to] })
}

func (f Bridge) inject(in *Injector) func() {
	left, right := in.setOf(f.Left), in.setOf(f.Right)
	return in.cut(func(from, to sim.NodeID) bool { return left[from] && right[to] || right[from] && left[to] })
}

func (f Ring) inject(in *Injector) func() {
	place := make(map[sim.NodeID]int)
	for i, node := range f.Nodes {
		place[node] = i + 1
	}
	n := len(f.Nodes)
	return in.cut(func(from, to sim.NodeID) bool {
		apart := (place[from] - place[to] + n) % n
		return place[from] > 0 && place[to] > 0 && apart != 1 && apart != n-1
	})
}

// setOf says for each node of the world whether it is one of some.
func (in *Injector) setOf(nodes []sim.NodeID) []bool {
	set := make([]bool, len(in.world.Actors())+1)
	for id := range set {
		set[id] = has(nodes, sim.NodeID(id))
	}
	return set
}

func has(nodes []sim.NodeID, node sim.NodeID) bool { return slices.Contains(nodes, node) }

func (f Partition) withAllNodes(nodes int) Partition {
	groups := slices.Clone(f.Groups)
	named := slices.Concat(groups...)
	for n := range nodes {
		if id := sim.NodeID(n + 1); !has(named, id) {
			groups = append(groups, []sim.NodeID{id})
		}
	}
	return Partition{Groups: groups, Clients: f.Clients}
}

// simpler returns partitions with one node, or all nodes of one group, isolated
// instead of grouped. First the clients get to reach all nodes.
func (f Partition) simpler() []Fault {
	if len(f.Clients) > 0 {
		return []Fault{Partition{Groups: f.Groups}}
	}
	var all []Fault
	for i, g := range f.Groups {
		if len(g) == 1 {
			continue
		}
		all = append(all, f.isolate(i, g...))
		if len(g) == 2 {
			continue // to isolate one of them isolates both
		}
		for _, node := range g {
			all = append(all, f.isolate(i, node))
		}
	}
	return all
}

// isolate returns the partition with nodes of its i-th group in groups of their
// own.
func (f Partition) isolate(i int, nodes ...sim.NodeID) Partition {
	rest := slices.DeleteFunc(slices.Clone(f.Groups[i]), func(node sim.NodeID) bool { return has(nodes, node) })
	groups := slices.Clone(f.Groups)
	groups[i] = rest
	if len(rest) == 0 {
		groups = slices.Delete(groups, i, i+1)
	}
	for _, node := range nodes {
		groups = append(groups, []sim.NodeID{node})
	}
	return Partition{Groups: groups}
}

func (f Partition) check(Shape) error {
	var placed []sim.NodeID
	for i, g := range f.Groups {
		if len(g) == 0 {
			return fmt.Errorf("groups: group %d is empty", i+1)
		}
		for _, node := range g {
			if has(placed, node) {
				return fmt.Errorf("groups: node %v is in two groups", node)
			}
			placed = append(placed, node)
		}
	}
	return nil
}

func (f Bridge) check(Shape) error {
	for _, node := range f.Left {
		if has(f.Right, node) {
			return fmt.Errorf("right: node %v is also in left", node)
		}
	}
	if has(f.Left, f.Node) || has(f.Right, f.Node) {
		return fmt.Errorf("node: %v is in left or right: want another node", f.Node)
	}
	return nil
}

func (f Ring) check(Shape) error {
	if len(f.Nodes) < 3 {
		return fmt.Errorf("nodes: %d nodes: want at least 3", len(f.Nodes))
	}
	return nil
}

func (f Partition) down(servers int) []sim.NodeID {
	return slices.Concat(largestFirst(f.withAllNodes(servers).Groups...)[1:]...)
}

func (f Bridge) down(int) []sim.NodeID { return largestFirst(f.Left, f.Right)[1] }
func (f OneWay) down(int) []sim.NodeID { return largestFirst(f.From, f.To)[1] }
func (f Ring) down(int) []sim.NodeID   { return f.Nodes[min(2, len(f.Nodes)):] }

func largestFirst(groups ...[]sim.NodeID) [][]sim.NodeID {
	groups = slices.Clone(groups)
	sorted.StableFunc(groups, func(a, b []sim.NodeID) int { return len(b) - len(a) })
	return groups
}
