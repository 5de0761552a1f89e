package triage

import (
	"context"
	"slices"
	"strings"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/friend"
	"seedbed.example/internal/pipeline/executor"
	"seedbed.example/internal/pipeline/runspec"
	"seedbed.example/internal/report/explain"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/faults"
)

// fewEffects is how many neighbors a run has at most. Nobody follows a story with more causes.
const fewEffects = 8

// An experiment is a failing run without one of its effects.
type experiment struct {
	without string
	config  scenarios.Config
}

// Neighbors repeats a failing run without each of its effects, and returns the recorded runs. A run with many effects is
// repeated without all of a sort. There are none if no configuration describes the run.
func Neighbors(ctx context.Context, s *scenarios.Scenario, r *scenarios.Result) []explain.Neighbor {
	if r.Verdict != checkers.Violated || r.Config.Source != nil || r.World.Trace() == nil {
		return nil
	}
	var neighbors []explain.Neighbor
	for _, e := range experiments(r) {
		result, err := executor.Run(ctx, s, e.config)
		if err != nil && (ctx.Err() != nil || executor.Blocked() != nil) {
			break
		}
		if err == nil { // the explanation claims nothing about a run that was impossible
			neighbors = append(neighbors, explain.Neighbor{Without: e.without, Result: result})
		}
	}
	return neighbors
}

func experiments(r *scenarios.Result) []experiment {
	base := r.Config
	base.Plan = append(faults.Plan{}, r.Plan...) // never nil: that would draw a plan
	base.LimitPlan, base.Record, base.Monitor, base.Decisions = false, true, nil, nil
	if r.Violations[0].Checker != "event limit" {
		base.EventLimit = 10*r.Counts.Events + 1_000_000 // a neighbor goes on where the failing run has stopped
	}

	all := withoutEachFault(r, base)
	if len(all) > fewEffects {
		calm := base
		calm.Plan = faults.Plan{}
		return []experiment{{"faults", calm}}
	}
	chances := slices.DeleteFunc(slices.Clone(base.Overrides), func(o choice.Override) bool { return !isChance(o.Key) })
	if len(all)+len(chances) <= fewEffects {
		for _, o := range chances {
			same := func(key choice.Key) bool { return key == o.Key }
			all = append(all, experiment{explain.NameChoice(r, o.Key), withoutChoices(base, same)})
		}
	} else if len(all) == 0 {
		all = append(all, experiment{"the chance in the timing of messages, disks and goroutines", withoutChoices(base, isChance)})
	}
	if len(all) == 0 {
		return withoutFirstOperation(base)
	}
	return all
}

// withoutEachFault has an experiment for each fault that begins before the violation, and for each node of a crash.
func withoutEachFault(r *scenarios.Result, base scenarios.Config) (all []experiment) {
	violatedAt := explain.ViolatedAt(r)
	for i, entry := range base.Plan {
		if friend.Of(r).Timed(entry).At > violatedAt {
			continue
		}
		crash, isCrash := entry.Fault.(faults.Crash)
		if !isCrash || len(crash.Nodes) == 1 {
			config := base
			config.Plan = slices.Delete(slices.Clone(base.Plan), i, i+1)
			all = append(all, experiment{explain.NameFault(r, entry), config})
			continue
		}
		for n, node := range crash.Nodes {
			config, single := base, entry
			config.Plan = slices.Clone(base.Plan)
			config.Plan[i].Fault = faults.Crash{Nodes: slices.Delete(slices.Clone(crash.Nodes), n, n+1)}
			single.Fault = faults.Crash{Nodes: []sim.NodeID{node}}
			all = append(all, experiment{explain.NameFault(r, single), config})
		}
	}
	return all
}

// isChance reports whether a choice decides what goes wrong or comes late, and not what clients and servers want to do.
func isChance(key choice.Key) bool {
	const choicesOfPause = 4 // the first says whether there is one
	switch key.Domain {
	case "machine pause":
		return key.Index%choicesOfPause == 0
	case "rare pause", "buggify":
		return true
	case "disk directory order":
		return false
	}
	return runspec.IsNetwork(key.Domain) || strings.HasPrefix(key.Domain, "disk ")
}

// withoutChoices gives some overrides the benign answer.
func withoutChoices(config scenarios.Config, match func(choice.Key) bool) scenarios.Config {
	config.Overrides = slices.Clone(config.Overrides)
	for i := range config.Overrides {
		if match(config.Overrides[i].Key) {
			config.Overrides[i].Value = 0
		}
	}
	return config
}

// withoutFirstOperation is for a run in which nothing goes wrong but the code.
func withoutFirstOperation(base scenarios.Config) []experiment {
	for _, o := range base.Overrides {
		client, ok := runspec.ClientOf(o.Key)
		if ok {
			same := func(key choice.Key) bool { return key == o.Key }
			return []experiment{{"the first operation of " + client, withoutChoices(base, same)}}
		}
	}
	return nil
}
