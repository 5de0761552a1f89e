package isolation

import (
	"fmt"
	"math/rand/v2"
	"strconv"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/sim/history"
)

// replicate returns the history of a causal store of registers, in which the last writer wins. Each client has
// a replica, and now and then takes over all that another one has. Every so many transactions, unless that is 0,
// it takes over only one register.
func replicate(r *rand.Rand, transactions, partial int) *history.History {
	type version struct{ time, client, value int }
	var replicas [8]struct {
		time     int
		versions [6]version
	}
	h := new(history.History)
	for n := 1; n <= transactions; n++ {
		client := r.IntN(len(replicas))
		own, other := &replicas[client], &replicas[r.IntN(len(replicas))]
		if r.IntN(4) == 0 {
			own.time = max(own.time, other.time)
			for key, v := range other.versions {
				old := own.versions[key]
				if (v.time > old.time || v.time == old.time && v.client > old.client) &&
					(partial == 0 || n%partial != 0 || key == 0) {
					own.versions[key] = v
				}
			}
		}
		own.time++
		var call, answer []history.Step
		for _, key := range r.Perm(len(own.versions))[:1+r.IntN(3)] {
			s := history.Step{F: history.Read, Key: strconv.Itoa(key)}
			if r.IntN(2) == 0 {
				s.F, s.Value, own.versions[key] = history.Write, strconv.Itoa(n), version{own.time, client, n}
			}
			call = append(call, s)
			if v := own.versions[key]; s.F == history.Read && v.value != 0 {
				s.Value, s.Found = strconv.Itoa(v.value), true
			}
			answer = append(answer, s)
		}
		h.Return(h.Invoke(client, 0, history.Transaction(call...)), 0, history.OK, history.Answer(answer...))
	}
	return h
}

// isSaturated is the algorithm of Biswas and Enea with whole matrices, for a history of [replicate].
func isSaturated(l Level, h *history.History) bool {
	const size = 256 // transactions, of which 0 writes the initial state
	type relation [size][size / 64]uint64
	set := func(m *relation, a, b int) { m[a][b/64] |= 1 << (b % 64) }
	has := func(m *relation, a, b int) bool { return m[a][b/64]>>(b%64)&1 == 1 }
	closeOver := func(m *relation) {
		for k := range size {
			for a := range size {
				for w := 0; w < len(m[a]) && has(m, a, k); w++ {
					m[a][w] |= m[k][w]
				}
			}
		}
	}
	all := []*txn{{}}
	var sees relation
	reads := func(t int, visit func(key string, writer int)) {
		for _, s := range all[t].steps {
			if writer, _ := strconv.Atoi(s.Value); s.F == history.Read {
				visit(s.Key, writer)
			}
		}
	}
	for i, op := range h.Operations() {
		all = append(all, &txn{op, stepsOf(&op)})
		reads(i+1, func(_ string, writer int) { set(&sees, i+1, writer) })
		for before := range i + 1 {
			if before == 0 || l == Causal && all[before].Client == op.Client {
				set(&sees, i+1, before)
			}
		}
	}
	if l != ReadAtomic {
		closeOver(&sees)
	}
	follows := sees
	for t := range all {
		reads(t, func(key string, writer int) {
			for other := range all {
				if other != writer && has(&sees, t, other) && all[other].changes(key) {
					set(&follows, writer, other)
				}
			}
		})
	}
	closeOver(&follows)
	for t := range all {
		if has(&follows, t, t) {
			return false
		}
	}
	return true
}

// These histories have more stale reads than are examined at a time, and need several orders.
func TestVisibilityInLongerHistories(t *testing.T) {
	count := make(map[string]int)
	for seed := range uint64(60) {
		h := replicate(rand.New(rand.NewPCG(seed, 3)), 255, 1+int(seed%12))
		r := Judge(h)
		for _, l := range []Level{ReadAtomic, CausalCerone, Causal} {
			want := checkers.Violated
			if isSaturated(l, h) {
				want = checkers.Holds
			}
			if count[fmt.Sprint(l, want)]++; r.Verdict(l) != want {
				t.Fatalf("seed %d: %v %v, want %v\n%v", seed, l, r.Verdict(l), want, r.Violations(l))
			}
			if v := r.Violations(l); v != nil && len(v[0].Counterexample.Operations) > 12 {
				t.Errorf("seed %d: want a shorter counterexample than %s", seed, v[0].Message)
			}
		}
	}
	if len(count) != 6 {
		t.Errorf("%v, want both verdicts for each level", count)
	}
}

func BenchmarkCausal(b *testing.B) {
	for _, transactions := range []int{10_000, 100_000} {
		b.Run(strconv.Itoa(transactions), func(b *testing.B) {
			h := replicate(rand.New(rand.NewPCG(1, 3)), transactions, 0)
			for b.Loop() {
				if r := mustJudge(h, Options{Want: Causal}, false); r.Verdict(Causal) != checkers.Holds {
					b.Fatal(r, r.Violations(Causal))
				}
			}
		})
	}
}
