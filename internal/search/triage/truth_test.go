//go:build long || slow

package triage_test

import (
	"slices"
	"strings"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/dev/savedfailures"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/internal/search/timetable"
	"seedbed.example/internal/search/triage"
	"seedbed.example/sim"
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
				run := func(config runner.Config) (*runner.Result, error) { return saved.Scenario.Run(t.Context(), config) }
				without, err := runWithout(told, f.Events, run)
				if err != nil || without.Verdict != checkers.Holds {
					t.Errorf("the run does not pass without %s (%v):\n%v", f.Label, err, needs)
				}
			}
		})
	}
}

// runWithout repeats a recorded run without the faults in some events. It finds them by the trace, while the code under
// test combines the experiments that have lacked them.
func runWithout(r *runner.Result, events []uint64, run func(runner.Config) (*runner.Result, error)) (*runner.Result, error) {
	config := r.Config
	config.Plan, config.LimitPlan, config.Decisions = planWithout(r, events), false, nil
	config.Overrides = slices.Clone(config.Overrides)
	if config.Steps == nil {
		for i, o := range config.Overrides {
			if slices.Contains(events, explain.EventOfChoice(r, o.Key)) {
				config.Overrides[i].Value = 0
			}
		}
		return timetable.FollowPlan(r, config, run)
	}
	editor := timetable.Edit(r, nil)
	for _, event := range slices.Compact(slices.Sorted(slices.Values(events))) {
		editor.Remove(event)
	}
	return run(editor.ApplyTo(config))
}

// planWithout returns the plan of a recorded run without the entries, and the victims of crashes, that begin in some events.
func planWithout(r *runner.Result, events []uint64) faults.Plan {
	plan := faults.Plan{}
	for _, entry := range r.Plan {
		isRemoved := func(f faults.Fault) bool {
			part := entry
			part.Fault = f
			return slices.Contains(events, explain.EventOfFault(r, part))
		}
		crash, isCrash := entry.Fault.(faults.Crash)
		if !isCrash {
			if !isRemoved(entry.Fault) {
				plan = append(plan, entry)
			}
			continue
		}
		crash.Nodes = slices.DeleteFunc(slices.Clone(crash.Nodes), func(node sim.NodeID) bool {
			return isRemoved(faults.Crash{Nodes: []sim.NodeID{node}})
		})
		if len(crash.Nodes) > 0 {
			entry.Fault = crash
			plan = append(plan, entry)
		}
	}
	return plan
}

// faultsOf counts the faults of a run: the entries of its plan, and the choices that go wrong without any entry. The usual
// latencies count as one, since they reorder messages.
func faultsOf(r *runner.Result) int {
	count := 1 + len(explain.WithoutPacing(r.Plan)) + len(explain.UnplannedFaults(r))
	for _, o := range r.Config.Overrides {
		isListed := r.Listed() != r // and then the messages are told by what the list does to them
		if o.Value != 0 && (o.Domain == "disk latency" || o.Domain == "network latency" && !isListed) {
			count++
		}
	}
	return count
}

func pauses(plan faults.Plan) bool {
	return faults.Profile{}.Allowance(faults.Shape{Without: []string{"pause"}}).CheckEffects(plan) != nil
}
