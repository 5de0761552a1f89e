package claims_test

import (
	"math/rand/v2"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/claims"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

func TestDeadlineGrowsWithTheBoundAndTheAftermath(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	draw := func() time.Duration { return time.Duration(random.Int64N(int64(sim.MaxTime))) >> random.IntN(50) }
	for range 10_000 {
		a := claims.Aftermath{ClockOffset: draw(), Overtime: draw(), DeadClient: random.IntN(2) == 0, SilentLoss: random.IntN(2) == 0}
		strong := claims.Claims{Bound: draw()}
		if random.IntN(4) == 0 {
			strong.Bound = claims.DefaultBound
		}
		weak := claims.Claims{Bound: min(strong.Bound+draw(), sim.MaxTime)}
		if weak.Deadline(a) < strong.Deadline(a) || strong.Deadline(a) < strong.Bound {
			t.Fatalf("after %+v, the bounds %v and %v have the deadlines %v and %v",
				a, strong.Bound, weak.Bound, strong.Deadline(a), weak.Deadline(a))
		}
		if strong.Deadline(claims.Aftermath{}) != strong.Bound {
			t.Fatalf("the bound %v has an allowance without any fault", strong.Bound)
		}
	}
}

// wrongRead returns the result of a check in which a read has got a value a minute after the write of another.
func wrongRead(value string) claims.Check {
	write := history.Operation{Input: history.Input{F: history.Write, Value: "1"}, Call: time.Second, Return: 2 * time.Second}
	read := history.Operation{
		Input: history.Input{F: history.Read}, Output: history.Output{Value: value, Found: value != ""},
		Call: time.Minute, Return: 61 * time.Second,
	}
	example := &checkers.Counterexample{Operations: []history.Operation{write, read}, Unexplained: read}
	return claims.Check{Violations: []checkers.Violation{{Checker: "linearizability", Counterexample: example}}}
}

func TestOnlyAClaimExcuses(t *testing.T) {
	three, panicked := []sim.NodeID{1, 2, 3}, []checkers.Violation{{Checker: "panic"}}
	minute, longer := claims.Claims{Lifetime: time.Minute}, claims.Claims{Lifetime: 61 * time.Second}
	for name, test := range map[string]struct {
		claims claims.Claims
		facts  claims.Facts
		want   checkers.Verdict
	}{
		"nothing":                 {want: checkers.Holds},
		"absence":                 {claims.Claims{}, claims.Facts{Check: wrongRead("")}, checkers.Violated},
		"expiry":                  {minute, claims.Facts{Check: wrongRead("")}, checkers.Holds},
		"early absence":           {longer, claims.Facts{Check: wrongRead("")}, checkers.Violated},
		"expiry by a clock":       {longer, claims.Facts{Check: wrongRead(""), ClockSpread: time.Second}, checkers.Holds},
		"junk":                    {minute, claims.Facts{Check: wrongRead("junk")}, checkers.Violated},
		"expiry and a panic":      {minute, claims.Facts{Check: wrongRead(""), Stopped: panicked}, checkers.Violated},
		"expiry and an overrun":   {minute, claims.Facts{Check: wrongRead(""), Overruns: panicked}, checkers.Violated},
		"one damaged disk":        {claims.Claims{}, claims.Facts{Check: wrongRead(""), Servers: three, Damaged: three[:1]}, checkers.Violated},
		"one that is needed":      {claims.Claims{Core: 3}, claims.Facts{Check: wrongRead(""), Servers: three, Damaged: three[:1]}, checkers.Unknown},
		"a panic after damage":    {claims.Claims{}, claims.Facts{Stopped: panicked, Servers: three, Damaged: three}, checkers.Violated},
		"one lost disk":           {claims.Claims{}, claims.Facts{Check: wrongRead(""), Servers: three, Emptied: three[:1]}, checkers.Violated},
		"the only disk is lost":   {claims.Claims{}, claims.Facts{Check: wrongRead(""), Servers: three[:1], Emptied: three[:1]}, checkers.Unknown},
		"an undecided check":      {claims.Claims{}, claims.Facts{Check: claims.Check{Verdict: checkers.Unknown}}, checkers.Unknown},
		"a check without a cause": {claims.Claims{}, claims.Facts{Check: claims.Check{Verdict: checkers.Violated}}, checkers.Violated},
	} {
		got := claims.Judge(&test.claims, &test.facts)
		if got.Verdict != test.want || (len(got.Violations) > 0) != (test.want == checkers.Violated) {
			t.Errorf("%s: got %+v, want that the verdict is %s", name, got, test.want)
		}
	}
}
