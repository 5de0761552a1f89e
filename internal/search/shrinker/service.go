package shrinker

import (
	"slices"
	"sort"
	"time"

	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim/choice"
)

// A service gets two or three times the runs of its search, which are often a hundred. So the steps that remove
// the most come first, and other seeds are a last resort. Its candidates are made in haste: they skip the time in which
// clients wait, and get no review.

// shrinkService shrinks the run of a service, and returns the result when a run without haste has confirmed it.
func (sh *shrinker) shrinkService(given *runner.Result) Shrunk {
	first := sh.state
	sh.shrinkPlan(given, sh.reduceService)
	smallest := sh.confirmed(given)
	if smallest.Abandoned != errNotConfirmed {
		return smallest
	}

	// At some point a candidate has failed only because of the haste. The shrink goes on from the last real failure.
	trail := sh.hastyTrail
	sh.hasty, sh.failed = false, make(map[fingerprint]bool)
	sh.restore(first)
	sh.smallest = first
	sort.Search(len(trail), func(i int) bool { return !sh.confirm(trail[i], sh.shrunk.Result.Values["bound"]) })
	sh.budget.runs = max(sh.budget.runs, sh.shrunk.Runs+leastRuns/2)
	sh.budget.passingRuns = 0
	sh.start = sh.best
	sh.shrinkPlan(sh.shrunk.Result, sh.reduceService)
	return sh.confirmed(given)
}

// reduceService makes the plain plan of a service small.
func (sh *shrinker) reduceService() {
	if sh.keepsLoad() {
		sh.reduceFaults()
		return
	}
	if !sh.skipsWaits { // as clients of the test's own don't
		sh.findShorterBounds()
	}
	sh.withShorterBound(sh.reduceServiceWithinBound)
}

func (sh *shrinker) reduceServiceWithinBound() {
	sh.shortenOutages()
	sh.removeFaults(nil)
	// If a choice or a fault counts events, few operations can go yet, and trying each would use up the budget.
	const firstTries = 12
	sh.removeSeededOperations(firstTries)
	seeded := sh.state
	if sh.removeChance() {
		sh.followCounts()
	} else {
		sh.removeSeededOperations(sh.budget.runs)
		seeded = sh.state
	}
	sh.minimize()
	sh.isolateEffects()
	if len(sh.best.Plan) <= fewFaults && len(sh.measurement().operations()) <= fewOperations || !sh.running() {
		return
	}

	smallest := sh.state
	sh.restore(seeded)
	sh.reseed()
	sh.finish()
	if !sh.shrunk.After.less(smallest.shrunk.After) {
		sh.restore(smallest)
	}
}

// shortenOutages comes first, since each candidate with an outage of minutes costs as much as ten others.
func (sh *shrinker) shortenOutages() {
	for i, e := range sh.best.Plan {
		_, isOutage := e.Fault.(faults.Outage)
		if !isOutage {
			continue
		}
		// The first of its simpler forms is the plain fault, which ends with the span.
		variants := faults.Simpler(e)[:1]
		for _, length := range []time.Duration{15 * time.Second, time.Minute} {
			if length < e.For {
				variants = append(variants, faults.Entry{At: e.At, For: length, Fault: e.Fault})
			}
		}
		sh.tryEntries(i, variants)
	}
}

// removeSeededOperations removes operations of clients, and leaves all other choices to the seed. Such a run has a small
// file whenever the shrink ends. It makes at most so many runs.
func (sh *shrinker) removeSeededOperations(runs int) {
	if sh.best.Choices.Benign {
		return
	}
	whole := sh.budget
	defer func() { sh.budget = whole }()
	sh.budget.runs = min(whole.runs, sh.shrunk.Runs+runs)

	from := sh.best
	all := sh.measurement().operations()
	ddmin(sh, all, func(remaining []choice.Override) runner.Config {
		config := from
		config.Overrides = slices.Clone(from.Overrides)
		for _, o := range all {
			if !slices.Contains(remaining, o) {
				config.Overrides = withOverride(config.Overrides, choice.Override{Key: o.Key})
			}
		}
		return config
	})
}

func withOverride(overrides []choice.Override, o choice.Override) []choice.Override {
	overrides = slices.DeleteFunc(overrides, func(other choice.Override) bool { return other.Key == o.Key })
	return append(overrides, o)
}

// removeChance makes the timing of the network, the disks and the goroutines benign, in one run. Many failures need none
// of it, and it is nearly all of their choices. It reports whether this one does not.
func (sh *shrinker) removeChance() bool {
	config := sh.best
	config.Choices = sh.calm()
	config.Overrides = slices.DeleteFunc(slices.Clone(sh.measurement().choices), isTiming)
	return sh.running() && sh.tryOne(config)
}

func isTiming(o choice.Override) bool {
	return slices.Contains([]string{"network latency", "disk latency", "machine pause", "machine pauses"}, o.Domain)
}
