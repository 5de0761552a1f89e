package isolation

import (
	"fmt"
	"slices"

	"seedbed.example/checkers"
)

// A monotonicView decides monotonic atomic view: once a transaction has read something of another one, its later reads
// find that one's writes, or later ones. It is like read atomic, but the earlier reads may have missed them.
//
// A list shows whether a read has missed a write. For a register, the value that was found must be the later one, which
// is an edge. The level holds if an order of the commits follows all edges (Biswas and Enea, 2019, who call it read
// committed).
type monotonicView struct {
	*graph           // with the edges that the order of commits must follow
	seenBy []int32   // for each transaction, the latest reader that has seen it
	readBy []int32   // for each object, the latest transaction that reads it
	sights [][]sight // for each object of that reader, the writers that its next read must not miss
}

// A sight is a transaction that a reader has seen, and the index of the finding in which it has.
type sight struct{ writer, finding int32 }

// judgeMonotonicView judges monotonic atomic view.
func (g *graph) judgeMonotonicView() {
	if g.isDecided(MonotonicAtomicView) {
		return
	}
	v := &monotonicView{
		graph:  g.flow(),
		seenBy: slices.Repeat([]int32{none}, len(g.transactions)),
		readBy: slices.Repeat([]int32{none}, len(g.objects)),
		sights: make([][]sight, len(g.objects)),
	}
	for i := range int32(len(g.found)) {
		if i == 0 || g.found[i].by != g.found[i-1].by {
			v.beginReader(i)
		}
		if !v.examine(i) {
			return
		}
	}
	cycle := v.cycle(g1c, anyOrder)
	switch {
	case cycle != nil:
		v.reportCycle(cycle)
	case g.unclear == "":
		g.verdicts[MonotonicAtomicView] = checkers.Holds
	}
}

// beginReader prepares for the transaction whose findings begin at an index.
func (v *monotonicView) beginReader(first int32) {
	reader := v.found[first].by
	for _, f := range v.found[first:] {
		if f.by != reader {
			break
		}
		v.readBy[f.object] = reader
		v.sights[f.object] = v.sights[f.object][:0]
	}
}

// examine compares a finding with what its transaction has seen before. It returns false if it has found an anomaly.
func (v *monotonicView) examine(index int32) bool {
	v.tick()
	f := &v.found[index]
	o := v.objects[f.object]
	r, ok := v.versionOf(f)
	if !ok {
		return true
	}
	for _, s := range v.sights[f.object] {
		switch {
		case r.writer == none, o.isList && v.misses(r, s.writer):
			v.reportMissed(s, index)
			return false
		case !o.isList:
			v.add(edge{from: s.writer, to: r.writer, kind: ww, object: f.object, earlier: s.finding, later: index})
		}
	}
	if r.writer == none {
		return true
	}
	v.see(sight{r.writer, index})
	for position := range r.length {
		v.see(sight{v.appender(o, position), index})
	}
	// The other writers are before this one, so a read that does not miss it misses none.
	v.sights[f.object] = append(v.sights[f.object][:0], sight{r.writer, index})
	return true
}

// misses reports whether a list that was read lacks the last element that a transaction appended.
func (v *monotonicView) misses(r read, writer int32) bool {
	w := v.lastWrite(writer, r.object)
	return !v.isInList(w) || !w.repeated && w.position > r.length
}

// see notes that the reader has seen a writer.
func (v *monotonicView) see(s sight) {
	reader := v.found[s.finding].by
	if s.writer == none || s.writer == reader || v.seenBy[s.writer] == reader {
		return
	}
	v.seenBy[s.writer] = reader
	for _, object := range v.changed.of(s.writer) {
		v.tick()
		if v.readBy[object] == reader {
			v.sights[object] = append(v.sights[object], s)
		}
	}
}

// reportMissed adds the anomaly that a finding lacks what a writer did, although the reader had seen that one.
func (v *monotonicView) reportMissed(s sight, index int32) {
	f := &v.found[index]
	verb := "written"
	if v.objects[f.object].isList {
		verb = "appended"
	}
	saw := v.explainSight(s, index)
	v.anomalies = append(v.anomalies, anomaly{
		kind: vanishedTransaction, level: MonotonicAtomicView, transactions: []int32{s.writer, f.by},
		reasons: []reason{func(name func(int32) string) string {
			return fmt.Sprintf("%s, although %s had %s %s", saw(name), name(s.writer), verb, v.change(s.writer, f.object))
		}},
	})
}

// reportCycle adds the anomaly that no order of the commits follows some edges.
func (v *monotonicView) reportCycle(cycle []*edge) {
	a := anomaly{kind: vanishedTransaction, level: MonotonicAtomicView}
	for _, e := range cycle {
		a.transactions = append(a.transactions, e.from)
		why := v.why(e, e)
		if e.kind != ww || v.objects[e.object].isList {
			a.reasons = append(a.reasons, why)
			continue
		}
		saw := v.explainSight(sight{e.from, e.earlier}, e.later)
		a.transactions = append(a.transactions, v.found[e.later].by)
		a.reasons = append(a.reasons, func(name func(int32) string) string { return saw(name) + ", so " + why(name) })
	}
	v.anomalies = append(v.anomalies, a)
}

// explainSight says that a reader saw a writer before it made a finding.
func (v *monotonicView) explainSight(s sight, index int32) reason {
	first, then := &v.found[s.finding], &v.found[index]
	return func(name func(int32) string) string {
		return fmt.Sprintf("%s saw %s when it %s, and then %s", name(then.by), name(s.writer), v.answer(first), v.answer(then))
	}
}
