package isolation

import (
	"cmp"
	"math"
	"slices"

	"seedbed.example/checkers"
	"seedbed.example/sim/history"
)

// A schedule is a search for an order in which transactions take their snapshots and commit. If there is one, snapshot isolation
// holds, or serializability, in which nothing happens between a snapshot and its commit.
//
// What is certainly right is done first. What is left to try is which of several
// transactions writes an object next, if no read shows it.
type schedule struct {
	*clock
	needs  order
	serial bool

	plans    []plan
	versions []plannedVersion
	objects  []plannedObject
	left     int // plans that are not committed
	// They are in a linked list, in the order of their calls. It begins and ends at the index behind all plans.
	next, previous []int32

	done      []event // to undo
	state     state   // what was done, in whatever order
	failed    map[state]bool
	steps     int  // that are left
	shortened bool // not all transactions were considered
}

// A plan is a transaction that is scheduled.
type plan struct {
	reads             []int32 // versions
	writes            []plannedWrite
	after             int32 // the client's transaction before it, or none
	invoked, returned uint64
	loose             bool    // it is not known what one of its writes replaces
	free              bool    // and that matters, because others have read what it wrote
	waits             []int32 // for plans that wrote older versions
	started           bool
	committed         bool
}

type plannedWrite struct {
	object, version int32
	after           int32 // the version that it replaces, or one before that
	directly        bool
	replaced        int32 // while it is committed, the version that it replaced
}

type plannedVersion struct {
	object    int32
	waiting   int32 // readers that have not started
	installed bool
}

type plannedObject struct {
	version int32
	locked  bool // by a transaction that has started and will change the object
}

type event struct {
	plan   int32
	commit bool
}

// A state is a hash of a set of events. What is possible next depends on nothing else: while a transaction needs a version,
// no other one replaces it.
type state [2]uint64

// change adds an event to the set, or removes it.
func (s *state) change(e event) {
	for i := range s { // as in SplitMix64, by Steele, Lea and Flood
		x := uint64(e.plan)<<2 | uint64(i)<<1
		if e.commit {
			x++
		}
		x = (x + 1) * 0x9e3779b97f4a7c15
		x = (x ^ x>>30) * 0xbf58476d1ce4e5b9
		x = (x ^ x>>27) * 0x94d049bb133111eb
		s[i] ^= x ^ x>>31
	}
}

// newSchedule returns a search for an order of some transactions. What they read of others is ignored.
func (g *graph) newSchedule(transactions []int32, needs order, serial bool, steps int) *schedule {
	s := &schedule{clock: g.clock, needs: needs, serial: serial, plans: make([]plan, len(transactions)), objects: make([]plannedObject, len(g.objects)), left: len(transactions), steps: steps, failed: make(map[state]bool)}
	index := make(map[int32]int32, len(transactions))
	s.versions = make([]plannedVersion, len(g.objects)) // the initial ones
	versions := make(map[[2]int32]int32)                // by object and writer
	for i := range g.objects {
		s.versions[i] = plannedVersion{object: int32(i), installed: true}
		s.objects[i].version = int32(i)
		versions[[2]int32{int32(i), none}] = int32(i)
	}
	for i, t := range transactions {
		g.tick()
		index[t] = int32(i)
		for _, object := range g.changed.of(t) {
			versions[[2]int32{object, t}] = int32(len(s.versions))
			s.versions = append(s.versions, plannedVersion{object: object})
		}
	}
	replaced := g.replaced(index)
	last := make(map[int]int32)
	for i, t := range transactions {
		g.tick()
		from, p := &g.transactions[t], &s.plans[i]
		p.invoked, p.returned, p.after = from.Invoked, math.MaxUint64, none
		if before, ok := last[from.Client]; ok {
			p.after = before
		}
		if from.Outcome == history.OK {
			p.returned = from.Returned
			last[from.Client] = int32(i)
		}
		found := make(map[int32]int32)
		for _, r := range g.reads.of(t) {
			if v, ok := versions[[2]int32{r.object, r.writer}]; ok {
				p.reads = append(p.reads, v)
				s.versions[v].waiting++
				found[r.object] = v
			}
		}
		for _, object := range g.changed.of(t) {
			w := plannedWrite{object: object, version: versions[[2]int32{object, t}], after: object}
			if v, ok := found[object]; ok {
				w.after, w.directly = v, true
			} else if before, known := replaced[[2]int32{object, t}]; known {
				w.after, w.directly = versions[[2]int32{object, before.writer}], before.directly
			}
			p.writes = append(p.writes, w)
		}
	}
	for i := range s.plans {
		p := &s.plans[i]
		for _, w := range p.writes {
			p.loose = p.loose || !w.directly
			p.free = p.free || !w.directly && s.versions[w.version].waiting > 0
		}
		for _, e := range g.from(transactions[i]) {
			// In a derived graph, some of these orders do not follow from the versions that plans read.
			waits := e.kind == ww && e.needs <= needs || g.isDerived && (e.kind == wr || e.kind == within)
			if later, ok := index[e.to]; ok && waits {
				s.plans[later].waits = append(s.plans[later].waits, int32(i))
			}
		}
	}
	n := int32(len(transactions))
	for i := range n + 1 {
		s.next = append(s.next, (i+1)%(n+1))
		s.previous = append(s.previous, (i+n)%(n+1))
	}
	return s
}

