package shrinker

import (
	"context"
	"slices"
	"sort"
	"time"

	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/runspec"
)

// A run that violates liveness goes on until its parameter "bound" has passed, while clients retry and servers
// restart. With real code or many nodes that is most of its cost, and each smaller run that still fails pays it again.

// reduceWithShorterBounds makes a plain plan small.
func (sh *shrinker) reduceWithShorterBounds() {
	if sh.keepsLoad() {
		sh.reduceFaults()
		return
	}
	sh.findShorterBounds()
	sh.withShorterBound(sh.reseed)
	sh.withShorterBound(sh.finish)
}

// findShorterBounds divides the bound again and again, as long as the run still fails and has half of the events.
func (sh *shrinker) findShorterBounds() {
	const divisor, shortest = 5, time.Second // below that, most timeouts of clients would look like the violation
	before := sh.state
	waitIsCostly := sh.machines || sh.programs || sh.longStall
	if !waitIsCostly || !checkname.Is(sh.want.Checker, checkname.Liveness) || !sh.hasBoundParameter() {
		return
	}
	if sh.claims.MayBeLate { // without a bound, each candidate that fails would be made again with a far longer wait
		sh.bounds = append(sh.bounds, sh.claims.Bound)
	}
	for bound := sh.claims.Bound / divisor; bound >= shortest; bound /= divisor {
		events := sh.shrunk.Result.Counts.Events
		if !sh.tryBound(bound) || sh.shrunk.Result.Counts.Events > events/2 {
			break
		}
		sh.bounds = append(sh.bounds, bound)
	}
	sh.restore(before)
}

func (sh *shrinker) hasBoundParameter() bool {
	return slices.ContainsFunc(sh.Scenario.Parameters, func(p runner.Parameter) bool { return p.ID == "bound" })
}

// isLongStall reports whether a run of nodes has spent many events on waiting for its bound.
func isLongStall(r *runner.Result) bool {
	const manyEvents = 8000
	return checkname.Is(r.Violations[0].Checker, checkname.Liveness) && r.Counts.Events >= manyEvents
}

func (sh *shrinker) tryBound(bound time.Duration) bool {
	return sh.tryOne(runspec.WithParameter(sh.best, "bound", bound.String()))
}

// withShorterBound does a step of the shrink with the shortest bound, and then repeats the result with the full one.
// If that holds, the system was only slow. Then the step goes on from the last run that really fails, and from there on
// the next longer bound is used.
func (sh *shrinker) withShorterBound(step func()) {
	full, start := sh.shrunk.Result.Values["bound"], sh.start
	for ; len(sh.bounds) > 0 && sh.running(); sh.bounds = sh.bounds[:len(sh.bounds)-1] {
		before, bound := sh.state, sh.bounds[len(sh.bounds)-1]
		if sh.trail = nil; !sh.tryBound(bound) {
			continue
		}
		sh.start = runspec.WithParameter(start, "bound", bound.String())
		step()
		if sh.start = start; sh.confirm(sh.best, full) {
			return
		}
		sh.restore(before)
		sort.Search(len(sh.trail)-1, func(i int) bool { // the first is the run before the step
			config := sh.trail[i+1]
			return sh.ctx.Err() != nil || len(config.Plan) > len(before.best.Plan) || !sh.confirm(config, full)
		})
		sh.shrunk.Minimal = false
	}
	step()
}

// confirm makes a configuration the best run if it reproduces the violation with a bound, even if the shrink has ended.
func (sh *shrinker) confirm(config runner.Config, bound string) bool {
	config = runspec.WithParameter(config, "bound", bound)
	result, _ := sh.run(context.WithoutCancel(sh.ctx), config)
	if sh.shrunk.Runs++; !sh.reproduces(result) {
		return false
	}
	sh.best, sh.shrunk.Result, sh.measured = config, result, nil
	after := &sh.shrunk.After // clients may have made more attempts than with the shorter bound
	after.Nodes, after.Faults, after.Operations = result.Servers, len(config.Plan), result.Operations
	sh.keep()
	return true
}
