package isolation

import (
	"slices"

	"seedbed.example/checkers"
	"seedbed.example/sim/history"
)

// This file decides cursor stability and prefix consistency. A history has such a level if another one that is derived
// from it is serializable, so the same graph and the same search do the work.

// derive returns a copy of a database without its anomalies and verdicts. Both have the same objects.
func (d *database) derive() *database {
	derived := *d
	derived.anomalies = nil
	return &derived
}

// judgeCursorStability judges cursor stability: no transaction comes between a read of an object and a write to it by
// the same transaction. So these reads must be as in a serial order, and the others need only follow their writers.
func (g *graph) judgeCursorStability() {
	if g.isDecided(CursorStability) {
		return
	}
	n := int32(len(g.transactions))
	derived := &graph{database: g.derive(), nodes: n, isDerived: true}
	derived.reads = newGroups[read](int(n), 0)
	for t := range n {
		g.tick()
		for _, r := range g.reads.of(t) {
			if g.writesTo(t, r.object) {
				derived.reads.add(r)
			} else if r.writer != none {
				derived.add(edge{from: r.writer, to: t, kind: wr, object: r.object})
			}
		}
		derived.reads.endGroup()
		derived.findStaleCursor(t)
	}
	derived.addDependencies()
	g.judgeDerived(derived, CursorStability, cursorCycle)
}

// findStaleCursor adds an anomaly if a transaction has read two versions of an object that it changes. Its write can
// directly follow only one of them, whichever is the later.
func (g *graph) findStaleCursor(t int32) {
	reads := g.reads.of(t)
	for i, r := range reads {
		g.tick()
		at := slices.IndexFunc(reads[:i], func(other read) bool { return other.object == r.object && other != r })
		if at < 0 {
			continue
		}
		a := anomaly{kind: cursorCycle, transactions: []int32{t, r.writer, reads[at].writer}}
		a.transactions = slices.DeleteFunc(a.transactions, func(t int32) bool { return t == none })
		a.reasons = []reason{func(name func(int32) string) string {
			return name(t) + " changed " + g.objects[r.object].name + ", of which it read two versions of other transactions"
		}}
		g.database.add(a)
		return
	}
}

// judgePrefix judges prefix consistency: a transaction reads the state after some of the first commits, and commits
// later, whatever others have written since. So its reads and its writes are as two transactions, one after the other, in
// a serial order (Biswas and Enea, 2019). The writes keep the number of the transaction.
func (g *graph) judgePrefix() {
	if g.isDecided(Prefix) || g.has(internalInconsistency) { // see conclude
		return
	}
	n := int32(len(g.transactions))
	derived := &graph{database: g.derive(), nodes: 2 * n, isDerived: true, split: n}
	derived.transactions = slices.Concat(g.transactions, g.readingParts())
	derived.reads.begin = slices.Concat(make([]int32, n), g.reads.begin)
	derived.changed.begin = slices.Concat(g.changed.begin, slices.Repeat(g.changed.begin[n:], int(n)))
	for t := range n {
		derived.add(edge{from: n + t, to: t, kind: within})
	}
	derived.addDependencies()
	g.judgeDerived(derived, Prefix, longFork)
}

// readingParts returns a copy of each transaction for its reads. They may be stale, so the copy counts as called with the
// last of their writers. That only guides the search, which looks at transactions in the order of their calls.
func (d *database) readingParts() []transaction {
	parts := slices.Clone(d.transactions)
	operations := make([]history.Operation, len(parts))
	for t := range int32(len(parts)) {
		d.tick()
		written := uint64(0)
		for _, r := range d.reads.of(t) {
			if r.writer != none {
				written = max(written, d.transactions[r.writer].Invoked)
			}
		}
		operations[t] = *parts[t].Operation
		operations[t].Invoked = min(operations[t].Invoked, written)
		parts[t].Operation = &operations[t]
	}
	return parts
}

// whole returns the transaction of the history that a transaction of the graph is, or is a part of.
func (g *graph) whole(t int32) int32 {
	if g.split != 0 && t >= g.split {
		return t - g.split
	}
	return t
}

// judgeDerived gives a level the verdict that serializability has in a derived graph. Kind names its cycles.
func (g *graph) judgeDerived(derived *graph, l Level, kind string) {
	verdict := derived.decideDerived(l, kind)
	if verdict == checkers.Holds {
		g.verdicts[l] = verdict
	}
	if verdict != checkers.Violated {
		return
	}
	found := derived.anomalies[0]
	a := anomaly{kind: found.kind, level: l}
	for _, t := range found.transactions {
		a.transactions = append(a.transactions, derived.whole(t))
	}
	for _, say := range found.reasons {
		a.reasons = append(a.reasons, func(name func(int32) string) string {
			return say(func(t int32) string { return name(derived.whole(t)) })
		})
	}
	g.anomalies = append(g.anomalies, a)
}

// decideDerived returns whether a derived graph is serializable. If it is not, it has an anomaly.
func (g *graph) decideDerived(l Level, kind string) checkers.Verdict {
	if len(g.anomalies) > 0 {
		return checkers.Violated
	}
	cycle := g.cycle(g2, anyOrder)
	switch {
	case cycle != nil:
		g.database.add(g.explain(cycle, kind, l))
		return checkers.Violated
	case g.unclear != "":
		return checkers.Unknown
	case g.isExact(Serializable, nil):
		return checkers.Holds
	case g.search(StrictSerializable) == checkers.Holds: // most stores commit in real time, which leaves far less to try
		return checkers.Holds
	}
	verdict := g.search(Serializable)
	if verdict == checkers.Violated {
		g.database.add(g.unschedulable(Serializable))
	}
	return verdict
}
