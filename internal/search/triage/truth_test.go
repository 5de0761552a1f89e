//go:build long || slow

package triage_test

import (
	"slices"
	"strings"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/dev/savedfailures"
	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/shrinker"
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
				isTested := !strings.Contains(needs.Heading, "only removed together") && f.Event != 0
				if isTested && !passesWithout(t, saved.Scenario, told, f.Events) {
					t.Errorf("the run does not pass without %s:\n%v", f.Label, needs)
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

// passesWithout reports whether a recorded run passes without all faults in some events. It shares no code with the
// experiments of a report, which remove one at a time.
func passesWithout(t *testing.T, s *runner.Scenario, r *runner.Result, events []uint64) bool {
	config := r.Config
	config.Plan, config.Record, config.LimitPlan, config.EventLimit = planWithout(r, events), false, false, 0
	config.Overrides = slices.Clone(config.Overrides)
	for i, o := range config.Overrides {
		if config.Steps == nil && slices.Contains(events, explain.EventOfChoice(r, o.Key)) {
			config.Overrides[i].Value = 0
		}
	}
	passes := func() bool {
		other, err := s.Run(t.Context(), config)
		return err == nil && other.Verdict == checkers.Holds
	}
	if config.Steps == nil {
		return passes()
	}
	config.Steps = listWithout(r, events)
	if passes() {
		return true
	}
	config.Steps.Known = conduct.Of(r.World).Account().Sendings() // so that the answers to those messages arrive too
	return passes()
}

func planWithout(r *runner.Result, events []uint64) faults.Plan {
	plan := faults.Plan{}
	for _, entry := range r.Plan {
		crash, isCrash := entry.Fault.(faults.Crash)
		if isCrash {
			crash.Nodes = slices.DeleteFunc(slices.Clone(crash.Nodes), func(node sim.NodeID) bool {
				single := entry
				single.Fault = faults.Crash{Nodes: []sim.NodeID{node}}
				return slices.Contains(events, explain.EventOfFault(r, single))
			})
		}
		if slices.Contains(events, explain.EventOfFault(r, entry)) && (!isCrash || len(crash.Nodes) == 0) {
			continue
		}
		if isCrash {
			entry.Fault = crash
		}
		plan = append(plan, entry)
	}
	return plan
}

func listWithout(r *runner.Result, events []uint64) *steplist.List {
	log, trace := conduct.Of(r.World), r.World.Trace().Events
	steps := steplist.Merge(r.Config.Steps.Steps, log.Taken())
	punctual := slices.Clone(r.Config.Steps.Punctual)
	unusedID := 1 << 30
	remove := func(id int) { steps = slices.DeleteFunc(steps, func(s steplist.Step) bool { return s.ID == id }) }
	for _, event := range slices.Backward(slices.Sorted(slices.Values(events))) {
		for _, taken := range log.Taken() {
			switch {
			case taken.Event == event && taken.Late:
				punctual = append(punctual, taken.Node)
			case taken.Event == event && (taken.Again || taken.Do.EndsNode()):
				remove(taken.ID)
			}
		}
		delivery, isSending := log.Account().Deliveries[event]
		if !isSending {
			continue
		}
		unusedID++
		delivery.ID = unusedID
		for _, taken := range log.Taken() {
			if taken.Do == steplist.Deliver && taken.Event != 0 && !taken.Again && trace[taken.Event-1].Cause == event {
				delivery.ID = taken.ID
				remove(taken.ID)
			}
		}
		after := 1 + slices.IndexFunc(steps, func(s steplist.Step) bool { return s.ID == delivery.By })
		if after < len(steps) && steps[after].Within != "" {
			after++
		}
		steps = slices.Insert(steps, after, delivery)
	}
	list := r.Config.Steps.With(steps)
	list.Punctual = punctual
	return list
}
