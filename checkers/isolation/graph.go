package isolation

import (
	"cmp"
	"math"
	"slices"
	"sort"

	"seedbed.example/sim/history"
)

// A graph has an edge from each transaction to those that come after it, and why. Besides
// transactions it has two kinds of nodes that save edges: a moment comes after all transactions that had returned by
// then, and before those called later; an overwriting comes after the readers of a version, and before those that
// replaced it.
type graph struct {
	*database
	nodes int32
	edges []edge  // in the order of from, once they are sorted
	begin []int32 // where the edges of a node begin, and at its end the number of edges; nil until then

	outline *outline // if it is not nil, it has the edges instead

	isDerived bool  // it is of another history than the one that is judged: see reduction.go
	split     int32 // if it is not 0, the reads of each transaction are another one, whose number is greater by this
}

type edge struct {
	from, to int32
	kind     kind
	needs    order
	object   int32
	// The two transactions that show the order of two versions, if that needs an order.
	earlier, later int32
}

// A kind is why a transaction comes after another one (Adya, "Weak consistency", 1999, section 3.1.2).
type kind uint8

const (
	ww        kind = iota // it replaced what the other one had written
	wr                    // it read what the other one had written
	rw                    // it replaced what the other one had read
	session               // the same client called it later
	realtime              // it was called after the other one had returned
	overwrite             // it read what the other one had written to a register, and then replaced it
	within                // it is the writes of the transaction whose reads the other one is
	link                  // the second part of an edge over a node that is no transaction
)

// An order is what a level requires besides what transactions read and write.
type order uint8

const (
	anyOrder order = iota
	sessionOrder
	realtimeOrder // implies sessionOrder
	orders
)

func (d *database) graph() *graph {
	g := &graph{database: d, nodes: int32(len(d.transactions))}
	// In histories of lists, that is enough for the edges of each read, each write, the client and real time.
	g.edges = make([]edge, 0, 2*len(d.reads.items)+len(d.changed.items)+7*len(d.transactions)/2)
	g.addDependencies()
	g.addOrders()
	return g
}

// addDependencies adds the edges that follow from what transactions read and wrote.
func (g *graph) addDependencies() {
	byObject := g.readersOfObjects()
	for i := range g.objects {
		readers := byObject.of(int32(i))
		o := g.objects[i]
		if o.broken {
			continue
		}
		for _, r := range readers {
			if r.writer != none {
				g.add(edge{from: r.writer, to: r.by, kind: wr, object: int32(i)})
			}
		}
		if o.isList {
			g.addList(int32(i), readers)
		} else {
			g.addRegister(int32(i), readers)
		}
	}
}

// readersOfObjects returns the readers of each object, in the order of their calls.
func (d *database) readersOfObjects() groups[reader] {
	byObject := groups[reader]{items: make([]reader, len(d.reads.items)), begin: make([]int32, len(d.objects)+1)}
	for _, r := range d.reads.items {
		byObject.begin[r.object+1]++
	}
	for i := range d.objects {
		byObject.begin[i+1] += byObject.begin[i]
	}
	next := slices.Clone(byObject.begin)
	for t := range int32(len(d.transactions)) {
		for _, r := range d.reads.of(t) {
			byObject.items[next[r.object]] = reader{t, r.writer, r.length}
			next[r.object]++
		}
	}
	return byObject
}

type reader struct {
	by, writer, length int32
}

// add adds an edge, unless it is from a transaction to itself.
func (g *graph) add(e edge) {
	g.tick()
	switch {
	case e.from == e.to:
	case g.outline == nil:
		g.edges = append(g.edges, e)
	case !g.followsInRealTime(e.from, e.to): // as it does for most edges, and then the moments lead there too
		g.outline.add(e.from, e.to)
	}
}

// followsInRealTime reports whether two nodes are transactions, of which the second was called after the first had
// been answered.
func (d *database) followsInRealTime(first, second int32) bool {
	if int(max(first, second)) >= len(d.transactions) {
		return false
	}
	before := d.transactions[first]
	return before.Outcome == history.OK && before.Returned < d.transactions[second].Invoked
}

// node adds a node that is no transaction.
func (g *graph) node() int32 {
	if g.outline != nil {
		g.outline.addNode()
	}
	g.nodes++
	return g.nodes - 1
}

