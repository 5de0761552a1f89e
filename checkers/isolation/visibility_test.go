package isolation

import (
	"maps"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/dev/slow"
	"seedbed.example/sim/history"
)

// isVisible reports whether the axioms of read atomic or causal consistency hold with this order of arbitration
// (Cerone, Bernardi and Gotsman, 2015): each transaction gets its answers from some set of those before it. It
// tries all sets. As at every level from read committed on, each list that is read is a prefix of the final one.
func isVisible(l Level, order []*txn) bool {
	final := naive{}
	for _, t := range order {
		for _, s := range t.steps {
			final.apply(s)
		}
	}
	for i, t := range order {
		if l == Causal && slices.ContainsFunc(order[i+1:], func(o *txn) bool { return isSession(o, t) }) {
			return false
		}
		for _, s := range t.steps {
			list, isList := strings.CutSuffix(s.Value, "]")
			if isList && list != "[" && final[s.Key] != s.Value && !strings.HasPrefix(final[s.Key], list+" ") {
				return false
			}
		}
	}
	sees := make([]int, len(order)) // sets of indexes
	var choose func(i int) bool
	choose = func(i int) bool {
		if i == len(order) {
			return true
		}
		for set := range 1 << i {
			seen, ok := naive{}, true
			for j, other := range order[:i] {
				if set>>j&1 == 0 {
					ok = ok && !(l == Causal && isSession(other, order[i]))
					continue
				}
				ok = ok && (l == ReadAtomic || sees[j]&^set == 0)
				for _, s := range other.steps {
					seen.apply(s)
				}
			}
			if sees[i] = set; !ok || !seen.execute(order[i]) {
				continue
			}
			if rest := choose(i + 1); rest || l == ReadAtomic { // there the sets are independent of each other
				return rest
			}
		}
		return false
	}
	return choose(0)
}

func isSession(a, b *txn) bool { return mustFollow(StrongSessionSerializable, a, b) }

// isRepeatable reports whether Adya's PL-2.99 holds if the versions of each object are in the order of these
// transactions: each read finds a final version or the transaction's own, and no edge of the graph leads back.
func isRepeatable(order []*txn) bool {
	versions := []naive{{}} // before each transaction, and after the last
	for _, t := range order {
		next := maps.Clone(versions[len(versions)-1])
		for _, s := range t.steps {
			next.apply(s)
		}
		versions = append(versions, next)
	}
	for i, t := range order {
		own := naive{}
		for _, s := range t.steps {
			_, wrote := own[s.Key]
			switch {
			case s.F != history.Read:
				if !wrote {
					own[s.Key] = versions[i][s.Key]
				}
				own.apply(s)
			case t.Outcome != history.OK:
			case wrote && own.read(s.Key) != s:
				return false
			case !wrote:
				writer := slices.IndexFunc(versions, func(n naive) bool { return n.read(s.Key) == s }) - 1
				if writer < -1 || writer >= i { // G1a or G1b, or a wr edge back
					return false
				}
				if slices.ContainsFunc(order[writer+1:i], func(o *txn) bool { return o.changes(s.Key) }) { // rw
					return false
				}
			}
		}
	}
	return true
}

// replicatedHistory returns the history of a database in which each transaction sees a random set of those
// before it, so that most anomalies are about visibility.
func replicatedHistory(r *rand.Rand) *history.History {
	var all [][]history.Step
	lists, objects, value := r.IntN(3) == 0, 2+r.IntN(2), 0
	for range 3 + r.IntN(3) {
		own := naive{}
		for _, i := range r.Perm(len(all)) {
			if r.IntN(2) == 0 {
				continue
			}
			seen := all[i : i+1]
			if lists {
				own, seen = naive{}, all[:i+1]
			}
			for _, s := range slices.Concat(seen...) {
				if r.IntN(12) > 0 {
					own.apply(s)
				}
			}
		}
		var steps []history.Step
		for _, object := range r.Perm(objects)[:1+r.IntN(objects)] {
			s := own.read(string(rune('x' + object)))
			if r.IntN(5) < 4-len(all) {
				value++
				s = history.Step{F: history.Write, Key: s.Key, Value: strconv.Itoa(value)}
				if lists {
					s.F = history.Append
				}
			}
			steps = append(steps, s)
		}
		all = append(all, steps)
	}
	if r.IntN(2) == 0 {
		r.Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
	}
	h := new(history.History)
	for _, steps := range all {
		call := slices.Clone(steps)
		for i := range call {
			if call[i].F == history.Read {
				call[i].Value, call[i].Found = "", false
			}
		}
		id := h.Invoke(r.IntN(3), 0, history.Transaction(call...))
		if r.IntN(12) == 0 {
			h.Return(id, 0, history.Unknown, nil)
		} else {
			h.Return(id, 0, history.OK, history.Answer(steps...))
		}
	}
	return h
}

// The counterexample must be enough: the level is still impossible if the outcomes of all others are unknown.
func TestVisibilityMatchesDefinitions(t *testing.T) {
	weakest := make(map[string]int) // histories by the weakest of the levels that they violate
	seeds := slow.Seeds(1200, 100_000)
	number := len(seeds)
	for _, seed := range seeds {
		h := replicatedHistory(rand.New(rand.NewPCG(seed, 1)))
		result, violated := Judge(h), "none"
		for _, l := range []Level{ReadCommitted, ReadAtomic, CausalCerone, Causal} {
			want := checkers.Violated
			if violated == "none" && possible(l, h.Operations()) {
				want = checkers.Holds
			}
			if got := result.Verdict(l); got != want {
				t.Fatalf("seed %d: %v %v, want %v\n%s%v", seed, l, got, want, show(h), result.Violations(l))
			}
			if want == checkers.Holds || violated != "none" {
				continue
			}
			if violated = l.String(); l == ReadCommitted {
				continue
			}
			v, few := result.Violations(l)[0], slices.Clone(h.Operations())
			for i := range few {
				if !slices.Contains(v.Counterexample.Operations, few[i]) {
					few[i].Outcome, few[i].Output = history.Unknown, nil
				}
			}
			if possible(l, few) {
				t.Fatalf("seed %d: the counterexample is possible\n%s%s", seed, show(h), v.Message)
			}
		}
		weakest[violated]++
	}
	t.Log(weakest)
	for _, name := range []string{"none", ReadAtomic.String(), CausalCerone.String(), Causal.String()} {
		if weakest[name] < number/500 {
			t.Errorf("%d histories of %d first violate %s, want at least 0.2%%", weakest[name], number, name)
		}
	}
}
