package replayer

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/sim"
)

// exceedsMaxDelay returns why a saved run that has held says nothing, if today's limit on delays is the reason. Otherwise it
// returns "".
func (r savedRun) exceedsMaxDelay(ctx context.Context, how Options, held *runner.Result) string {
	// The network cuts delays short without a word, so only a run without that limit shows whether it is the reason.
	limit := held.Shape().MaxDelay
	if limit == 0 {
		return ""
	}
	runs := how.executor()
	runs.Scenario = afterBuild(runs.Scenario, func(_ *sim.World, setup *runner.Setup) { setup.MaxDelay = 0 })
	unlimited, err := runs.Try(ctx, r.Config())
	if err != nil || unlimited.Verdict != checkers.Violated || !r.matches(unlimited.Verdict, unlimited.Violations) {
		return ""
	}
	// Code that relies on the limit fails without it even after a fix, if the file was saved with that limit. Then that
	// run is not the saved one, and the plan has no delay that the limit has shortened since.
	if unlimited.Hash != r.TraceHash && !slices.ContainsFunc(r.Plan, delaysBeyond(limit)) {
		return ""
	}
	return fmt.Sprintf("its own run still fails if messages may take longer than %v, which Setup.MaxDelay forbids", limit)
}

// withinLimits replays a saved failure that the world has refused, without the faults that exceed today's limits. It returns
// the conclusion about that too. If the limits were not the reason, it returns the refusal.
func (r savedRun) withinLimits(ctx context.Context, how Options, refusal error) (_ savedRun, _ *Replay, void string, _ error) {
	if _, stuck := errors.AsType[*executor.StuckError](refusal); stuck || how.Exact || r.Violation == nil {
		return r, nil, "", refusal
	}
	limited := *r.Repro
	limited.LimitPlan = true
	replay, err := Exact(ctx, &limited, how.Scenario, how.Record)
	if err != nil {
		return r, nil, "", refusal
	}
	return savedRun{&limited}, replay, "today's Setup rules out its own run: it does not allow its " + refusal.Error(), nil
}

// delaysBeyond returns a test for entries that no profile draws with a limit on delays.
func delaysBeyond(limit time.Duration) func(faults.Entry) bool {
	return func(e faults.Entry) bool {
		switch f := e.Fault.(type) {
		case faults.Delay:
			ofPCT := f.By == runner.DelayAll.Fault.(faults.Delay).By // which leaves the limit to the network
			return time.Duration(f.By) > limit && !ofPCT
		case faults.Place:
			return time.Duration(f.By) > limit
		}
		return false
	}
}
