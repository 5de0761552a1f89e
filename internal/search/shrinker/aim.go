package shrinker

import (
	"slices"

	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/runspec"
)

// aimFault replaces several timed faults of a run with machines by one that is aimed at an operation, as in a sweep.
// Often all but one of them only shift the run so that the last hits a write. Random samples rarely find that, and
// with machines the budget does not allow thousands of them.
func (sh *shrinker) aimFault() {
	config := sh.best
	config.Plan, config.Sweep = conditions(config.Plan), runspec.DefaultPasses
	if !sh.machines || len(sh.best.Plan) < len(config.Plan)+2 || !sh.running() {
		return
	}
	swept, err := sh.run(sh.ctx, config)
	if sh.shrunk.Runs++; err != nil {
		return
	}
	var candidates []runner.Config
	for _, plan := range slices.Concat(swept.Places...) {
		if len(plan) < len(sh.best.Plan) && sh.kinds[runspec.Aimed(plan).Then] > 0 && len(candidates) < samplesOfSmall {
			candidate := sh.best
			candidate.Plan = plan
			candidates = append(candidates, candidate)
		}
	}
	sh.try(candidates)
}

// conditions returns the entries of a plan that hold from the start, such as torn writes.
func conditions(plan faults.Plan) faults.Plan {
	all := append(faults.Plan{}, plan...) // never nil: that would draw a plan
	return slices.DeleteFunc(all, func(e faults.Entry) bool { return e.At > 0 })
}
