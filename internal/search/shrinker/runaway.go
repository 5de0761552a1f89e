package shrinker

import (
	"errors"

	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
)

// runawayRuns is the default budget for a system that runs away. Each of its runs has thousands of events or calls.
const runawayRuns = 150

// shrinkRunaway shrinks a run that has exceeded a limit of the engine. A run to that limit takes up to a second, so the
// candidates have lower limits, and only the result has to reach the real one.
func (sh *shrinker) shrinkRunaway(given *runner.Result) Shrunk {
	unshrunk := sh.shrunk
	unshrunk.After = unshrunk.Before
	if given.World.Runaway().Long || sh.costly() {
		unshrunk.Abandoned = errors.New("the run was not shrunk, because each smaller one would have to reach the limit again")
		return unshrunk
	}

	sh.start.LowLimits, sh.best.LowLimits = true, true
	sh.Smaller = nil // no candidate is fit to be saved
	if sh.Runs == 0 {
		sh.budget.runs = min(sh.budget.runs, runawayRuns)
	}
	sh.shrinkPlan(given, sh.minimize)
	smallest := sh.shrunk
	if smallest.Result == given {
		return smallest
	}

	config := smallest.Result.Config
	config.LowLimits = false
	confirmed, err := executor.Repeat(sh.ctx, sh.Scenario, config)
	if err != nil || !sh.reproduces(confirmed) {
		unshrunk.Runs = smallest.Runs
		unshrunk.Abandoned = errors.New("the run was not shrunk, because the smallest busy run does not reach the limit")
		return unshrunk
	}
	smallest.Result = confirmed
	return smallest
}
