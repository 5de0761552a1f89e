package isolation

import (
	"slices"

	"seedbed.example/checkers"
)

// This file decides the levels that say nothing about how recent a read is: read uncommitted, and its variants and
// those of read committed with an order. Of the edges of the whole graph they have only those without an rw. The
// order of versions that a client or real time suggests is not among them, since it assumes that reads are not stale.

// flow returns a graph with the edges that every level from read committed on has: wr, and ww of lists.
func (g *graph) flow() *graph {
	flow := &graph{database: g.database, nodes: int32(len(g.transactions))}
	for _, e := range g.edges {
		if e.kind == wr || e.kind == ww && e.needs == anyOrder {
			flow.add(e)
		}
	}
	return flow
}

// flowWithOverwrites adds the order of the writes to registers, as far as it shows without any isolation: a write
// replaces what its transaction has read before. Maelstrom lets Elle assume the same.
func (g *graph) flowWithOverwrites() *graph {
	flow := g.flow()
	for f, writer := range g.readsOfWrittenRegisters {
		if g.lastWrite(f.by, f.object).begin > f.begin {
			flow.add(edge{from: writer, to: f.by, kind: overwrite, object: f.object})
		}
	}
	return flow
}

// readsOfWrittenRegisters yields each read of a register that its transaction also writes, with the transaction whose
// value it found. That one was answered, and no failed one has the same value: where dirty reads are allowed, a read does
// not show that its writer committed.
func (d *database) readsOfWrittenRegisters(yield func(f *finding, writer int32) bool) {
	for i := range d.found {
		d.tick()
		f := &d.found[i]
		if d.objects[f.object].isList || !d.writesTo(f.by, f.object) {
			continue
		}
		r, ok := d.versionOf(f)
		if !ok || r.writer == none || !d.isAnswered(r.writer) || d.latestWrite(f).alsoFailed {
			continue
		}
		if !yield(f, r.writer) {
			return
		}
	}
}

// findDirtyWrites adds a cycle of writes that has a register.
func (g *graph) findDirtyWrites() {
	if !slices.ContainsFunc(g.objects, (*object).isWrittenRegister) {
		return
	}
	g.flowWithOverwrites().findCycle(g0, anyOrder, ReadUncommitted)
}

// excludesDirtyWrites reports whether a history without a cycle of writes is known to have none that is hidden.
func (g *graph) excludesDirtyWrites(needs order) bool {
	if g.unclear != "" {
		return false
	}
	at := slices.IndexFunc(g.objects, func(o *object) bool { return o.broken })
	if at >= 0 {
		g.hiddenWrites = "the reads of " + g.objects[at].name + " do not show in which order it was changed"
		return false
	}
	if !g.has(internalInconsistency) {
		return true
	}
	// A transaction that reads another one's value after its own write may have been overwritten, or it does not read
	// its own writes, which the weak levels allow.
	flow := g.flowWithOverwrites()
	for f, writer := range g.readsOfWrittenRegisters {
		if g.firstWrite(f.by, f.object).begin < f.begin {
			flow.add(edge{from: f.by, to: writer, kind: ww, object: f.object})
		}
	}
	flow.addOrders()
	if flow.cycle(g0, needs) != nil {
		g.hiddenWrites = "transactions have overwritten each other in a cycle (G0), or they do not read their own writes"
		return false
	}
	return true
}

// judgeOrderedFlow judges read uncommitted and read committed with the order of each client, and of real time.
func (g *graph) judgeOrderedFlow() {
	if g.isImplied(StrongReadCommitted) || g.excludes(ReadUncommitted) {
		return
	}
	flow := g.flowWithOverwrites()
	flow.addOrders()
	for _, levels := range [][2]Level{
		{StrongSessionReadUncommitted, StrongSessionReadCommitted},
		{StrongReadUncommitted, StrongReadCommitted},
	} {
		uncommitted, committed := levels[0], levels[1]
		needs := committed.order()
		flow.findCycle(g0, needs, uncommitted)
		flow.findCycle(g1c, needs, committed)
		switch {
		case !g.excludes(committed) && g.unclear == "":
			g.verdicts[committed] = checkers.Holds
		case !g.excludes(uncommitted) && g.excludesDirtyWrites(needs):
			g.verdicts[uncommitted] = checkers.Holds
		}
	}
}

// findCycle adds the shortest cycle of a class as an anomaly of a level, unless that is decided already.
func (g *graph) findCycle(c class, needs order, l Level) {
	if g.isDecided(l) {
		return
	}
	cycle := g.cycle(c, needs)
	if cycle != nil {
		g.anomalies = append(g.anomalies, g.explain(cycle, classNames[c]+orderNames[needs], l))
	}
}
