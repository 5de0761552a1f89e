package triage

import (
	"context"

	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/report/runpage"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/run/surroundings"
	"seedbed.example/internal/search/executor"
)

// counterfactual makes a run with which a report compares r. It goes where no search has been, and so may not end: all
// such runs are made here, under the watchdog. Unless repairAfter is 0, the injected bug is taken out after that event.
func counterfactual(ctx context.Context, s *runner.Scenario, r *runner.Result, config runner.Config,
	repairAfter uint64) (*runner.Result, error) {
	script := surroundings.Of(r.World).Script
	return executor.Executor{Scenario: s}.RunSteered(ctx, config, script, repairAfter)
}

// configOf returns the configuration that records a run again, and in which one thing can be changed.
func configOf(r *runner.Result) runner.Config {
	config := r.Config
	config.Plan = append(faults.Plan{}, r.Plan...) // never nil: that would draw a plan
	config.LimitPlan, config.Record, config.Monitor, config.Decisions = false, true, nil, nil
	if len(r.Violations) > 0 && !checkname.Is(r.Violations[0].Checker, checkname.EventLimit) {
		config.EventLimit = 10*r.Counts.Events + 1_000_000 // the other run goes on where the failing one has stopped
	}
	return config
}

// Page returns the page of a recorded run, which can compare that with runs without its injected bug.
func Page(s *runner.Scenario, r *runner.Result, neighbors ...explain.Neighbor) runpage.Page {
	repaired := func(ctx context.Context, after uint64) (*runner.Result, error) {
		config := configOf(r)
		if after == 0 {
			config.Mistake = ""
		}
		return counterfactual(ctx, s, r, config, after)
	}
	record := func(ctx context.Context, other *runner.Result) (*runner.Result, error) {
		return counterfactual(ctx, s, r, configOf(other), 0)
	}
	return runpage.Page{Scenario: s, Run: r, Neighbors: neighbors, Repaired: repaired, Record: record}
}
