package triage

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"seedbed.example/internal/base/friend"
	"seedbed.example/internal/base/steplist"
	"seedbed.example/internal/report/explain"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/faults"
)

// mostMessages is how many lost and late messages of a list are tested.
const mostMessages = 64

// listNeighbors is [Neighbors] for a run that follows a list of steps. Most of the messages that a list leaves out or puts
// off are merely not needed. So each is delivered in time once, and is a cause only if the run then passes.
func listNeighbors(ctx context.Context, s *scenarios.Scenario, r *scenarios.Result) []explain.Neighbor {
	ofFaults, ofMessages := Experiments(r)
	neighbors := conduct(ctx, s, r, ofFaults)
	ofMessages = ofMessages[:min(len(ofMessages), mostMessages)]
	addPassing := func() {
		for _, n := range conduct(ctx, s, r, ofMessages) {
			if n.Passes() {
				neighbors = append(neighbors, n)
			}
		}
	}
	addPassing()
	if !slices.ContainsFunc(neighbors, explain.Neighbor.Passes) {
		// A message may help only if its answer arrives too. That would mark far too many where there are other causes.
		known := friend.Of(r.World).Account().Sendings()
		for _, e := range ofMessages {
			e.Config.Steps.Known = known
		}
		addPassing()
	}

	// The explanation compares the failure with one run that passes.
	first := slices.IndexFunc(neighbors, explain.Neighbor.Passes)
	if first >= 0 {
		recorded, err := counterfactual(ctx, s, r, configOf(neighbors[first].Result), 0)
		if err == nil {
			neighbors[first].Result = recorded
		}
	}
	return neighbors
}

// A listedRun is a recorded run that has followed a list.
type listedRun struct {
	result *scenarios.Result
	base   scenarios.Config
	taken  []steplist.Taken
	steps  []steplist.Step // see [steplist.Merge]
}

func (l listedRun) with(steps []steplist.Step) scenarios.Config {
	config := l.base
	config.Steps = l.base.Steps.With(steps)
	return config
}

// stepsWithout returns the steps of the run, except for one.
func (l listedRun) stepsWithout(id int) []steplist.Step {
	return slices.DeleteFunc(slices.Clone(l.steps), func(s steplist.Step) bool { return s.ID == id })
}

func (l listedRun) withoutEachCrash() (all []Experiment) {
	for _, t := range l.taken {
		if !t.Do.EndsNode() {
			continue
		}
		nodes := []sim.NodeID{sim.NodeID(t.Node)}
		entry := faults.Entry{At: t.Time.Round(time.Microsecond) - friend.Of(l.result).Origin(), Fault: faults.Crash{Nodes: nodes}}
		if t.Do == steplist.Kill {
			entry.Fault = faults.Kill{Nodes: nodes}
		}
		all = append(all, Experiment{explain.NameFault(l.result, entry), t.Event, l.with(l.stepsWithout(t.ID))})
	}
	return all
}

// withoutPauses has an experiment for each node with a late timer.
func (l listedRun) withoutPauses() (all []Experiment) {
	w := l.result.World
	for _, node := range slices.Concat(w.Servers(), w.Clients()) {
		late := slices.DeleteFunc(slices.Clone(l.taken), func(t steplist.Taken) bool { return !t.Late || t.Node != int(node) })
		if len(late) == 0 {
			continue
		}
		latest := slices.MaxFunc(late, func(a, b steplist.Taken) int {
			return cmp.Compare(friend.Of(w).Fired(a.Event).Late, friend.Of(w).Fired(b.Event).Late)
		})
		config := l.with(l.steps)
		config.Steps.Punctual = int(node)
		all = append(all, Experiment{"the pauses of " + w.Name(node), latest.Event, config})
	}
	return all
}

// withEachMessageInTime has an experiment for each message that is lost, late or duplicated.
func (l listedRun) withEachMessageInTime() (all []Experiment) {
	w, messages := l.result.World, explain.MessagesOf(l.result)
	for _, m := range friend.Of(w).Account().Mishaps {
		delivery := m.Delivery
		steps := l.stepsWithout(delivery.ID)
		if m.Kind != steplist.Duplicate {
			after := 1 + slices.IndexFunc(steps, func(s steplist.Step) bool { return s.ID == delivery.By })
			if after < len(steps) && steps[after].Within != "" { // that crash belongs to the sender's step
				after++
			}
			delivery.At = 0
			steps = slices.Insert(steps, after, delivery)
		}
		kind := messages.Which(m.Event)
		what := fmt.Sprintf("the %s of %s to %s", m.Kind, kind, w.Name(sim.NodeID(delivery.Node)))
		if m.Kind == steplist.Pause {
			what = fmt.Sprintf("the pause of %s that holds up %s", w.Name(sim.NodeID(delivery.Node)), kind)
		}
		all = append(all, Experiment{what, m.Event, l.with(steps)})
	}
	return all
}
