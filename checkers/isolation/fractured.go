package isolation

import "fmt"

// This file explains the anomalies that a [visibility] finds.

func (v *visibility) newAnomaly() anomaly {
	if v.level == ReadAtomic {
		return anomaly{kind: fracturedRead, level: v.level}
	}
	return anomaly{kind: causalityViolation, level: v.level}
}

// reportMissed adds the anomaly that a reader sees a writer, but not what that did to an object.
func (v *visibility) reportMissed(reader, writer, object int32) {
	a := v.newAnomaly()
	v.explainSight(&a, reader, writer)
	missed := &edge{from: reader, to: writer, kind: rw, object: object}
	why := v.why(missed, missed)
	a.reasons = append(a.reasons, func(name func(int32) string) string { return "but " + why(name) })
	v.anomalies = append(v.anomalies, a)
}

// reportCycle adds the anomaly that no order of the commits follows some edges.
func (v *visibility) reportCycle(cycle []*edge) {
	a := v.newAnomaly()
	for _, e := range v.joined(cycle) {
		a.transactions = append(a.transactions, e.from)
		switch {
		case e.kind != ww:
			a.reasons = append(a.reasons, v.why(&e, &e))
		case v.objects[e.object].isList:
			v.explainWrites(&a, &e, v.witness(e.from, e.object))
		default:
			v.explainSight(&a, e.later, e.from)
			v.explainWrites(&a, &e, e.later)
		}
	}
	v.anomalies = append(v.anomalies, a)
}

// joined returns a cycle with one edge for each run of edges along one client or one list.
func (v *visibility) joined(cycle []*edge) []edge {
	continues := func(a, b *edge) bool {
		sameList := a.kind == ww && a.object == b.object && v.objects[a.object].isList
		return a.kind == b.kind && (a.kind == session || sameList)
	}
	var edges []edge
	for _, e := range cycle {
		if last := len(edges) - 1; last >= 0 && continues(&edges[last], e) {
			edges[last].to = e.to
		} else {
			edges = append(edges, *e)
		}
	}
	if last := len(edges) - 1; last > 1 && continues(&edges[last], &edges[0]) {
		edges[0].from, edges = edges[last].from, edges[:last]
	}
	return edges
}

// explainWrites adds that what a reader found shows the order of two writes.
func (v *visibility) explainWrites(a *anomaly, e *edge, reader int32) {
	why, o, value := v.why(e, e), v.objects[e.object], v.value(reader, e.object)
	if o.isList { // the reader may have read it before it appended to it, too
		for i := range v.found {
			if f := &v.found[i]; f.by == reader && f.object == e.object {
				value = v.valueOf(f.by, f.step())
			}
		}
	}
	a.transactions = append(a.transactions, reader)
	a.reasons = append(a.reasons, func(name func(int32) string) string {
		return fmt.Sprintf("%s read %s %s, so %s", name(reader), o.name, value, why(name))
	})
}

// witness returns the transaction that read the shortest list with an element of a writer. All who are not before
// the writer in that list come after it.
func (v *visibility) witness(writer, object int32) int32 {
	o := v.objects[object]
	position := 0
	for v.appender(o, int32(position)) != writer {
		position++
	}
	best, shortest := int32(none), len(o.appends)+1
	for i := range v.found {
		if f := &v.found[i]; f.object == object {
			if n := int(o.length(f.list)); n > position && n < shortest {
				best, shortest = f.by, n
			}
		}
	}
	return best
}

// explainSight adds the shortest chain of transactions by which a reader sees a writer.
func (v *visibility) explainSight(a *anomaly, reader, writer int32) {
	toward := make(map[int32]edge)    // from each transaction that the reader sees, the first edge on the way to it
	elements := make(map[int32]int32) // of each list, how many have been followed
	followed := make(map[int32]bool)  // transactions from which the order of their client has been followed
	queue := []int32{reader}
	reach := func(e edge) {
		if _, reached := toward[e.from]; !reached && e.from != none && e.from != reader {
			toward[e.from], queue = e, append(queue, e.from)
		}
	}
	for i := 0; ; i++ {
		if _, reached := toward[writer]; reached {
			break
		}
		v.tick()
		t := queue[i]
		for _, r := range v.reads.of(t) {
			reach(edge{from: r.writer, to: t, kind: wr, object: r.object})
			for ; elements[r.object] < r.length; elements[r.object]++ {
				reach(edge{from: v.appender(v.objects[r.object], elements[r.object]), to: t, kind: wr, object: r.object})
			}
		}
		for at := t; v.before[at] != none && !followed[at]; at = v.before[at] {
			v.tick()
			followed[at] = true
			reach(edge{from: v.before[at], to: t, kind: session})
		}
	}
	a.transactions = append(a.transactions, writer)
	for t := writer; t != reader; t = toward[t].to {
		e := toward[t]
		a.transactions = append(a.transactions, e.to)
		a.reasons = append(a.reasons, v.why(&e, &e))
	}
}