type predecessor struct {
	writer   int32
	directly bool
}

// replaced returns whose version of a list each of some transactions has changed.
func (g *graph) replaced(among map[int32]int32) map[[2]int32]predecessor {
	all := make(map[[2]int32]predecessor)
	for i, o := range g.objects {
		if !o.isList {
			continue
		}
		last := int32(none)
		for _, t := range g.appenders(o) {
			g.tick()
			if _, ok := among[t]; ok && t != last {
				all[[2]int32{int32(i), t}] = predecessor{last, true}
				last = t
			}
		}
		for _, t := range o.writers {
			if _, ok := among[t]; ok && g.isUnread(t, int32(i)) {
				all[[2]int32{int32(i), t}] = predecessor{last, false}
			}
		}
	}
	return all
}

// window is how many transactions are considered at a time, if real time does not limit them.
const window = 200

// candidates calls visit for the transactions that may be next, until it returns false.
func (s *schedule) candidates(visit func(i int32) bool) {
	end := int32(len(s.plans))
	returned, seen := uint64(math.MaxUint64), 0
	for i := s.next[end]; i != end; {
		p, next := &s.plans[i], s.next[i] // visit may commit it
		if s.needs == realtimeOrder && p.invoked > returned {
			return
		}
		if seen++; seen > window && s.needs != realtimeOrder {
			s.shortened = true
			return
		}
		returned = min(returned, p.returned)
		if s.needs != sessionOrder || p.after == none || s.plans[p.after].committed {
			if !visit(i) {
				return
			}
		}
		i = next
	}
}

// search tries all orders. The verdict is unknown if it ran out of steps.
func (s *schedule) search() checkers.Verdict {
	mark := len(s.done)
	choices := s.choices()
	switch {
	case s.left == 0:
		return checkers.Holds
	case s.steps < 0:
		return checkers.Unknown
	case s.failed[s.state]:
		s.undo(mark)
		return checkers.Violated
	}
	reached := s.state
	for _, i := range choices {
		before := len(s.done)
		if !s.do(i, s.serial) {
			continue
		}
		if verdict := s.search(); verdict != checkers.Violated {
			return verdict
		}
		s.undo(before)
	}
	s.undo(mark)
	s.failed[reached] = true
	if s.shortened {
		return checkers.Unknown
	}
	return checkers.Violated
}

// choices does what is certainly right, and returns the transactions that may be next, in the order of their calls.
func (s *schedule) choices() (choices []int32) {
	for s.settle() {
	}
	s.candidates(func(i int32) bool {
		if s.plans[i].loose && s.canStart(i) {
			choices = append(choices, i)
		}
		return true
	})
	return choices
}

// settle does what is certainly right, and reports whether that was anything.
func (s *schedule) settle() (changed bool) {
	s.candidates(func(i int32) bool {
		s.steps--
		s.tick()
		p := &s.plans[i]
		switch {
		case p.started && s.canCommit(i):
			s.commit(i)
			changed = true
		case !p.started && !p.free && s.canStart(i):
			changed = s.do(i, s.serial || p.loose) || changed
		}
		return s.steps >= 0
	})
	return changed && s.steps >= 0
}

// do starts a transaction and, if that is possible, commits it. If it must commit at once but can't, do returns false.
func (s *schedule) do(i int32, atOnce bool) bool {
	s.start(i)
	if s.canCommit(i) {
		s.commit(i)
	} else if atOnce {
		s.undo(len(s.done) - 1)
		return false
	}
	return true
}

// canStart reports whether a transaction finds now what it has read, and can change what it writes before others do.
func (s *schedule) canStart(i int32) bool {
	p := &s.plans[i]
	if p.started || slices.ContainsFunc(p.waits, func(i int32) bool { return !s.plans[i].committed }) {
		return false
	}
	for _, v := range p.reads {
		if s.objects[s.versions[v].object].version != v {
			return false
		}
	}
	for j := range p.writes {
		w := &p.writes[j]
		o := &s.objects[w.object]
		if o.locked || !s.versions[w.after].installed || w.directly && o.version != w.after {
			return false
		}
	}
	return true
}

