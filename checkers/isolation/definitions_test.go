package isolation

import (
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/dev/slow"
	"seedbed.example/sim/history"
)

// This file defines the levels of the last tier, and read uncommitted, by what an order of the commits must be like.

// allows reports whether a level that [possible] has no database for allows an order of the commits.
func allows(l Level, order []*txn) bool {
	switch l {
	case RepeatableRead:
		return isRepeatable(order)
	case ReadUncommitted, StrongSessionReadUncommitted, StrongReadUncommitted:
		return isInOrder(l.order(), order) && hasNoDirtyWrite(order)
	case StrongSessionReadCommitted, StrongReadCommitted:
		return isInOrder(l.order(), order) && isReadCommitted(order)
	case CursorStability:
		return isReadCommitted(order) && isStable(order)
	case MonotonicAtomicView:
		return isReadCommitted(order) && isMonotonic(order)
	case ConsistentView:
		return isReadCommitted(order) && isConsistentView(order)
	case Prefix:
		return isReadCommitted(order) && isPrefix(order)
	default:
		return isVisible(l, order)
	}
}

func isInOrder(needs order, commits []*txn) bool {
	like := [orders]Level{Serializable, StrongSessionSerializable, StrictSerializable}[needs]
	for i, t := range commits {
		if slices.ContainsFunc(commits[i+1:], func(later *txn) bool { return mustFollow(like, later, t) }) {
			return false
		}
	}
	return true
}

// writersOf returns the places of the transactions whose value or elements a read has found.
func writersOf(order []*txn, read history.Step) (places []int) {
	for value := range strings.FieldsSeq(strings.Trim(read.Value, "[]")) {
		wrote := func(s history.Step) bool { return s.F != history.Read && s.Key == read.Key && s.Value == value }
		at := slices.IndexFunc(order, func(t *txn) bool { return slices.ContainsFunc(t.steps, wrote) })
		if at >= 0 {
			places = append(places, at)
		}
	}
	return places
}

// readsOf yields the reads of an answered transaction with their indexes.
func (t *txn) readsOf(yield func(int, history.Step) bool) {
	for i, s := range t.steps {
		if t.Outcome == history.OK && s.F == history.Read && !yield(i, s) {
			return
		}
	}
}

// missed returns the places of the other writers of a key that come after the version that a transaction has read.
func missed(order []*txn, reader int, read history.Step) (places []int) {
	version := slices.Max(append(writersOf(order, read), -1))
	for i := version + 1; i < len(order); i++ {
		if i != reader && order[i].changes(read.Key) {
			places = append(places, i)
		}
	}
	return places
}

// hasNoDirtyWrite is for registers: a transaction that reads a value and then writes comes after its writer.
func hasNoDirtyWrite(order []*txn) bool {
	for i, t := range order {
		for j, s := range t.readsOf {
			rest := txn{steps: t.steps[j:]}
			if rest.changes(s.Key) && slices.Max(append(writersOf(order, s), -1)) > i {
				return false
			}
		}
	}
	return true
}

// isStable reports whether no transaction commits after a version of a key that it changes and whose read missed it.
func isStable(order []*txn) bool {
	for i, t := range order {
		for _, s := range t.readsOf {
			if t.changes(s.Key) && slices.ContainsFunc(missed(order, i, s), func(other int) bool { return other < i }) {
				return false
			}
		}
	}
	return true
}

// isMonotonic reports whether no read misses a transaction that an earlier read of the same one has seen.
func isMonotonic(order []*txn) bool {
	for i, t := range order {
		var seen []int
		for _, s := range t.readsOf {
			if slices.ContainsFunc(missed(order, i, s), func(other int) bool { return slices.Contains(seen, other) }) {
				return false
			}
			seen = append(seen, writersOf(order, s)...)
		}
	}
	return true
}

// isConsistentView is Adya's PL-2+: a transaction reads its own writes, and misses none that it depends on.
func isConsistentView(order []*txn) bool {
	depends := make([]map[int]bool, len(order))
	for i, t := range order {
		depends[i] = make(map[int]bool)
		for j, other := range order[:i] {
			if slices.ContainsFunc(t.steps, func(s history.Step) bool {
				return s.F != history.Read && other.changes(s.Key) || s.Found && slices.Contains(writersOf(order, s), j)
			}) {
				depends[i][j] = true
				maps.Copy(depends[i], depends[j])
			}
		}
		for j, s := range t.readsOf {
			before := txn{steps: t.steps[:j]}
			if before.changes(s.Key) && !endsWithOwn(before.steps, s) {
				return false
			}
			if slices.ContainsFunc(missed(order, i, s), func(other int) bool { return depends[i][other] }) {
				return false
			}
		}
	}
	return true
}

