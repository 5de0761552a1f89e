package isolation

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"seedbed.example/sim/history"
)

// This file defines the levels once more, by what a database does, and compares [Judge] with them on
// short random histories. It knows nothing of versions, dependencies and cycles.

// A naive database is a value for each object; "" if there is none. A list is held as it is read.
type naive map[string]string

func (n naive) read(key string) history.Step {
	return history.Step{F: history.Read, Key: key, Value: n[key], Found: n[key] != ""}
}

func (n naive) apply(s history.Step) {
	switch {
	case s.F == history.Write:
		n[s.Key] = s.Value
	case s.F == history.Append && n[s.Key] == "":
		n[s.Key] = "[" + s.Value + "]"
	case s.F == history.Append:
		n[s.Key] = strings.TrimSuffix(n[s.Key], "]") + " " + s.Value + "]"
	}
}

func (n naive) clone() naive {
	other := make(naive, len(n))
	for key, value := range n {
		other[key] = value
	}
	return other
}

// A txn is a transaction with its steps and, if it was answered, their answers.
type txn struct {
	history.Operation
	steps []history.Step
}

// execute executes a transaction; ok is false if one of its answers is another.
func (n naive) execute(t *txn) (ok bool) {
	for _, s := range t.steps {
		if s.F == history.Read && t.Outcome == history.OK && s != n.read(s.Key) {
			return false
		}
		n.apply(s)
	}
	return true
}

func stepsOf(t *history.Operation) []history.Step {
	if t.Outcome == history.OK {
		return t.Output.(history.Output).Steps()
	}
	return t.Input.(history.Input).Steps()
}

func (t *txn) changes(key string) bool {
	return slices.ContainsFunc(t.steps, func(s history.Step) bool { return s.F != history.Read && s.Key == key })
}

// mustFollow reports whether a level requires that b begins after a has committed.
func mustFollow(l Level, a, b *txn) bool {
	if a.Outcome != history.OK || a.Returned > b.Invoked {
		return false
	}
	switch l {
	case StrictSerializable, StrongSnapshotIsolation:
		return true
	case StrongSessionSerializable, StrongSessionSnapshotIsolation:
		return a.Client == b.Client
	default:
		return false
	}
}

// possible reports whether a database with the level can give the answers of the transactions that may have an effect. Those
// of unknown outcome may have none.
func possible(l Level, all []history.Operation) bool {
	var sure, unsure []*txn
	for i := range all {
		t := &txn{all[i], stepsOf(&all[i])}
		switch t.Outcome {
		case history.OK:
			sure = append(sure, t)
		case history.Unknown:
			unsure = append(unsure, t)
		}
	}
	for subset := range 1 << len(unsure) {
		committed := slices.Clone(sure)
		for i, t := range unsure {
			if subset>>i&1 == 1 {
				committed = append(committed, t)
			}
		}
		if !l.isMain() || l == ReadUncommitted {
			if anyOrderOf(committed, func(order []*txn) bool { return allows(l, order) }) {
				return true
			}
			continue
		}
		if l == ReadCommitted && anyOrderOf(committed, isReadCommitted) || l == ParallelSnapshotIsolation && anyOrderOf(committed, isParallel) ||
			l > ParallelSnapshotIsolation && (&run{level: l, now: naive{}, changed: make(map[string]int), open: make(map[*txn]snapshot)}).finish(committed, 0) {
			return true
		}
	}
	return false
}

// A run is a database with snapshots.
type run struct {
	level   Level
	now     naive
	commits int
	changed map[string]int // the last commit that changed an object
	open    map[*txn]snapshot
}

type snapshot struct {
	data    naive
	commits int
}

// finish reports whether all waiting transactions can begin and commit, and the open ones commit. Until the next commit only those
// from an index on begin, because the order of snapshots in between does not matter.
func (r *run) finish(waiting []*txn, from int) bool {
	if len(waiting)+len(r.open) == 0 {
		return true
	}
	for i := from; i < len(waiting); i++ {
		t := waiting[i]
		follows := func(other *txn) bool { return mustFollow(r.level, other, t) }
		if slices.ContainsFunc(waiting, follows) || len(r.open) > 0 && (r.level >= Serializable || slices.ContainsFunc(keys(r.open), follows)) {
			continue
		}
		data := r.now.clone()
		if !data.execute(t) {
			continue
		}
		r.open[t] = snapshot{data, r.commits}
		if r.finish(slices.Delete(slices.Clone(waiting), i, i+1), i) {
			return true
		}
		delete(r.open, t)
	}
	for _, t := range keys(r.open) {
		s, next := r.open[t], run{level: r.level, now: r.now.clone(), commits: r.commits + 1, changed: make(map[string]int), open: make(map[*txn]snapshot)}
		ok := true
		for key, at := range r.changed {
			next.changed[key] = at
			ok = ok && (at <= s.commits || !t.changes(key)) // the first committer wins
		}
		for key := range s.data {
			if t.changes(key) {
				next.now[key], next.changed[key] = s.data[key], next.commits
			}
		}
		for other, s := range r.open {
			if other != t {
				next.open[other] = s
			}
		}
		if ok && next.finish(waiting, 0) {
			return true
		}
	}
	return false
}

func keys(open map[*txn]snapshot) []*txn {
	var all []*txn
	for t := range open {
		all = append(all, t)
	}
	return all
}

// anyOrderOf reports whether an order of the transactions has a property.
func anyOrderOf(all []*txn, has func([]*txn) bool) bool {
	var try func(n int) bool
	try = func(n int) bool {
		if n == len(all) {
			return has(all)
		}
		for i := n; i < len(all); i++ {
			all[n], all[i] = all[i], all[n]
			ok := try(n + 1)
			all[n], all[i] = all[i], all[n]
			if ok {
				return true
			}
		}
		return false
	}
	return try(0)
}

