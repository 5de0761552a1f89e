package isolation

import (
	"slices"

	gonum "gonum.org/v1/gonum/graph"
	"gonum.org/v1/gonum/graph/iterator"
	"gonum.org/v1/gonum/graph/topo"
)

// A class is a set of cycles. Each but the last excludes more levels than the next.
type class uint8

const (
	g0           class = iota // only ww
	g1c                       // ww and wr
	gSingle                   // a single rw
	gNonadjacent              // several rw, but never two in a row
	g2                        // any
	classes
)

var classNames = [classes]string{"G0", "G1c", "G-single", "G-nonadjacent", "G2-item"}

// orderNames are the ends of the names of cycles that need an order.
var orderNames = [orders]string{"", "-process", "-realtime"}

// weakest is the weakest level that excludes the cycles of a class.
var weakest = [orders][classes]Level{
	anyOrder:      {ReadUncommitted, ReadCommitted, ParallelSnapshotIsolation, SnapshotIsolation, Serializable},
	sessionOrder:  {g0: StrongSessionSnapshotIsolation, g1c: StrongSessionSnapshotIsolation, gSingle: StrongSessionSnapshotIsolation, gNonadjacent: StrongSessionSnapshotIsolation, g2: StrongSessionSerializable},
	realtimeOrder: {g0: StrongSnapshotIsolation, g1c: StrongSnapshotIsolation, gSingle: StrongSnapshotIsolation, gNonadjacent: StrongSnapshotIsolation, g2: StrictSerializable},
}

// A walk follows the edges that cycles of a class can have.
type walk struct {
	*graph
	class class
	needs order
}

// A position is a node, and what matters about the edges before it: for G-single whether there was an rw, and for
// G-nonadjacent whether the last one was.
type position struct {
	node  int32
	state uint8
}

// ID implements [gonum.Node].
func (p position) ID() int64 { return int64(p.node)<<1 | int64(p.state) }

// follow returns the position after an edge; ok is false if a walk can't take it.
func (w walk) follow(p position, e *edge) (next position, ok bool) {
	next = position{e.to, p.state}
	switch {
	case e.needs > w.needs:
		return next, false
	case e.kind == link:
		return next, true
	}
	switch w.class {
	case g0:
		return next, e.kind != wr && e.kind != rw
	case g1c:
		return next, e.kind != rw
	case gSingle:
		return position{e.to, 1}, (e.kind == rw) == (p.state == 0)
	case gNonadjacent:
		if e.kind == rw {
			return position{e.to, 1}, p.state == 0
		}
		return position{e.to, 0}, true
	default:
		return next, true
	}
}

// unsortable returns the nodes that are on a cycle, or behind one.
func (g *graph) unsortable() []int32 {
	o := newOutline(int(g.nodes))
	for i := range g.edges {
		g.tick()
		o.add(g.edges[i].from, g.edges[i].to)
	}
	return o.unsortable(g.clock)
}

// A component is positions that can all be reached from each other.
type component []position

// A view is the part of a walk between some positions, for gonum.
type view struct {
	gonum.Directed // the methods that are not needed
	walk
	positions []gonum.Node
	contains  []bool // by ID
}

// Nodes implements [gonum.Graph].
func (v view) Nodes() gonum.Nodes { return iterator.NewOrderedNodes(v.positions) }

// From implements [gonum.Graph].
func (v view) From(id int64) gonum.Nodes {
	var next []gonum.Node
	p := position{int32(id >> 1), uint8(id & 1)}
	edges := v.from(p.node)
	for i := range edges {
		if to, ok := v.follow(p, &edges[i]); ok && v.contains[to.ID()] {
			next = append(next, to)
		}
	}
	return iterator.NewOrderedNodes(next)
}

// components returns the components of more than one position among some nodes.
func (w walk) components(nodes []int32) []component {
	v := view{walk: w, contains: make([]bool, 2*w.nodes)}
	for _, node := range nodes {
		for state := range uint8(2) {
			if p := (position{node, state}); state == 0 || w.class == gNonadjacent {
				v.positions = append(v.positions, p)
				v.contains[p.ID()] = true
			}
		}
	}
	if w.needs != anyOrder { // from the first node, gonum would recurse along the whole history
		slices.Reverse(v.positions)
	}
	var all []component
	for _, nodes := range topo.TarjanSCC(v) {
		if len(nodes) == 1 {
			continue
		}
		c := make(component, len(nodes))
		for i, node := range nodes {
			c[i] = node.(position)
		}
		slices.SortFunc(c, func(a, b position) int { return int(a.ID() - b.ID()) })
		all = append(all, c)
	}
	return all
}

