package isolation

import (
	"slices"

	"seedbed.example/checkers"
)

// excludes reports whether an anomaly excludes a level.
func (d *database) excludes(l Level) bool {
	return slices.ContainsFunc(d.anomalies, func(a anomaly) bool { return l.Implies(a.level) })
}

// isImplied reports whether a level is known to hold that implies l.
func (d *database) isImplied(l Level) bool {
	for m, verdict := range d.verdicts {
		if verdict == checkers.Holds && Level(m).Implies(l) {
			return true
		}
	}
	return false
}

// isDecided reports whether a level is known to hold or to be violated.
func (d *database) isDecided(l Level) bool { return d.excludes(l) || d.isImplied(l) }

// judge finds the anomalies, and the levels that hold. It examines those of the last tier only if they may matter for
// the level that is wanted, or if all are.
func (d *database) judge(want Level, all bool) {
	if d.isPlainlySerial() {
		d.verdicts[StrictSerializable] = checkers.Holds
		return
	}
	g := d.graph()
	tangled := g.findCycles()
	for _, l := range slices.Backward(mainLevels) {
		switch {
		case d.excludes(l):
			d.verdicts[l] = checkers.Violated
		case d.isImplied(l):
			d.verdicts[l] = checkers.Holds
		case d.unclear != "", l == ReadUncommitted && !g.excludesDirtyWrites(anyOrder):
		case l <= ReadCommitted, g.isExact(l, tangled[l.order()]):
			d.verdicts[l] = checkers.Holds
		case l != ParallelSnapshotIsolation:
			d.verdicts[l] = g.search(l)
		}
	}
	for _, l := range mainLevels { // those that no order allows, although no cycle shows it
		if d.verdicts[l] == checkers.Violated && !d.excludes(l) {
			d.anomalies = append(d.anomalies, g.unschedulable(l))
		}
	}
	g.judgeVisibility(want)
	if all || want.tier() == lastTier || !d.isDecided(want) {
		g.judgeOrderedFlow()
		g.judgeMonotonicView()
		g.judgeCursorStability()
		g.judgePrefix()
	}
}

// whyUnknown returns why a level is not decided, after a check that has finished.
func (d *database) whyUnknown(l Level) string {
	switch {
	case StrongReadUncommitted.Implies(l):
		return d.hiddenWrites
	case l == ParallelSnapshotIsolation || l == ConsistentView:
		return "the reads do not show the order of all writes, on which that depends"
	default:
		return "the search for an order of the transactions has used up its budget"
	}
}

// conclude sets the verdicts that follow from the anomalies and from the levels that hold, also if the check
// was stopped. No level is violated without an anomaly that shows it.
func (d *database) conclude() {
	for _, a := range d.anomalies {
		if a.kind == internalInconsistency && !d.excludes(ReadAtomic) {
			atomic := a
			atomic.level = ReadAtomic
			d.anomalies = append(d.anomalies, atomic)
		}
		if a.level.isMain() && Serializable.Implies(a.level) && !RepeatableRead.Implies(a.level) {
			d.anomalies = append(d.anomalies, d.ofRepeatableRead(a))
		}
	}
	if d.excludes(Serializable) && !d.excludes(RepeatableRead) { // only a level between the main ones showed it
		at := slices.IndexFunc(d.anomalies, func(a anomaly) bool { return Serializable.Implies(a.level) })
		d.anomalies = append(d.anomalies, d.ofRepeatableRead(d.anomalies[at]))
	}
	if d.excludes(ParallelSnapshotIsolation) && !d.excludes(ConsistentView) {
		at := slices.IndexFunc(d.anomalies, func(a anomaly) bool { return ParallelSnapshotIsolation.Implies(a.level) })
		same := d.anomalies[at]
		same.level = ConsistentView
		d.anomalies = append(d.anomalies, same)
	}
	for l := range Level(len(levels)) {
		switch {
		case d.excludes(l):
			d.verdicts[l] = checkers.Violated
		case d.isImplied(l):
			d.verdicts[l] = checkers.Holds
		default:
			d.verdicts[l] = checkers.Unknown
		}
	}
}

// ofRepeatableRead returns an anomaly that serializability excludes as one of repeatable read.
func (d *database) ofRepeatableRead(a anomaly) anomaly {
	a.level = RepeatableRead
	if d.isImplied(SnapshotIsolation) {
		a.reasons = append(slices.Clip(a.reasons), func(func(int32) string) string {
			return "snapshot isolation, which PostgreSQL calls repeatable read, allows this"
		})
	}
	return a
}
