package triage

import (
	"context"
	"slices"

	"seedbed.example/checkers"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/timetable"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// confirmNeeds tests each fault that a report would call needed once more: as a whole, and so that all other messages keep
// their fates. Without all its parts the run may find another way to fail, and a list may pass merely because its later steps
// no longer fit. Such a fault loses its later parts until the run without it passes, or until it has none.
func confirmNeeds(ctx context.Context, s *runner.Scenario, r *runner.Result, neighbors []explain.Neighbor) []explain.Neighbor {
	var confirmed [][]uint64
	isConfirmed := func(f explain.Needed) bool {
		isTested := f.Event == 0 || r.Config.Steps == nil && len(f.Events) == 1 // by its own neighbor
		return isTested || isDelayedByTest(r, f.Events) || slices.ContainsFunc(confirmed, func(events []uint64) bool { return slices.Equal(events, f.Events) })
	}
	for changed := true; changed && ctx.Err() == nil && slices.ContainsFunc(neighbors, explain.Neighbor.Passes); {
		changed = false
		for _, f := range slices.DeleteFunc(explain.Run(r, neighbors...).Needs.Faults, isConfirmed) {
			result, err := counterfactual(ctx, s, r, configWithout(r, f.Events), 0)
			if err != nil || result.Verdict == checkers.Holds { // an impossible run refutes nothing
				confirmed = append(confirmed, f.Events)
				continue
			}
			doubtful := inOrder(f.Events)
			doubtful = doubtful[len(doubtful)/2:]
			for i, n := range neighbors {
				if n.Passes() && slices.ContainsFunc(n.Events(), func(event uint64) bool { return slices.Contains(doubtful, event) }) {
					neighbors[i].Result, changed = result, true
				}
			}
		}
	}
	return neighbors
}

// isDelayedByTest reports whether a message of a list is late because of a fault that the test injects itself. No timetable can
// make that arrive in time, so the neighbor that has changed its order is the only evidence.
func isDelayedByTest(r *runner.Result, events []uint64) bool {
	if r.Config.Steps == nil || len(explain.UnplannedFaults(r)) == 0 {
		return false
	}
	trace := r.World.Trace().Events
	return slices.ContainsFunc(events, func(event uint64) bool {
		e := &trace[event-1]
		return e.Kind == sim.SendEvent && e.Effect != ""
	})
}

func inOrder(events []uint64) []uint64 { return slices.Compact(slices.Sorted(slices.Values(events))) }

// configWithout returns a recorded run without the faults in some events.
func configWithout(r *runner.Result, events []uint64) runner.Config {
	config := configOf(r)
	config.Plan, config.Record = planWithout(r, events), false
	if config.Steps == nil {
		return withoutChoices(config, func(key choice.Key) bool { return slices.Contains(events, explain.EventOfChoice(r, key)) })
	}
	editor := timetable.Edit(r, nil)
	for _, event := range inOrder(events) {
		editor.Remove(event)
	}
	config.Record = true // a timetable knows a message by its sending in the trace
	return editor.ApplyTo(config)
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
