package weaker

import (
	"context"
	"slices"
	"strconv"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/plugin/life"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
)

// avoidable has the faults that a correct system may not be made for, by their names in Setup.Without.
var avoidable = []struct {
	name    string
	meaning string
}{
	{string(faultkind.Outage), "the system need not outlast an outage of minutes"},
	{string(faultkind.LongValues), "the system need not take long values"},
	{string(faultkind.ClientDeath), "clients never die in an operation"},
	{faultkind.BadDisk, "the system need not survive a disk that damages data or fails to sync"},
}

// A trial is a claim, and the faults that a failing run would have under it.
type trial struct {
	claim Claim
	plan  faults.Plan
}

// Find returns a claim under which a run passes that has failed, or whose verdict is unknown. The scenario must have come from
// [Offer]. A failure should have been shrunk, or it may pass by chance when a fault is gone that it does not need.
func Find(ctx context.Context, s *runner.Scenario, r *runner.Result) (Claim, bool) {
	r = r.Planned()
	if r.World == nil || r.Driven() {
		return Claim{}, false
	}
	for _, t := range trials(r) {
		config := r.Config
		config.Parameters = t.claim.AddTo(config.Parameters)
		config.Plan = append(faults.Plan{}, t.plan...) // never nil: that would draw a plan
		config.LimitPlan, config.Record, config.Monitor, config.Decisions, config.EventLimit = true, false, nil, nil, 0
		tried, err := executor.Run(ctx, s, config)
		if err == nil && tried.Verdict == checkers.Holds {
			return t.claim, true
		}
	}
	return Claim{}, false
}

// trials returns the claims that the test has left open and that bear on a run, with those first that give up the least.
func trials(r *runner.Result) (all []trial) {
	open := r.Unstated()
	if open.Lifetime > 0 {
		return []trial{{Claim{lifetime, open.Lifetime.String(), "data may expire"}, r.Plan}}
	}
	if r.Verdict != checkers.Violated {
		return nil
	}

	// If a run passes with all servers healed, it does not matter which fault has kept one of them down.
	if open.Core > 0 {
		all = append(all, trial{Claim{core, strconv.Itoa(open.Core), "the system needs all of its servers"}, r.Plan})
	}
	for _, row := range avoidable {
		if needs(r, row.name) {
			all = append(all, trial{Claim{without, row.name, row.meaning}, r.Plan})
		}
	}
	if open.Survives {
		all = append(all, gentlerEnds(r)...)
	}
	return all
}

// gentlerEnds returns trials in which the server still ends, but more gently. If the run fails then too, the harsher end is not its
// cause.
func gentlerEnds(r *runner.Result) (all []trial) {
	// A system that is not made to survive such an end loses data to a single one. If it takes several, the system tries to
	// survive them, and has a bug.
	ends := slices.DeleteFunc(having(r, faultkind.Crash, faultkind.Kill), func(e faults.Entry) bool {
		return faults.KindOf(e.Fault) == faultkind.PowerLoss // which only says what a crash does
	})
	if len(ends) != 1 || faults.KindOf(ends[0].Fault) == faultkind.CrashLoop {
		return nil
	}

	if len(having(r, faultkind.Crash)) > 0 {
		meaning := "an acknowledged change need not survive a loss of power"
		all = append(all, trial{Claim{survives, life.ByKill, meaning}, r.Plan.EndingBy(faultkind.Kill)})
	}
	meaning := "an acknowledged change need only survive an orderly shutdown"
	return append(all, trial{Claim{survives, life.ByStop, meaning}, r.Plan.EndingBy(faultkind.Stop)})
}

// needs reports whether a run has a fault that a name in Setup.Without would exclude, and that the test has not asked for.
func needs(r *runner.Result, name string) bool {
	kinds := faultkind.Expand([]string{name})
	isRequested := func(kind faultkind.ID) bool { return slices.Contains(r.Shape().With, string(kind)) }
	if slices.ContainsFunc(kinds, isRequested) {
		return false
	}
	if name != string(faultkind.Outage) {
		return len(having(r, kinds...)) > 0
	}

	// A shorter one is an ordinary fault, which the search would draw all the same.
	return slices.ContainsFunc(r.Plan, func(e faults.Entry) bool {
		_, isOutage := e.Fault.(faults.Outage)
		return isOutage && e.For >= time.Minute
	})
}

// having returns the faults of a run that have the effect of one of some kinds.
func having(r *runner.Result, kinds ...faultkind.ID) faults.Plan {
	shape := r.Shape()
	shape.With, shape.Without = nil, faultkind.Names(kinds...)
	allowance := faults.Profile{}.Allowance(shape)
	return slices.DeleteFunc(slices.Clone(r.Plan), func(e faults.Entry) bool { return allowance.CheckEffects(faults.Plan{e}) == nil })
}
