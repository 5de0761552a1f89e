package isolation

import (
	"container/heap"
	"math"
	"slices"

	"seedbed.example/checkers"
)

// A visibility decides read atomic, causal cerone or causal. Such a level holds if there is an order of the
// commits in which each transaction follows those that it sees, and reads what the last of them has written.
//
// What a transaction must see follows from the history alone: those whose values or elements it read, and for
// causality what they saw. To see more never helps. So if it sees a writer of a register and reads another one's
// value, that one has committed later, in every order (Biswas and Enea, 2019, section 3.1).
//
// There may be quadratically many of these edges. So the check takes an order that fits the edges so far, and adds
// only edges that the order contradicts, until there is none, or a cycle. Only a stale read can contradict it: one
// with a writer of the object between its version and itself, and only what lies between them is searched.
type visibility struct {
	*graph // with the edges that the order of commits must follow
	level  Level
	steps  int // that are left

	changes []change // those of each transaction, one after the other
	first   []int32  // where the changes of a transaction begin, and at the end their number
	read    []int32  // the change that each item of reads found, or none
	before  []int32  // the transaction of the same client that each one sees, or none

	commits []int32 // transactions, in the order that is tried
	place   []int32 // of each transaction in commits
	oldest  []int32 // for each object, the place of its first writer

	seenBy []uint64      // for each transaction, which of the readers that are being examined see it
	stale  [][]staleRead // their reads, by object
}

// A change is what a committed transaction did to one object.
type change struct {
	by, object int32
	previous   int32  // the change of a list before it; who reads this one sees that one too
	replaced   int32  // the place of the next writer of the object
	readBy     uint64 // like visibility.seenBy
}

type staleRead struct {
	reader uint64 // its bit
	by     int32
	writer int32 // of the version that it found, or none
}

// judgeVisibility judges the levels that a [visibility] decides, unless stronger or weaker ones have.
func (g *graph) judgeVisibility(want Level) {
	if g.has(internalInconsistency) {
		return
	}
	for _, l := range []Level{ReadAtomic, CausalCerone, Causal} {
		if g.isDecided(l) {
			continue
		}
		steps := 1_000_000 + 200*len(g.transactions)
		if !want.isMain() && want.Implies(l) {
			steps = math.MaxInt
		}
		if g.newVisibility(l, steps).decide() && g.unclear == "" {
			g.verdicts[l] = checkers.Holds
		}
	}
}

func (g *graph) newVisibility(l Level, steps int) *visibility {
	n := len(g.transactions)
	v := &visibility{
		graph: &graph{database: g.database, nodes: int32(n)}, level: l, steps: steps,
		before: slices.Repeat([]int32{none}, n), place: make([]int32, n), seenBy: make([]uint64, n),
		oldest: make([]int32, len(g.objects)), stale: make([][]staleRead, len(g.objects)),
	}
	for _, e := range g.edges {
		if e.kind == wr || e.kind == ww && e.needs == anyOrder || e.kind == session && l == Causal {
			v.add(e)
		}
		if e.kind == session && l == Causal {
			v.before[e.to] = e.from
		}
	}
	for i := range g.transactions {
		v.tick()
		v.place[i] = int32(i)
		v.first = append(v.first, int32(len(v.changes)))
		if g.transactions[i].committed {
			for _, object := range g.changed.of(int32(i)) {
				v.changes = append(v.changes, change{by: int32(i), object: object, previous: none})
			}
			slices.SortFunc(v.changes[v.first[i]:], func(a, b change) int { return int(a.object - b.object) })
		}
	}
	v.first = append(v.first, int32(len(v.changes)))
	for _, r := range g.reads.items {
		v.tick()
		v.read = append(v.read, v.changeOf(r.writer, r.object))
	}
	for i, o := range g.objects {
		previous := int32(none)
		for _, t := range g.appenders(o) {
			v.tick()
			if c := v.changeOf(t, int32(i)); c != none && c != previous {
				v.changes[c].previous, previous = previous, c
			}
		}
	}
	return v
}

// changeOf returns the index of what a transaction did to an object that it writes, or none for none.
func (v *visibility) changeOf(t, object int32) int32 {
	if t == none {
		return none
	}
	i, _ := slices.BinarySearchFunc(v.changesOf(t), object, func(c change, o int32) int { return int(c.object - o) })
	return v.first[t] + int32(i)
}

func (v *visibility) changesOf(t int32) []change { return v.changes[v.first[t]:v.first[t+1]] }

// decide reports whether it has found an order of the commits. If there is none, it adds an anomaly.
func (v *visibility) decide() bool {
	for v.steps > 0 {
		v.sort()
		if left := v.arrange(); len(left) > 0 {
			w := walk{v.graph, g1c, sessionOrder}
			v.reportCycle(w.shortest(nodes(w.components(left))))
			return false
		}
		known := len(v.edges)
		if !v.examineAll() {
			return false
		}
		if len(v.edges) == known {
			return true
		}
		v.steps -= len(v.transactions) + known
	}
	return false
}

// places is a heap of transactions, each in the low half of a number whose high half is its place.
type places []int64

func (p places) Len() int           { return len(p) }
func (p places) Less(i, j int) bool { return p[i] < p[j] }
func (p places) Swap(i, j int)      { p[i], p[j] = p[j], p[i] }
func (p *places) Push(x any)        { *p = append(*p, x.(int64)) }

