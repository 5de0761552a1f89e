package workload

import "slices"

// A graph is a directed graph. The edges into each node are a linked list in one slice, to save allocations.
type graph struct {
	first []int32 // by node: the index of the first edge into it, or -1
	edges []edge
}

type edge struct{ from, next int32 }

func (g *graph) add() (node int) {
	g.first = append(g.first, -1)
	return len(g.first) - 1
}

func (g *graph) link(from, to int) {
	g.edges = append(g.edges, edge{int32(from), g.first[to]})
	g.first[to] = int32(len(g.edges) - 1)
}

// cycle returns the nodes of a short cycle in the direction of its edges; nil if there is none.
func (g *graph) cycle(c *check) []int {
	node, found := g.nodeOnCycle(c)
	if !found {
		return nil
	}
	// A node of the first cycle often lies on a shorter one.
	const tries = 8
	best := g.cycleThrough(c, node)
	for _, node := range best[:min(len(best), tries)] {
		if other := g.cycleThrough(c, node); other != nil && len(other) < len(best) {
			best = other
		}
	}
	return best
}

// nodeOnCycle searches depth first, against the edges.
func (g *graph) nodeOnCycle(c *check) (node int, found bool) {
	const unvisited, onPath, done = 0, 1, 2
	state, next := make([]uint8, len(g.first)), slices.Clone(g.first)
	var path []int32
	for root := range each(c, g.first) {
		if state[root] == unvisited {
			state[root], path = onPath, append(path, int32(root))
		}
		for len(path) > 0 {
			top := path[len(path)-1]
			if next[top] < 0 {
				state[top], path = done, path[:len(path)-1]
				continue
			}
			e := g.edges[next[top]]
			next[top] = e.next
			switch state[e.from] {
			case onPath:
				return int(e.from), true
			case unvisited:
				state[e.from], path = onPath, append(path, e.from)
			}
		}
	}
	return 0, false
}

// cycleThrough returns a shortest cycle through a node that is on one; nil if the check stops.
func (g *graph) cycleThrough(c *check, start int) []int {
	successor := slices.Repeat([]int32{-1}, len(g.first)) // on a shortest path to start
	for level := []int32{int32(start)}; len(level) > 0 && successor[start] < 0; {
		var further []int32
		for _, node := range each(c, level) {
			for at := g.first[node]; at >= 0; at = g.edges[at].next {
				if from := g.edges[at].from; successor[from] < 0 {
					successor[from], further = node, append(further, from)
				}
			}
		}
		level = further
	}
	if successor[start] < 0 {
		return nil
	}
	cycle := []int{start}
	for node := int(successor[start]); node != start; node = int(successor[node]) {
		cycle = append(cycle, node)
	}
	return cycle
}
