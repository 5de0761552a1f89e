package judge_test

import (
	"slices"
	"strings"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/internal/search/judge"
)

// factsWith returns the facts of 100 runs that have reached some things. Each of those runs has evaluated each condition of Sometimes.
func factsWith(reached ...evidence.Reach) *judge.Facts {
	facts := &judge.Facts{Runs: 100}
	facts.Covered.Runs, facts.Basis.Evidence.Reached = 100, reached
	for _, r := range reached {
		if r.Sort == evidence.Sometimes {
			facts.Covered.Situations = append(facts.Covered.Situations, engine.Situation{Name: r.Name, Asked: max(100, r.Times), Held: r.Times})
		}
	}
	return facts
}

func TestSummaryNamesOnlyWhatFewRunsHaveReached(t *testing.T) {
	var (
		rare     = evidence.Reach{Sort: evidence.Sometimes, Name: "a snapshot", Runs: 50, Times: 70}
		common   = evidence.Reach{Sort: evidence.Sometimes, Name: "an election", Runs: 51, Times: 900}
		rule     = evidence.Reach{Sort: evidence.Assertion, Name: "one leader", Runs: 100, Times: 5000}
		action   = evidence.Reach{Sort: evidence.Action, Name: "backup", Runs: 80, Times: 90}
		alwaysUp = evidence.Reach{Sort: evidence.Sometimes, Name: "db" + evidence.StaysUp, Runs: 100, Times: 100}
		mostlyUp = evidence.Reach{Sort: evidence.Sometimes, Name: "api" + evidence.StaysUp, Runs: 97, Times: 97}
	)
	for want, reached := range map[string][]evidence.Reach{
		"":                                  {alwaysUp},
		"reached in every run: 1 assertion": {alwaysUp, rule},
		"reached in 51 or more of 100 runs: 2 assertions, 1 action": {rule, action, common},
		"reached, rarest first:\n  in 2 of 100 runs: the action \"restore\" was completed 3 times\n  in every run: 1 other assertion": {
			rule, {Sort: evidence.Action, Name: "restore", Runs: 2, Times: 3},
		},
		"reached, rarest first:\n  in 97 of 100 runs: api stayed up": {alwaysUp, mostlyUp},
		"reached, rarest first:\n  in 50 of 100 runs: Sometimes(\"a snapshot\") was true 70 times\n" +
			"  in 51 or more of 100 runs: 2 other assertions": {rule, common, rare},
	} {
		counts := factsWith(reached...).Counts()
		got := strings.Join(counts.Lines(), "\n")
		if got != want {
			t.Errorf("got  %s\nwant %s", got, want)
		}
		for _, r := range reached {
			if !slices.Contains(counts.Reached, r) {
				t.Errorf("the counts for JSON lack %v", r)
			}
		}
	}
}

func TestMachineThatNeverStaysUpIsSaidInPlainWords(t *testing.T) {
	facts := factsWith(evidence.Reach{Sort: evidence.Sometimes, Name: "api" + evidence.StaysUp})
	expect(t, facts, checkers.Unknown, `^api never stayed up in 100 runs\. .*Setup\.MayExit`)
}

func TestItemRepeatsNoNumber(t *testing.T) {
	for want, after := range map[string]struct{ fault, restart uint64 }{
		"none after a fault":                      {0, 0},
		"5 after a fault, none after a restart":   {5, 0},
		"all after a fault, none after a restart": {9, 0},
		"5 after a fault, 2 after a restart":      {5, 2},
		"5 after a restart":                       {5, 5},
		"2 after a restart":                       {9, 2},
		"all after a restart":                     {9, 9},
	} {
		got := evidence.Item{What: evidence.Assertions, Count: 9, AfterFault: after.fault, AfterRestart: after.restart}.String()
		if got != "9 assertions were evaluated ("+want+")" {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
