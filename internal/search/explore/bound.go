package explore

import (
	"context"

	"seedbed.example/scenarios"
)

// A run that violates liveness goes on until its parameter "bound" has passed, while clients retry and servers
// restart. With machines or programs that is most of its cost, and each smaller run that still fails pays it again.

// shorterBound is how many times shorter the bound is while such a run is shrunk.
const shorterBound = 10

// withShorterBound does a step of the shrink with a shorter bound, and then repeats the result with the full one. If
// that holds, the system was only slow. Then this step and all later ones are done with the full bound.
func (sh *shrinker) withShorterBound(step func()) {
	if sh.impatient && sh.running() {
		before, values := sh.state, sh.shrunk.Result.Values
		shorter := withParameter(sh.best, "bound", (values.Duration("bound") / shorterBound).String())
		if _, ok := sh.try([]scenarios.Config{shorter}); ok {
			if step(); sh.confirm(withParameter(sh.best, "bound", values["bound"])) {
				return
			}
		}
		sh.restore(before)
		sh.impatient = false
	}
	step()
}

// confirm makes a configuration the best run if it reproduces the violation, even if no time is left.
func (sh *shrinker) confirm(config scenarios.Config) bool {
	result, _ := run(context.WithoutCancel(sh.ctx), sh.Scenario, config, sh.StuckAfter)
	if sh.shrunk.Runs++; !sh.reproduces(result) {
		return false
	}
	sh.best, sh.shrunk.Result, sh.measured = config, result, nil
	return true
}