// endsWithOwn reports whether a read has found the last of some writes to its key.
func endsWithOwn(steps []history.Step, read history.Step) bool {
	own := ""
	for _, s := range steps {
		if s.F != history.Read && s.Key == read.Key {
			own = s.Value
		}
	}
	return strings.HasSuffix(" "+strings.Trim(read.Value, "[]"), " "+own)
}

// isPrefix reports whether each transaction gets its answers from the state after one of the commits before its own.
func isPrefix(order []*txn) bool {
	past := []naive{{}}
	for _, t := range order {
		if !slices.ContainsFunc(past, func(n naive) bool { return n.clone().execute(t) }) {
			return false
		}
		next := past[len(past)-1].clone()
		for _, s := range t.steps {
			next.apply(s)
		}
		past = append(past, next)
	}
	return true
}

// scrambledHistory returns a history of registers in which each read finds any value of its key, also a later one.
func scrambledHistory(r *rand.Rand) *history.History {
	all := make([][]history.Step, 2+r.IntN(3))
	values := map[string][]string{"x": {""}, "y": {""}}
	for i := range all {
		for range 2 + r.IntN(3) {
			s := history.Step{F: history.Read, Key: []string{"x", "y"}[r.IntN(2)]}
			if r.IntN(2) == 0 {
				s.F, s.Value = history.Write, string(rune('a'+len(values[s.Key])))
				values[s.Key] = append(values[s.Key], s.Value)
			}
			all[i] = append(all[i], s)
		}
	}
	h := new(history.History)
	var returns []func()
	for i, steps := range all {
		id := h.Invoke(i%3, 0, history.Transaction(steps...))
		for j := range steps {
			s, later := &steps[j], steps[j:]
			if s.F == history.Read {
				s.Value = values[s.Key][r.IntN(len(values[s.Key]))]
				if slices.Contains(later, history.Step{F: history.Write, Key: s.Key, Value: s.Value}) {
					s.Value = ""
				}
				s.Found = s.Value != ""
			}
		}
		returns = append(returns, func() { h.Return(id, 0, history.OK, history.Answer(steps...)) })
		if i == 2 || i == len(all)-1 || r.IntN(2) == 0 { // before a client calls again
			for _, end := range returns {
				end()
			}
			returns = nil
		}
	}
	return h
}

// forkedHistory returns a history in which readers see the writes to two keys in any order.
func forkedHistory(r *rand.Rand) *history.History {
	h, lists := new(history.History), r.IntN(2) == 0
	var writes []history.Step
	for i := range 5 {
		seen, steps := naive{}, []history.Step(nil)
		for _, key := range []string{"x", "y"} {
			for _, s := range writes[:r.IntN(len(writes)+1)] {
				if s.Key == key {
					seen.apply(s)
				}
			}
			if i >= 2 || r.IntN(3) == 0 {
				steps = append(steps, history.Step{F: history.Read, Key: key})
			}
		}
		if i < 2 || r.IntN(3) == 0 {
			s := history.Step{F: history.Write, Key: []string{"x", "y"}[i%2], Value: string(rune('a' + i))}
			if lists {
				s.F = history.Append
			}
			steps, writes = append(steps, s), append(writes, s)
		}
		id := h.Invoke(i, 0, history.Transaction(steps...))
		for j, s := range steps {
			if s.F == history.Read {
				steps[j] = seen.read(s.Key)
			}
		}
		h.Return(id, 0, history.OK, history.Answer(steps...))
	}
	return h
}

func TestTheLastTierMatchesDefinitions(t *testing.T) {
	var count [len(levels)]map[checkers.Verdict]int
	for l := range count {
		count[l] = make(map[checkers.Verdict]int)
	}
	for _, seed := range slow.Seeds(1000, 100_000) {
		generators := []func(*rand.Rand) *history.History{scrambledHistory, randomHistory, replicatedHistory, forkedHistory}
		h := generators[seed%4](rand.New(rand.NewPCG(seed, 4)))
		result := Judge(h)
		for _, l := range AllLevels() {
			ofWrites := StrongReadUncommitted.Implies(l)
			if ofWrites && seed%4 != 0 || !ofWrites && l.tier() != lastTier {
				continue
			}
			want := checkers.Violated
			if possible(l, h.Operations()) {
				want = checkers.Holds
			}
			got := result.Verdict(l)
			count[l][got]++
			if got != want && got != checkers.Unknown || got == checkers.Violated && len(result.Violations(l)) == 0 {
				t.Fatalf("seed %d: %v %v, want %v\n%s%v", seed, l, got, want, show(h), result.Violations(l))
			}
		}
	}
	for l, n := range count {
		if len(n) == 0 {
			continue
		}
		t.Logf("%v: %v", Level(l), n)
		if min(n[checkers.Holds], n[checkers.Violated]) == 0 || n[checkers.Unknown] > n[checkers.Holds]/8 {
			t.Errorf("%v: %v, want both verdicts, and few that are unknown", Level(l), n)
		}
	}
}