// isReadCommitted reports whether each read finds a value that its object had after one of the commits before, or what the
// transaction has made of the value that the object had at its commit.
func isReadCommitted(order []*txn) bool {
	past := []naive{{}}
	for _, t := range order {
		own := past[len(past)-1].clone()
		for _, s := range t.steps {
			had := func(n naive) bool { return n.read(s.Key) == s }
			if s.F == history.Read && t.Outcome == history.OK && !had(own) && !slices.ContainsFunc(past, had) {
				return false
			}
			own.apply(s)
		}
		past = append(past, own)
	}
	return true
}

// isParallel reports whether the axioms of parallel snapshot isolation hold if conflicts are resolved in this order (Cerone, Bernardi and
// Gotsman, "A framework for transactional consistency models with atomic visibility", 2015): a transaction sees those whose
// writes it has read, those before it that changed the same objects, and what they have seen.
func isParallel(order []*txn) bool {
	sees := make([][]bool, len(order))
	for i, t := range order {
		sees[i] = make([]bool, len(order))
		for j, other := range order {
			for _, s := range other.steps {
				if s.F == history.Read || i == j {
					continue
				}
				read := slices.ContainsFunc(t.steps, func(r history.Step) bool {
					return t.Outcome == history.OK && r.F == history.Read && r.Key == s.Key && slices.Contains(strings.Fields(strings.Trim(r.Value, "[]")), s.Value)
				})
				sees[i][j] = sees[i][j] || read || j < i && t.changes(s.Key)
			}
		}
	}
	for k := range order {
		for i := range order {
			for j := range order {
				sees[i][j] = sees[i][j] || sees[i][k] && sees[k][j]
			}
		}
	}
	for i, t := range order {
		seen := naive{}
		for j, other := range order {
			if !sees[i][j] {
				continue
			}
			if j >= i {
				return false // conflicts are resolved in an order that visibility agrees with
			}
			for _, s := range other.steps {
				seen.apply(s)
			}
		}
		if !seen.execute(t) {
			return false
		}
	}
	return true
}

// randomHistory returns the history of a database with random weaknesses.
func randomHistory(r *rand.Rand) *history.History {
	h, past := new(history.History), []naive{{}} // the database after each commit
	old := func() naive { return past[max(0, len(past)-1-r.IntN(3))] }
	stale, mixed, dirty, wrong := r.IntN(3) == 0, r.IntN(4) == 0, r.IntN(6) == 0, r.IntN(4) == 0
	checksWrites, checksReads, lists := r.IntN(2) == 0, r.IntN(3) == 0, r.IntN(2) == 0
	type client struct {
		phase  int
		id     history.ID
		steps  []history.Step
		before naive
		effect bool
	}
	clients := make([]client, 1+r.IntN(4))
	value, most, objects := 0, 3+r.IntN(3), 1+r.IntN(3)
	for ticks := time.Duration(0); ticks < 60; ticks++ {
		i := r.IntN(len(clients))
		c := &clients[i]
		switch c.phase++; c.phase {
		case 1:
			if h.Len() == most {
				c.phase = 0
				continue
			}
			c.steps = nil
			for range 1 + r.IntN(3) {
				s := history.Step{F: history.Read, Key: string(rune('x' + r.IntN(objects)))}
				if r.IntN(2) == 0 {
					value++
					s.F, s.Value = history.Write, fmt.Sprint(value)
					if lists {
						s.F = history.Append
					}
				}
				c.steps = append(c.steps, s)
			}
			c.id = h.Invoke(i, ticks, history.Transaction(c.steps...))
		case 2:
			c.before = past[len(past)-1]
			if stale {
				c.before = old()
			}
		case 3:
			now := past[len(past)-1].clone()
			own := c.before.clone()
			c.effect = true
			for j, s := range c.steps {
				same := c.before[s.Key] == now[s.Key]
				switch {
				case s.F != history.Read:
					c.effect = c.effect && (same || !checksWrites)
					own.apply(s)
				case mixed && r.IntN(2) == 0:
					c.steps[j] = old().read(s.Key)
				default:
					c.effect = c.effect && (same || !checksReads)
					c.steps[j] = own.read(s.Key)
				}
			}
			if c.effect || dirty {
				for range 1 + max(0, r.IntN(30)-28) { // now and then twice
					for _, s := range c.steps {
						if now.apply(s); dirty {
							past = append(past, now.clone())
						}
					}
				}
				past = append(past, now)
			}
		case 4:
			c.phase = 0
			switch {
			case r.IntN(12) == 0:
				h.Return(c.id, ticks, history.Unknown, nil)
			case c.effect:
				h.Return(c.id, ticks, history.OK, history.Answer(c.steps...))
			default:
				h.Return(c.id, ticks, history.Failed, nil)
			}
		}
	}
	for i := range h.Operations() {
		if op := &h.Operations()[i]; wrong && op.Outcome == history.OK && r.IntN(2) == 0 { // a read finds what there was at another time
			steps := stepsOf(op)
			if j := r.IntN(len(steps)); steps[j].F == history.Read {
				steps[j] = past[r.IntN(len(past))].read(steps[j].Key)
				op.Output = history.Answer(steps...)
			}
		}
	}
	return h
}

func show(h *history.History) string {
	var b strings.Builder
	for _, op := range h.Operations() {
		fmt.Fprintf(&b, "client %d: %v -> %v %v  [%d, %d]\n", op.Client, op.Input, op.Outcome, op.Output, op.Invoked, op.Returned)
	}
	return b.String()
}
