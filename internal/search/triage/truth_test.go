//go:build long || slow

package triage_test

import (
	"strings"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/dev/savedfailures"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/internal/search/triage"
)

func TestNeededFaultsAreTrue(t *testing.T) {
	for _, saved := range savedfailures.All(t) {
		t.Run(saved.Name, func(t *testing.T) {
			t.Parallel()
			planned, err := saved.Scenario.Run(t.Context(), saved.Repro.Config())
			if err == nil && planned.Verdict != checkers.Violated { // only its list fails
				planned, err = saved.Scenario.Run(t.Context(), saved.Repro.Reported())
			}
			if err != nil || planned.Verdict != checkers.Violated {
				t.Fatalf("the file does not fail: %v", err)
			}
			shrinker.Shrink{Scenario: saved.Scenario}.List(t.Context(), planned)
			told, err := triage.Record(t.Context(), saved.Scenario, planned)
			if err != nil {
				t.Fatal(err)
			}
			needs := explain.Run(told, triage.Neighbors(t.Context(), saved.Scenario, told)...).Needs

			if had := faultsOf(planned); len(needs.Faults) > had {
				t.Errorf("the run has had %d faults:\n%v\n%v", had, planned.Plan, needs)
			}
			for _, f := range needs.Faults {
				if strings.Contains(f.Text, " is paused") && !pauses(planned.PlainPlan()) {
					t.Errorf("the run has had no pause:\n%v\n%v", planned.Plan, needs)
				}
				if f.Event == 0 { // a choice, which has no place in the trace
					continue
				}
				without, err := saved.Scenario.Run(t.Context(), triage.ConfigWithout(told, f.Events))
				if err != nil || without.Verdict != checkers.Holds {
					t.Errorf("the run does not pass without %s (%v):\n%v", f.Label, err, needs)
				}
			}
		})
	}
}

// faultsOf counts the faults of a run: the entries of its plan, and its choices of what goes wrong. The usual latencies
// count as one, since they reorder messages.
func faultsOf(r *runner.Result) int {
	count := 1 + len(explain.WithoutPacing(r.Plan)) + len(explain.UnplannedFaults(r))
	for _, o := range r.Config.Overrides {
		isMishap := strings.HasPrefix(o.Domain, "network ") || strings.HasPrefix(o.Domain, "disk ") || o.Domain == "buggify"
		isListed := r.Listed() != r // and then the messages are told by what the list does to them
		if o.Value != 0 && isMishap && !(isListed && strings.HasPrefix(o.Domain, "network ")) {
			count++
		}
	}
	return count
}

func pauses(plan faults.Plan) bool {
	return faults.Profile{}.Allowance(faults.Shape{Without: []string{"pause"}}).CheckEffects(plan) != nil
}
