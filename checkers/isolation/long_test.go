//go:build long || slow

package isolation

import (
	"math/rand/v2"
	"slices"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/dev/slow"
)

func TestJudgeMatchesDefinitions(t *testing.T) {
	var count [len(levels)]map[checkers.Verdict]int
	for l := range count {
		count[l] = make(map[checkers.Verdict]int)
	}
	defined := slices.DeleteFunc(AllLevels(), func(l Level) bool { return l == ReadUncommitted || l.tier() == lastTier })
	kinds := make(map[string]int)
	seeds := slow.Seeds(20_000, 100_000)
	if testing.Short() {
		seeds = seeds[:5000]
	}
	number := len(seeds)
	for _, seed := range seeds {
		h := randomHistory(rand.New(rand.NewPCG(seed, 0)))
		result := Judge(h)
		for _, v := range result.Violations(StrictSerializable) {
			kinds[v.Kind]++
		}
		var holds [len(levels)]bool
		for _, l := range slices.Backward(defined) {
			if !l.isMain() && seed%16 != 0 { // their definitions are slow, and have another test
				continue
			}
			implied := slices.ContainsFunc(AllLevels(), func(m Level) bool { return holds[m] && m.Implies(l) })
			holds[l] = implied && l != RepeatableRead || possible(l, h.Operations())
			want := checkers.Violated
			if holds[l] {
				want = checkers.Holds
			}
			got := result.Verdict(l)
			count[l][got]++
			if got != want && got != checkers.Unknown {
				t.Fatalf("seed %d: %v %v, want %v\n%s%v %v", seed, l, got, want, show(h), result, result.Violations(l))
			}
			if got == checkers.Violated && len(result.Violations(l)) == 0 {
				t.Fatalf("seed %d: %v is violated without a reason\n%s", seed, l, show(h))
			}
		}
	}
	t.Log(kinds)
	if n := kinds[noOrder]; n > number/500 {
		t.Errorf("%d histories are violated without a cycle, want at most 0.2%%", n)
	}
	for _, l := range defined {
		t.Logf("%v: %v", l, count[l])
		number := count[l][checkers.Holds] + count[l][checkers.Violated] + count[l][checkers.Unknown]
		if n := count[l]; min(n[checkers.Holds], n[checkers.Violated]) < number/50 || n[checkers.Unknown] > number/100 {
			t.Errorf("%v: %v, want at least 5%% of each verdict, and at most 1%% unknown", l, n)
		}
	}
}