func (p *places) Pop() any {
	last := (*p)[len(*p)-1]
	*p = (*p)[:len(*p)-1]
	return last
}

// arrange puts the commits in an order that follows the edges. It is as near as possible to the previous one, at
// first that of the calls, so that few reads are stale. It returns the transactions on or behind a cycle.
func (v *visibility) arrange() (left []int32) {
	waits := make([]int32, v.nodes)
	for i := range v.edges {
		waits[v.edges[i].to]++
	}
	previous := make([]int32, v.nodes)
	for t, place := range v.place {
		previous[place] = int32(t)
	}
	v.commits = v.commits[:0]
	var ready places
	for place, t := range previous {
		if waits[t] == 0 {
			heap.Push(&ready, int64(place)<<32|int64(t))
		}
		for len(ready) > 0 {
			next := int32(heap.Pop(&ready).(int64))
			v.commits = append(v.commits, next)
			for _, e := range v.from(next) {
				if waits[e.to]--; waits[e.to] == 0 && int(v.place[e.to]) < place { // the loop has passed it
					heap.Push(&ready, int64(v.place[e.to])<<32|int64(e.to))
				}
			}
		}
	}
	for t, n := range waits {
		if n > 0 {
			left = append(left, int32(t))
		}
	}
	for i := range v.oldest {
		v.oldest[i] = math.MaxInt32
	}
	for place, t := range slices.Backward(v.commits) {
		v.tick()
		v.place[t] = int32(place)
		for i := range v.changesOf(t) {
			c := &v.changesOf(t)[i]
			c.replaced, v.oldest[c.object] = v.oldest[c.object], int32(place)
		}
	}
	return left
}

// examineAll examines the transactions with stale reads, as many at a time as a word has bits. It returns false
// if it has found an anomaly, or has no steps left.
func (v *visibility) examineAll() bool {
	var readers []int32
	from := int32(math.MaxInt32) // the place of the first writer that one of them must not see
	for place, t := range v.commits {
		v.tick()
		isStale := false
		for i, r := range v.reads.of(t) {
			replaced := v.oldest[r.object]
			if r.writer != none {
				replaced = v.changes[v.read[int(v.reads.begin[t])+i]].replaced
			}
			if int(replaced) < place {
				v.stale[r.object] = append(v.stale[r.object], staleRead{1 << len(readers), t, r.writer})
				from, isStale = min(from, replaced), true
			}
		}
		if isStale {
			readers = append(readers, t)
		}
		if len(readers) == 64 || len(readers) > 0 && place == len(v.commits)-1 {
			if v.steps <= 0 || !v.examine(readers, from) {
				return false
			}
			readers, from = readers[:0], math.MaxInt32
		}
	}
	return true
}

// examine goes back through the commits from the last of some readers to a place, and finds out which of them
// see each one. It returns false if it has found an anomaly.
func (v *visibility) examine(readers []int32, from int32) bool {
	next := len(readers) - 1
	for place := v.place[readers[next]]; place >= from; place-- {
		v.tick()
		t := v.commits[place]
		seenBy, changes := v.seenBy[t], v.changesOf(t)
		v.seenBy[t] = 0
		v.steps -= 1 + len(changes)
		for i := range changes {
			c := &changes[i]
			seenBy |= c.readBy
			v.markRead(c.previous, c.readBy, from)
			c.readBy = 0
		}
		if seenBy != 0 && !v.checkReads(t, seenBy) {
			return false
		}
		if v.level == ReadAtomic {
			seenBy = 0
		}
		if next >= 0 && readers[next] == t {
			seenBy |= 1 << next
			next--
		}
		if seenBy == 0 {
			continue
		}
		for i := range v.reads.of(t) {
			v.markRead(v.read[int(v.reads.begin[t])+i], seenBy, from)
		}
		if before := v.before[t]; before != none && v.place[before] >= from {
			v.seenBy[before] |= seenBy
		}
	}
	for _, t := range readers {
		for _, r := range v.reads.of(t) {
			v.stale[r.object] = v.stale[r.object][:0]
		}
	}
	return true
}

// markRead notes that some readers see a change, unless it is before a place.
func (v *visibility) markRead(c int32, readers uint64, from int32) {
	if c != none && readers != 0 && v.place[v.changes[c].by] >= from {
		v.changes[c].readBy |= readers
	}
}

// checkReads handles the readers that see a transaction, but found a version before one of its changes. It
// returns false if no other order can mend that.
func (v *visibility) checkReads(t int32, seenBy uint64) bool {
	for _, c := range v.changesOf(t) {
		reads := v.stale[c.object]
		v.steps -= len(reads) / 8
		for i, r := range reads {
			switch o := v.objects[c.object]; {
			case r.reader&seenBy == 0, r.writer != none && v.place[r.writer] >= v.place[t], o.broken:
			case r.writer != none && o.isList && v.lastWrite(t, c.object).repeated: // its place in the list is not known
			case r.writer == none || o.isList:
				v.reportMissed(r.by, t, c.object)
				return false
			default:
				v.add(edge{from: t, to: r.writer, kind: ww, object: c.object, later: r.by})
				reads[i].reader = 0 // the writers before t mostly stay before it
			}
		}
	}
	return true
}