func (s *schedule) start(i int32) {
	p := &s.plans[i]
	p.started = true
	for _, v := range p.reads {
		s.versions[v].waiting--
	}
	for _, w := range p.writes {
		s.objects[w.object].locked = true
	}
	s.add(event{i, false})
}

// canCommit reports whether nobody needs the versions any more that a transaction will replace.
func (s *schedule) canCommit(i int32) bool {
	return !slices.ContainsFunc(s.plans[i].writes, func(w plannedWrite) bool {
		return s.versions[s.objects[w.object].version].waiting > 0
	})
}

func (s *schedule) commit(i int32) {
	p := &s.plans[i]
	p.committed = true
	for j := range p.writes {
		w := &p.writes[j]
		o := &s.objects[w.object]
		w.replaced, o.version, o.locked = o.version, w.version, false
		s.versions[w.version].installed = true
	}
	s.next[s.previous[i]], s.previous[s.next[i]] = s.next[i], s.previous[i]
	s.left--
	s.add(event{i, true})
}

func (s *schedule) add(e event) {
	s.done = append(s.done, e)
	s.state.change(e)
}

// undo undoes all but the first events.
func (s *schedule) undo(keep int) {
	for len(s.done) > keep {
		e := s.done[len(s.done)-1]
		s.done = s.done[:len(s.done)-1]
		s.state.change(e)
		p := &s.plans[e.plan]
		if !e.commit {
			p.started = false
			for _, v := range p.reads {
				s.versions[v].waiting++
			}
			for _, w := range p.writes {
				s.objects[w.object].locked = false
			}
			continue
		}
		p.committed = false
		for _, w := range p.writes {
			s.objects[w.object].version, s.objects[w.object].locked = w.replaced, true
			s.versions[w.version].installed = false
		}
		s.next[s.previous[e.plan]], s.previous[s.next[e.plan]] = e.plan, e.plan
		s.left++
	}
}

// isExact reports whether a level holds if the graph has no cycle that excludes it: whether the order of all versions is known,
// or does not matter. Tangled is the components of the graph with the level's order.
func (g *graph) isExact(l Level, tangled []component) bool {
	in := make(map[int32]int) // the component of each transaction, from 1
	for i, c := range tangled {
		for _, p := range c {
			in[p.node] = i + 1
		}
	}
	for i, o := range g.objects {
		object, first := int32(i), 0
		unread := make(map[int]bool) // components with a transaction whose appends were not read
		for _, t := range o.writers {
			if g.tick(); !o.isList {
				at := slices.IndexFunc(g.reads.of(t), func(r read) bool { return r.object == object })
				if at < 0 || g.reads.of(t)[at].writer == none {
					first++
				}
			} else if c := in[t]; c != 0 && !l.isSerial() && g.isUnread(t, object) {
				if unread[c] {
					return false
				}
				unread[c] = true
			}
		}
		if first > 1 {
			return false
		}
	}
	return true
}

// search searches for an order that shows that a level holds.
func (g *graph) search(l Level) checkers.Verdict {
	all := g.committed()
	return g.newSchedule(all, l.order(), l.isSerial(), 100_000+1000*len(all)).search()
}

// committed returns the committed transactions in the order of their calls.
func (g *graph) committed() (all []int32) {
	for i, t := range g.transactions {
		if t.committed {
			all = append(all, int32(i))
		}
	}
	if g.split != 0 {
		slices.SortStableFunc(all, func(a, b int32) int {
			return cmp.Compare(g.transactions[a].Invoked, g.transactions[b].Invoked)
		})
	}
	return all
}

// unschedulable returns a few transactions for which a level allows no order.
func (g *graph) unschedulable(l Level) anomaly {
	few := g.committed()
	left := 2_000_000 // transactions in all questions, which would otherwise take quadratic time
	for size := len(few) / 2; size > 0; size /= 2 {
		for from := 0; from < len(few) && left > 0; {
			fewer := slices.Delete(slices.Clone(few), from, min(from+size, len(few)))
			left -= len(fewer)
			if g.newSchedule(fewer, l.order(), l.isSerial(), max(10_000, 10*len(fewer))).search() == checkers.Violated {
				few = fewer
			} else {
				from += size
			}
		}
	}
	return anomaly{kind: noOrder, level: l, transactions: few, reasons: []reason{func(func(int32) string) string {
		return "no order of these transactions allows what they read"
	}}}
}