// nodes returns the nodes of components, in order.
func nodes(components []component) []int32 {
	var all []int32
	for _, c := range components {
		for _, p := range c {
			all = append(all, p.node)
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// An arrival is a position that a search has reached, and how.
type arrival struct {
	at     position
	edge   *edge
	before int32 // the arrival from which the edge leaves
}

// searchEdges is how many edges a search for the shortest cycle follows, if it has found one.
const searchEdges = 2_000_000

// shortest returns the edges of the shortest cycle among some nodes, or nil if it finds none.
func (w walk) shortest(among []int32) (best []*edge) {
	reached := make([]int32, 2*w.nodes) // by ID, the last start from which it was reached
	for _, node := range among {
		reached[2*node], reached[2*node+1] = -1, -1
	}
	followed, most := 0, len(among)+1
	for _, start := range among {
		if int(start) >= len(w.transactions) || most <= 2 || followed > searchEdges && best != nil || followed > 20*searchEdges {
			continue
		}
		if cycle, length := w.shortestFrom(start, most, reached, &followed); cycle != nil {
			best, most = cycle, length
		}
	}
	return best
}

// shortestFrom returns the shortest cycle over a transaction that has fewer than a number of edges between transactions. Reached is 0 for
// the positions that it can't use.
func (w walk) shortestFrom(start int32, most int, reached []int32, followed *int) (cycle []*edge, length int) {
	end := position{node: start}
	if w.class == gSingle {
		end.state = 1
	}
	arrivals, now := []arrival{{at: position{node: start}}}, []int32{0}
	for length := 0; length < most && len(now) > 0; length++ {
		var next []int32
		for i := 0; i < len(now); i++ {
			a := arrivals[now[i]]
			switch {
			case a.edge == nil:
			case a.at == end:
				for ; a.edge != nil; a = arrivals[a.before] {
					cycle = append(cycle, a.edge)
				}
				slices.Reverse(cycle)
				return cycle, length
			case reached[a.at.ID()] == start+1:
				continue
			default:
				reached[a.at.ID()] = start + 1
			}
			edges := w.from(a.at.node)
			for j := range edges {
				e := &edges[j]
				to, ok := w.follow(a.at, e)
				if !ok || reached[to.ID()] == 0 || reached[to.ID()] == start+1 {
					continue
				}
				*followed++
				arrivals = append(arrivals, arrival{to, e, now[i]})
				if e.kind == link {
					now = append(now, int32(len(arrivals)-1))
				} else {
					next = append(next, int32(len(arrivals)-1))
				}
			}
		}
		now = next
	}
	return nil, 0
}

// findCycles adds the worst cycles as anomalies. It returns, for each order, the components of the whole graph.
func (g *graph) findCycles() (tangled [orders][]component) {
	left := g.unsortable()
	for needs := int(realtimeOrder); needs >= 0 && len(left) > 0; needs-- {
		tangled[needs] = walk{g, g2, order(needs)}.components(left)
		left = nodes(tangled[needs])
	}
	if len(tangled[anyOrder]) > 0 { // a write that replaces what was read follows a wr, so it makes no other cycles
		g.findDirtyWrites()
	}
	for needs, components := range tangled {
		if len(components) > 0 {
			g.findWorst(order(needs), nodes(components))
		}
		for _, c := range components {
			if order(needs) == anyOrder && !g.excludes(ParallelSnapshotIsolation) {
				g.findConflicts(c)
			}
		}
	}
	return tangled
}

// findConflicts finds two transactions that changed the same object although neither saw what the other one did. The order of
// their changes may be unknown, so that they are on no other cycle than one of two rw.
func (g *graph) findConflicts(c component) {
	type pair struct{ from, to int32 }
	edges := make(map[pair][2]*edge)
	for _, p := range c {
		if int(p.node) >= len(g.transactions) {
			continue
		}
		for i := range g.from(p.node) {
			first := &g.from(p.node)[i]
			if first.kind != rw {
				continue
			}
			lasts := []edge{*first}
			if int(first.to) >= len(g.transactions) {
				lasts = g.from(first.to)
			}
			for j := range lasts {
				if last := &lasts[j]; last.needs == anyOrder {
					edges[pair{p.node, last.to}] = [2]*edge{first, last}
					back, both := edges[pair{last.to, p.node}]
					at := slices.IndexFunc(g.changed.of(p.node), func(object int32) bool { return g.writesTo(last.to, object) })
					if both && at >= 0 {
						name := g.objects[g.changed.of(p.node)[at]].name
						g.database.add(anomaly{kind: writeConflict, level: ParallelSnapshotIsolation, transactions: []int32{p.node, last.to}, reasons: []reason{
							g.why(first, last), g.why(back[0], back[1]),
							func(func(int32) string) string { return "so neither saw the other one, but both changed " + name },
						}})
						return
					}
				}
			}
		}
	}
}

// findWorst adds a cycle of the worst class that there is, unless the levels that it excludes are excluded already.
func (g *graph) findWorst(needs order, among []int32) {
	for _, c := range []class{g0, g1c, gNonadjacent, g2} {
		if g.excludes(weakest[needs][c]) {
			return
		}
		w := walk{g, c, needs}
		components := w.components(among)
		if len(components) == 0 {
			continue
		}
		if c == gNonadjacent {
			single := walk{g, gSingle, needs}
			if cycle := single.shortest(nodes(components)); cycle != nil {
				single.report(cycle)
				return
			}
		}
		w.report(w.shortest(nodes(components)))
		return
	}
}

// report adds a cycle as an anomaly.
func (w walk) report(cycle []*edge) {
	w.database.add(w.explain(cycle, classNames[w.class]+orderNames[w.needs], weakest[w.needs][w.class]))
}

// cycle returns a short cycle of a class other than G-single and G-nonadjacent, or nil if there is none.
func (g *graph) cycle(c class, needs order) []*edge {
	left := g.unsortable()
	if len(left) == 0 {
		return nil
	}
	w := walk{g, c, needs}
	return w.shortest(nodes(w.components(left)))
}

// explain returns a cycle as an anomaly.
func (g *graph) explain(cycle []*edge, kind string, l Level) anomaly {
	a := anomaly{kind: kind, level: l}
	for len(cycle) > 0 {
		length := 1 + slices.IndexFunc(cycle, func(e *edge) bool { return int(e.to) < len(g.transactions) })
		first, last := cycle[0], cycle[length-1]
		cycle = cycle[length:]
		a.transactions = append(a.transactions, first.from)
		if g.whole(first.from) != g.whole(last.to) {
			a.reasons = append(a.reasons, g.why(first, last))
		}
		if first.kind <= rw && last.needs != anyOrder {
			a.transactions = append(a.transactions, last.earlier, last.later)
		}
	}
	return a
}
