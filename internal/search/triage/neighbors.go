package triage

import (
	"context"
	"slices"
	"strings"

	"seedbed.example/checkers"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/runspec"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// fewEffects is how many neighbors a run has at most. Nobody follows a story with more causes.
const fewEffects = 8

// An Experiment is a run without one of the effects of another.
type Experiment struct {
	Without string // see [explain.Neighbor]
	Event   uint64 // likewise
	Config  runner.Config
}

// Experiments returns one for each fault of a recorded run. For a list of steps, it also returns one for each message that
// is lost, late or duplicated.
func Experiments(r *runner.Result) (ofFaults, ofMessages []Experiment) {
	if r.Config.Steps == nil {
		return withoutEachFault(r, configOf(r)), nil
	}
	l := newListedRun(r)
	return slices.Concat(withoutEachFault(r, l.base), l.withoutEachCrash(), l.withoutPauses()), l.withEachMessageInTime()
}

// Neighbors repeats a failing run without each of its effects, and returns the recorded runs. A run with many effects is
// repeated without all of a sort. There are none if no configuration describes the run.
func Neighbors(ctx context.Context, s *runner.Scenario, r *runner.Result) []explain.Neighbor {
	if r.Verdict != checkers.Violated || r.Config.Source != nil || r.World.Trace() == nil {
		return nil
	}
	if runaway := r.World.Runaway(); runaway != nil && runaway.Long { // each would take seconds
		return nil
	}
	if r.Config.Steps != nil {
		return listNeighbors(ctx, s, r)
	}
	neighbors := runExperiments(ctx, s, r, experiments(r))
	// Either of two faults may be enough. A run that passes is still needed, to tell causes from routine.
	isControl := func(n explain.Neighbor) bool { return n.Passes() || len(n.Result.Plan) == 0 }
	if len(explain.WithoutPacing(r.Plan)) > 1 && len(neighbors) > 0 && !slices.ContainsFunc(neighbors, isControl) {
		neighbors = append(neighbors, runExperiments(ctx, s, r, withoutFaults(configOf(r)))...)
	}
	return confirmNeeds(ctx, s, r, neighbors)
}

func runExperiments(ctx context.Context, s *runner.Scenario, r *runner.Result, all []Experiment) []explain.Neighbor {
	var neighbors []explain.Neighbor
	for _, e := range all {
		if ctx.Err() != nil || r.Inventory().Machines && executor.Blocked() != nil {
			break
		}
		result, err := counterfactual(ctx, s, r, e.Config, 0)
		if err == nil { // the explanation claims nothing about a run that was impossible
			neighbors = append(neighbors, explain.Neighbor{Without: e.Without, Event: e.Event, Result: result})
		}
	}
	return neighbors
}

func withoutFaults(base runner.Config) []Experiment {
	base.Plan = faults.Plan{}
	return []Experiment{{explain.AllFaults, 0, base}}
}

func experiments(r *runner.Result) []Experiment {
	base := configOf(r)
	all := withoutEachFault(r, base)
	if len(all) > fewEffects {
		return withoutFaults(base)
	}
	chances := slices.DeleteFunc(slices.Clone(base.Overrides), func(o choice.Override) bool { return !isChance(o.Key) })
	if len(all)+len(chances) <= fewEffects {
		for _, o := range chances {
			same := func(key choice.Key) bool { return key == o.Key }
			all = append(all, Experiment{explain.NameChoice(r, o.Key), explain.EventOfChoice(r, o.Key), withoutChoices(base, same)})
		}
	} else if len(all) == 0 {
		all = append(all, Experiment{"small random delays of messages, disks and goroutines", 0, withoutChoices(base, isChance)})
	}
	if len(all) == 0 {
		return withoutFirstOperation(base)
	}
	return all
}

// withoutEachFault has an experiment for each fault that begins before the violation, and for each node of a crash.
func withoutEachFault(r *runner.Result, base runner.Config) (all []Experiment) {
	violatedAt := explain.ViolatedAt(r)
	for i, entry := range base.Plan {
		if r.Timed(entry).At > violatedAt || explain.IsPacing(entry) {
			continue
		}
		crash, isCrash := entry.Fault.(faults.Crash)
		if !isCrash || len(crash.Nodes) == 1 {
			config := base
			config.Plan = slices.Delete(slices.Clone(base.Plan), i, i+1)
			all = append(all, Experiment{explain.NameFault(r, entry), explain.EventOfFault(r, entry), config})
			continue
		}
		for n, node := range crash.Nodes {
			config, single := base, entry
			config.Plan = slices.Clone(base.Plan)
			config.Plan[i].Fault = faults.Crash{Nodes: slices.Delete(slices.Clone(crash.Nodes), n, n+1)}
			single.Fault = faults.Crash{Nodes: []sim.NodeID{node}}
			all = append(all, Experiment{explain.NameFault(r, single), explain.EventOfFault(r, single), config})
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
func withoutChoices(config runner.Config, match func(choice.Key) bool) runner.Config {
	config.Overrides = slices.Clone(config.Overrides)
	for i := range config.Overrides {
		if match(config.Overrides[i].Key) {
			config.Overrides[i].Value = 0
		}
	}
	return config
}

// withoutFirstOperation is for a run in which nothing goes wrong but the code.
func withoutFirstOperation(base runner.Config) []Experiment {
	for _, o := range base.Overrides {
		client, ok := runspec.ClientOf(o.Key)
		if ok && o.Value != 0 {
			same := func(key choice.Key) bool { return key == o.Key }
			return []Experiment{{explain.FirstOperation + client, 0, withoutChoices(base, same)}}
		}
	}
	return nil
}
