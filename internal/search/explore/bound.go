package explore

import (
	"context"
	"time"

	"seedbed.example/scenarios"
)

// A run that violates liveness goes on until its parameter "bound" has passed, while clients retry and servers
// restart. With machines or programs that is most of its cost, and each smaller run that still fails pays it again.

// findShorterBounds divides the bound again and again, as long as the run still fails and has half of the events.
func (sh *shrinker) findShorterBounds() {
	const divisor, shortest = 5, time.Second // below that, most timeouts of clients would look like the violation
	before := sh.state
	if !sh.machines && !sh.programs || sh.want.Checker != "liveness" || before.shrunk.Result.Values["bound"] == "" {
		return
	}
	for bound := before.shrunk.Result.Values.Duration("bound") / divisor; bound >= shortest; bound /= divisor {
		events := sh.shrunk.Result.Counts.Events
		if !sh.tryBound(bound) || sh.shrunk.Result.Counts.Events > events/2 {
			break
		}
		sh.bounds = append(sh.bounds, bound)
	}
	sh.restore(before)
}

func (sh *shrinker) tryBound(bound time.Duration) bool {
	_, ok := sh.try([]scenarios.Config{withParameter(sh.best, "bound", bound.String())})
	return ok
}

// withShorterBound does a step of the shrink with the shortest bound, and then repeats the result with the full one.
// If that holds, the system was only slow. Then this step and all later ones are done with the next longer bound.
func (sh *shrinker) withShorterBound(step func()) {
	for before := sh.state; len(sh.bounds) > 0 && sh.running(); sh.bounds = sh.bounds[:len(sh.bounds)-1] {
		if sh.tryBound(sh.bounds[len(sh.bounds)-1]) {
			if step(); sh.confirm(withParameter(sh.best, "bound", before.shrunk.Result.Values["bound"])) {
				return
			}
		}
		sh.restore(before)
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