// addList adds the edges that the order of a list's elements makes.
func (g *graph) addList(object int32, readers []reader) {
	o := g.objects[object]
	last := int32(none)
	for _, t := range g.appenders(o) {
		if t == none {
			continue
		}
		if last != none {
			g.add(edge{from: last, to: t, kind: ww, object: object})
		}
		last = t
	}
	var unread []int32 // they appended behind all elements that were read
	for _, t := range o.writers {
		if g.isUnread(t, object) {
			unread = append(unread, t)
			if last != none {
				g.add(edge{from: last, to: t, kind: ww, object: object})
			}
		}
	}
	end := int32(len(o.appends))
	next := make([]int32, 0, 128) // who appended after so many elements; on the stack if the list is short
	next = slices.Grow(next, int(end)+1)[:end+1]
	next[end] = none
	for i := end - 1; i >= 0; i-- {
		next[i] = g.appender(o, i)
		if next[i] == none {
			next[i] = next[i+1]
		}
	}
	for end > 0 && o.appends[end-1] == none { // to the end of the elements that were committed
		end--
	}
	latest := overwriting{graph: g, object: object, length: end, node: none}
	for _, r := range readers {
		if t := next[r.length]; t == none {
			latest.readers = append(latest.readers, r.by)
		} else if t != r.writer {
			g.add(edge{from: r.by, to: t, kind: rw, object: object})
		}
	}
	latest.by(unread)
	g.findLostUpdates(object, readers)
}

// An overwriting adds edges from the readers of a version to those that replaced it.
type overwriting struct {
	*graph
	object  int32
	writer  int32 // of the version of a register
	length  int32 // of a list, at least
	readers []int32
	node    int32
}

// hasReader reports whether a transaction has read the version.
func (w *overwriting) hasReader(t int32) bool {
	return slices.ContainsFunc(w.reads.of(t), func(r read) bool {
		return r.object == w.object && (r.writer == w.writer || w.objects[w.object].isList) && r.length >= w.length
	})
}

// by adds the edges to some writers.
func (w *overwriting) by(writers []int32) {
	updated := false
	for _, t := range writers {
		switch {
		case !w.hasReader(t):
			w.to(t, anyOrder, none, none)
		case !updated: // a second one is a lost update, and excludes all levels for which its edges would matter
			for _, r := range w.readers {
				w.add(edge{from: r, to: t, kind: rw, object: w.object})
			}
			updated = true
		}
	}
}

// to adds the edges to one writer, unless it has read the version.
func (w *overwriting) to(writer int32, needs order, earlier, later int32) {
	if len(w.readers) == 0 || w.hasReader(writer) {
		return
	}
	if w.node == none {
		w.node = w.graph.node()
		for _, r := range w.readers {
			w.add(edge{from: r, to: w.node, kind: rw, object: w.object})
		}
	}
	w.add(edge{from: w.node, to: writer, kind: link, needs: needs, object: w.object, earlier: earlier, later: later})
}

// findLostUpdates finds two transactions that read the same version of an object and then changed it.
func (g *graph) findLostUpdates(object int32, readers []reader) {
	type version struct{ writer, length int32 }
	first := make(map[version]int32)
	for _, r := range readers {
		if !g.writesTo(r.by, object) {
			continue
		}
		v := version{r.writer, r.length}
		other, twice := first[v]
		if !twice {
			first[v] = r.by
			continue
		}
		if other != r.by {
			g.database.add(anomaly{kind: lostUpdate, level: ParallelSnapshotIsolation, transactions: []int32{other, r.by}, reasons: []reason{
				func(name func(int32) string) string {
					return name(other) + " and " + name(r.by) + " both changed " + g.objects[object].name + " after they had read the same version"
				},
			}})
			return
		}
	}
}

// A version is a value of a register, and when it was known.
type version struct {
	overwriting
	first, last       int32 // of the transactions that knew it, the one that returned first and the one that was called last
	returned, invoked uint64
}

// addRegister adds the edges that follow from what was read of a register. Its versions have no
// visible order, but often it is known that one came before another.
func (g *graph) addRegister(object int32, readers []reader) {
	writers := g.objects[object].writers
	versions := make([]*version, 0, len(writers)+1)
	of := make(map[int32]*version, len(writers)+1)
	for _, t := range append([]int32{none}, writers...) {
		v := &version{overwriting: overwriting{graph: g, object: object, writer: t, node: none}, first: none, last: none, returned: math.MaxUint64}
		if t != none {
			v.know(t)
		}
		of[t] = v
		versions = append(versions, v)
	}
	for _, r := range readers {
		if v := of[r.writer]; v != nil { // otherwise it was replaced within its transaction
			v.readers = append(v.readers, r.by)
			v.know(r.by)
		}
	}
	for _, v := range versions {
		var replacers []int32
		for _, t := range v.readers {
			if g.writesTo(g.whole(t), object) {
				replacers = append(replacers, g.whole(t))
			}
		}
		v.by(replacers)
	}
	for _, t := range writers {
		versions[0].to(t, anyOrder, none, none)
	}
	if !g.isDerived {
		g.addSessionVersions(object, of, readers)
	}
	g.addRealtimeVersions(versions[1:])
	g.findLostUpdates(object, readers)
}

// know records that a transaction has written or read the version.
func (v *version) know(t int32) {
	op := v.transactions[t].Operation
	if op.Outcome == history.OK && op.Returned < v.returned {
		v.first, v.returned = t, op.Returned
	}
	if op.Invoked > v.invoked {
		v.last, v.invoked = t, op.Invoked
	}
}

