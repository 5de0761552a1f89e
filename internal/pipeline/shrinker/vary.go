package shrinker

import (
	"slices"
	"time"

	"seedbed.example/internal/runner"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/faults"
)

// A plan that stays long has a series of faults of which each one moves the system into place for the next. None can be
// removed alone, and a random small run hardly ever has the whole series. So the best run is varied: it loses some
// faults, and gets other timing, until that happens to fit.

// Varying gives up after so many runs in a row without a failure. With real code, runs cost too much for more.
const (
	patienceInVariations       = 600
	patienceInCostlyVariations = 50
)

// shortSeries is the number of faults that other seeds, and removing single ones, usually reduce at a lower cost.
const shortSeries = 5

// vary removes faults from a long plan by trying variations of the best run.
func (sh *shrinker) vary() {
	patience := patienceInVariations
	if sh.costly() {
		patience = patienceInCostlyVariations
	}
	for len(sh.best.Plan) > shortSeries && sh.running() {
		from, first := sh.best, uint64(sh.shrunk.Runs)
		choices, _ := sh.measure()
		variation := func(i int) runner.Config { return varied(from, choices, first+uint64(i)) }
		_, found := sh.tryRandom(patience, variation, sh.running)
		if !found {
			break
		}
		sh.removeFaults(nil)
	}
	_, sh.shrunk.After = sh.measure()
}

// varied returns the n-th variation of a run, which has these choices. It has fewer faults.
func varied(config runner.Config, choices []choice.Override, n uint64) runner.Config {
	config.Seed += n
	draw := choice.NewStream(choice.Seed(config.Seed), "shrink", "variation")
	config.Plan = slices.Clone(config.Plan)
	for range 1 + draw.N(2) {
		config.Plan = withoutEntry(config.Plan, int(draw.N(uint64(len(config.Plan)))), draw.N(2) == 1)
	}

	// Some domains decide what kind of run this is, such as the settings of its servers, and others only its timing.
	// Nobody says which are which, so each one is drawn anew in some of the variations.
	config.Choices, config.Overrides = choice.Mode{}, nil
	kept := make(map[string]bool)
	for _, o := range choices {
		keep, decided := kept[o.Domain]
		if !decided {
			keep = draw.N(4) > 0
			kept[o.Domain] = keep
		}
		if keep {
			config.Overrides = append(config.Overrides, o)
		}
	}
	return config
}

// withoutEntry removes an entry from a plan. To close the gap, the next one takes its time, and the later ones move with it.
func withoutEntry(plan faults.Plan, i int, closeGap bool) faults.Plan {
	var gap time.Duration
	if closeGap && plan[i].At > 0 && i+1 < len(plan) {
		gap = max(plan[i+1].At-plan[i].At, 0)
	}
	plan = slices.Delete(plan, i, i+1)
	for later := i; later < len(plan); later++ {
		plan[later].At = max(plan[later].At-gap, 0)
	}
	return plan
}
