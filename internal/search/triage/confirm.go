package triage

import (
	"context"
	"slices"

	"seedbed.example/checkers"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/timetable"
	"seedbed.example/sim"
)

// A trial makes a run with which a failure is compared.
type trial func(runner.Config) (*runner.Result, error)

// confirmNeeds tests each fault that a report would call needed once more: as a whole, and so that all other messages keep
// their fates. Without all its parts the run may find another way to fail, and a list may pass merely because its later steps
// no longer fit. Such a fault loses its later parts until the run without it passes, or until it has none.
func confirmNeeds(ctx context.Context, s *runner.Scenario, r *runner.Result, neighbors []explain.Neighbor) []explain.Neighbor {
	return confirmWith(r, neighbors, func(config runner.Config) (*runner.Result, error) {
		return counterfactual(ctx, s, r, config, 0)
	})
}

func confirmWith(r *runner.Result, neighbors []explain.Neighbor, run trial) []explain.Neighbor {
	var confirmed [][]uint64
	isConfirmed := func(f explain.Needed) bool {
		return f.Event == 0 || slices.ContainsFunc(confirmed, func(events []uint64) bool { return slices.Equal(events, f.Events) })
	}
	for changed := true; changed && slices.ContainsFunc(neighbors, explain.Neighbor.Passes); {
		changed = false
		for _, f := range slices.DeleteFunc(explain.Run(r, neighbors...).Needs.Faults, isConfirmed) {
			result := runWithout(r, f.Events, neighbors, run)
			if result != nil && result.Verdict == checkers.Holds {
				confirmed = append(confirmed, f.Events)
				continue
			}
			doubtful := inOrder(f.Events)
			doubtful = doubtful[len(doubtful)/2:]
			for i, n := range neighbors {
				if passesWithout(n, doubtful) {
					neighbors[i].Result, changed = result, true
				}
			}
			neighbors = slices.DeleteFunc(neighbors, func(n explain.Neighbor) bool { return n.Result == nil })
		}
	}
	return neighbors
}

// runWithout returns a run without the whole fault in some events, or nil if there is none, as when that run is impossible
// or has been interrupted.
func runWithout(r *runner.Result, events []uint64, neighbors []explain.Neighbor, run trial) *runner.Result {
	var parts []runner.Config
	var single *runner.Result // the neighbor that lacks the fault, if it has only one part
	for _, n := range neighbors {
		if passesWithout(n, events) {
			parts, single = append(parts, n.Result.Config), n.Result
		}
	}
	if len(parts) > 1 {
		single = nil
	}

	config := Together(r, parts)
	config.EventLimit, config.Record = configOf(r).EventLimit, true // a message is known by its sending in the trace
	var result *runner.Result
	var err error
	isListed := r.Config.Steps != nil
	switch {
	case isListed && !isDelayedByTest(r, events):
		editor := timetable.Edit(r, nil)
		for _, event := range inOrder(events) {
			editor.Remove(event)
		}
		result, err = run(editor.ApplyTo(config))
	case !isListed && !r.Inventory().Machines && timetable.HasChoicesOfMessages(r): // the segments of machines have no identity
		result, err = timetable.FollowPlan(r, config, run)
	case single != nil: // it would be the same run again
		return single
	case isListed:
		config.Steps = newListedRun(r).without(events...).Steps
		result, err = run(config)
	default:
		result, err = run(config)
	}
	if err != nil { // that refutes nothing
		return single
	}
	return result
}

// passesWithout reports whether a neighbor passes, and lacks what happens in one of some events.
func passesWithout(n explain.Neighbor, events []uint64) bool {
	return n.Passes() && slices.ContainsFunc(n.Events(), func(event uint64) bool { return slices.Contains(events, event) })
}

// isDelayedByTest reports whether a message of a list is late because of a fault that the test injects itself. No timetable can
// make that arrive in time, but a list can change its order.
func isDelayedByTest(r *runner.Result, events []uint64) bool {
	if len(explain.UnplannedFaults(r)) == 0 {
		return false
	}
	trace := r.World.Trace().Events
	return slices.ContainsFunc(events, func(event uint64) bool {
		e := &trace[event-1]
		return e.Kind == sim.SendEvent && e.Effect != ""
	})
}

func inOrder(events []uint64) []uint64 { return slices.Compact(slices.Sorted(slices.Values(events))) }