// before adds the edges that follow if v came before w, as two transactions show.
func (v *version) before(w *version, needs order, earlier, later int32) {
	v.add(edge{from: v.writer, to: w.writer, kind: ww, needs: needs, object: v.object, earlier: earlier, later: later})
	v.to(w.writer, needs, earlier, later)
}

// addRealtimeVersions orders versions of which one was known before another one was last seen (Gibbons and Korach, "Testing shared
// memories", 1997). It adds few edges; others follow from them.
func (g *graph) addRealtimeVersions(versions []*version) {
	slices.SortFunc(versions, func(v, w *version) int { return cmp.Compare(v.invoked, w.invoked) })
	for _, v := range versions {
		from, _ := slices.BinarySearchFunc(versions, v.returned, func(w *version, at uint64) int { return cmp.Compare(w.invoked, at) })
		nearest := uint64(math.MaxUint64)
		for _, w := range versions[from:] {
			if w.invoked > nearest {
				break
			}
			if w != v {
				v.before(w, realtimeOrder, v.first, w.last)
				nearest = min(nearest, w.returned)
			}
		}
	}
}

// addSessionVersions orders versions that one client knew one after the other.
func (g *graph) addSessionVersions(object int32, of map[int32]*version, readers []reader) {
	type knowledge struct{ by, version int32 }
	var all []knowledge
	for _, r := range readers {
		all = append(all, knowledge{r.by, r.writer})
	}
	for _, t := range g.objects[object].writers {
		all = append(all, knowledge{t, t})
	}
	slices.SortStableFunc(all, func(a, b knowledge) int { return cmp.Compare(a.by, b.by) }) // reads before writes
	latest := make(map[int]knowledge)                                                       // of each client
	done := make(map[[2]int32]bool)
	for _, k := range all {
		t := &g.transactions[k.by]
		if before, ok := latest[t.Client]; ok && before.by != k.by {
			v, w := of[before.version], of[k.version]
			if pair := [2]int32{before.version, k.version}; v != nil && w != nil && v != w && v.writer != none && w.writer != none && !done[pair] {
				done[pair] = true
				v.before(w, sessionOrder, before.by, k.by)
			}
		}
		if t.Outcome == history.OK { // otherwise it may take effect later
			latest[t.Client] = k
		}
	}
}

// addOrders adds the order of each client's transactions, and that of real time.
func (g *graph) addOrders() {
	g.addSessions()
	g.addRealTime()
}

func (g *graph) addSessions() {
	last := make(map[int]int32) // the latest transaction of each client
	for i, t := range g.transactions {
		if !t.committed {
			continue
		}
		if before, ok := last[t.Client]; ok {
			g.add(edge{from: before, to: int32(i), kind: session, needs: sessionOrder})
		}
		if t.Outcome == history.OK { // otherwise it may take effect later
			last[t.Client] = int32(i)
		}
	}
}

// addRealTime adds the moments, with an edge to each from the transactions that have returned since the previous one.
func (g *graph) addRealTime() {
	type answer struct {
		at uint64
		to int32
	}
	var open []answer // of the transactions that have been called and not yet answered, the next one first
	moment, used := int32(none), true
	returnBefore := func(at uint64) {
		n := 0
		for ; n < len(open) && open[n].at < at; n++ {
			if used {
				next := g.node()
				if moment != none {
					g.add(edge{from: moment, to: next, kind: link, needs: realtimeOrder})
				}
				moment, used = next, false
			}
			g.add(edge{from: open[n].to, to: moment, kind: realtime, needs: realtimeOrder})
		}
		open = slices.Delete(open, 0, n)
	}
	for i, t := range g.transactions { // which are in the order of their calls
		if !t.committed {
			continue
		}
		returnBefore(t.Invoked)
		if moment != none {
			g.add(edge{from: moment, to: int32(i), kind: link, needs: realtimeOrder})
			used = true
		}
		if t.Outcome == history.OK { // otherwise it may take effect later
			place := sort.Search(len(open), func(j int) bool { return open[j].at > t.Returned })
			open = slices.Insert(open, place, answer{t.Returned, int32(i)})
		}
	}
	returnBefore(math.MaxUint64)
}

// sort brings the edges in the order of the nodes that they leave.
func (g *graph) sort() {
	g.begin = make([]int32, g.nodes+1)
	for i := range g.edges {
		g.begin[g.edges[i].from+1]++
	}
	for i := range g.nodes {
		g.begin[i+1] += g.begin[i]
	}
	at, sorted := slices.Clone(g.begin), make([]edge, len(g.edges))
	for _, e := range g.edges {
		g.tick()
		sorted[at[e.from]] = e
		at[e.from]++
	}
	g.edges = sorted
}

// from returns the edges that leave a node.
func (g *graph) from(node int32) []edge {
	g.tick()            // each walk through the graph comes here
	if g.begin == nil { // most graphs have no cycle, and are never walked
		g.sort()
	}
	return g.edges[g.begin[node]:g.begin[node+1]]
}
