package shrinker

import (
	"math"

	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim/choice"
)

// reseeds is the number of seeds with which a smaller configuration is tried.
const reseeds = 16

// reseed makes the best run smaller by trying smaller configurations with other
// seeds. Minimizing alone ends in local minima: the last faults and operations
// are often needed only because of the timing of this particular run.
func (sh *shrinker) reseed() {
	sh.shrunk.Minimal = false
	if sh.reduceWithSameSeed() {
		return
	}
	sh.reseedParameters()
	sh.removeFaults(nil)
	sh.reseedPrograms()
	sh.resampleLongPlan(samplesAtFirst)
	if !sh.endsInList() { // a list gains nothing from it
		sh.reseedFaults()
	}
	sh.resampleLongPlan(samplesOfLarge)
	sh.aimFault()
	_, sh.shrunk.After = sh.measure()
}

// reduceWithSameSeed removes faults and operations from a short run of a service, and reports whether that has made it
// small. Each smaller configuration may cost all of reseeds, and such runs are too slow to try that first.
func (sh *shrinker) reduceWithSameSeed() bool {
	const short = 4 * fewOperations
	if !sh.programs && !sh.database || sh.shrunk.Result.Operations > short {
		return false
	}
	sh.removeFaults(nil)
	if len(sh.best.Plan) > fewFaults {
		return false
	}
	seeded := sh.state
	if !sizeOf(sh.shrunk.Result).small() {
		sh.removeOperations(sh.measurement().choices)
	}
	if !sizeOf(sh.shrunk.Result).small() {
		sh.restore(seeded) // its choices have become overrides, which no other seed would change
		return false
	}
	_, sh.shrunk.After = sh.measure()
	return true
}

// reseedParameters divides the parameters that are sizes by up to 32, as long as
// the run has many operations.
func (sh *shrinker) reseedParameters() {
	for _, p := range sh.sizes() {
		current := sh.shrunk.Result.Values.Int(p.ID)
		for divisor := 32; divisor > 1 && sh.shrunk.Result.Operations > fewOperations && sh.running(); divisor /= 2 {
			if n := max(current/divisor, p.Int.Min); n < current && sh.tryAnySeed(sh.withSize(p.ID, n), 0, reseeds) {
				break
			}
		}
	}
	sh.reseedOperations()
}

// reseedPrograms makes a run with child processes as small as other seeds can. The budget has only a few thousand
// such runs, which are not enough to minimize a large one.
func (sh *shrinker) reseedPrograms() {
	if !sh.programs {
		return
	}
	for before := math.MaxInt; sh.shrunk.Result.Operations < before; sh.reseedParameters() {
		before = sh.shrunk.Result.Operations
	}
	if _, sh.shrunk.After = sh.measure(); !sh.shrunk.After.small() {
		sh.trySamples(sh.remainingFaults(), 0)
	}
}

// reseedFaults removes faults from a long plan: half of them at a time, then a
// quarter, down to single ones.
func (sh *shrinker) reseedFaults() {
	for size := len(sh.best.Plan) / 2; size > 0; size = min(size, len(sh.best.Plan)) / 2 {
		for at := 0; at < len(sh.best.Plan); {
			if len(sh.best.Plan) <= fewFaults || !sh.running() {
				return
			}
			config := sh.best
			config.Plan = append(faults.Plan{}, sh.best.Plan[:at]...) // never nil: that would draw a plan
			config.Plan = append(config.Plan, sh.best.Plan[min(at+size, len(sh.best.Plan)):]...)
			if sh.tryRandomSeeds(config, reseeds) {
				sh.removeFaults(nil)
			} else {
				at += size
			}
		}
	}
}

// tryAnySeed tries a configuration with the seeds at the distances from to to-1
// from its own.
func (sh *shrinker) tryAnySeed(config runner.Config, from, to uint64) bool {
	var candidates []runner.Config
	for i := from; i < to; i++ {
		other := config
		other.Seed += i
		candidates = append(candidates, other)
	}
	_, ok := sh.try(candidates)
	return ok
}

// replaceZeros gives random numbers to a run in which the code's own ones are 0, as an earlier release has saved it. Its
// smaller runs might otherwise fail only because those are equal.
func (sh *shrinker) replaceZeros() {
	if sh.best.Choices != (choice.Mode{Benign: true}) || len(sh.measurement().own) == 0 {
		return
	}
	const seeds = 64
	from := sh.best
	withNumbers := func(i int) runner.Config {
		config := from
		config.Choices = choice.Calm(from.Seed + uint64(i)).Mode()
		return config
	}
	_, found := sh.tryEach(seeds, withNumbers, sh.running)
	if found {
		sh.start, sh.smallest = sh.best, sh.state
	}
}
