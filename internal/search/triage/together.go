package triage

import (
	"reflect"
	"slices"

	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// Together returns the configuration of a run without all that some of its experiments lack singly: entries of the plan,
// victims of crashes, and choices. Its list of steps stays as it is.
func Together(r *runner.Result, experiments []runner.Config) runner.Config {
	config := r.Config
	config.Plan, config.LimitPlan = append(faults.Plan{}, r.Plan...), false // never nil: that would draw a plan
	config.Overrides, config.Decisions, config.Monitor = slices.Clone(config.Overrides), nil, nil
	for _, without := range experiments {
		for i, o := range config.Overrides {
			if slices.Contains(without.Overrides, choice.Override{Key: o.Key}) {
				config.Overrides[i].Value = 0
			}
		}
		emptyEntry(config.Plan, r.Plan, without.Plan)
	}
	config.Plan = slices.DeleteFunc(config.Plan, func(e faults.Entry) bool { return e.Fault == nil })
	return config
}

// emptyEntry takes out of a copy of a plan what another plan lacks: an entry, or one node of a crash. An entry that is
// gone keeps its place and has no fault, so that several can be taken out in turn.
func emptyEntry(changed, plan, other faults.Plan) {
	i := 0
	for i < len(other) && reflect.DeepEqual(plan[i], other[i]) {
		i++
	}
	if i == len(plan) {
		return
	}
	crash, isCrash := changed[i].Fault.(faults.Crash)
	changed[i].Fault = nil
	if !isCrash || len(other) < len(plan) {
		return
	}
	left := other[i].Fault.(faults.Crash).Nodes
	crash.Nodes = slices.DeleteFunc(slices.Clone(crash.Nodes), func(node sim.NodeID) bool { return !slices.Contains(left, node) })
	if len(crash.Nodes) > 0 {
		changed[i].Fault = crash
	}
}
