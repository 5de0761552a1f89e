package shrinker

import (
	"slices"
	"strconv"
	"time"

	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/runspec"
	"seedbed.example/sim/choice"
)

// Resampling looks for the violation in random small runs: few operations, less
// time, and a few of the faults of the run that is being shrunk, at other times.
// Such runs are cheap: a thousand of them take less time than one pass over the
// choices of a large run. No new kind of fault is added, so a violation is most
// likely the same bug.

// Numbers of samples.
const (
	samplesAtFirst    = 100  // with a long plan, before it has been reseeded; more of those rarely succeed
	samplesOfSmall    = 300  // with the remaining faults, if the best run is small
	samplesOfLarge    = 1000 // with the remaining faults, otherwise
	samplesOfOriginal = 4000 // with the faults of the original run, of which there are more
)

// The number of failing samples of each kind that are minimized.
const (
	maxMinimized         = 6
	maxMinimizedMachines = 2
)

// Sampling gives up after both of these without a failure if the best run is tiny, since there is little to gain.
const (
	patienceInSamples = 1000
	patienceInEvents  = 400_000
)

// A sampler describes how to draw random small runs.
type sampler struct {
	samples uint64 // number of runs to draw
	maxSize int    // limit of each size parameter
	faults  func(config runner.Config, draw *choice.Stream) runner.Config
}

// resampleLongPlan replaces the best run by a random small one if it still has
// many faults.
func (sh *shrinker) resampleLongPlan(samples uint64) {
	if len(sh.best.Plan) <= fewFaults || !sh.maySample() {
		return
	}
	_, sh.shrunk.After = sh.measure()
	s := sh.remainingFaults()
	if s.samples = samples; sh.trySamples(s, 0) > 0 {
		sh.removeFaults(nil)
	}
}

// resample minimizes several random small runs and keeps the smallest result.
func (sh *shrinker) resample() {
	if (sh.database || sh.programs) && sh.shrunk.After.small() {
		return
	}
	start, smallest, most := sh.state, sh.state, maxMinimized
	if sh.machines {
		most = maxMinimizedMachines
	}
	for _, s := range []sampler{sh.remainingFaults(), sh.originalFaults()} {
		if !sh.costly() { // the list of steps gains more, for less
			s.samples /= 4
		}
		for next, n := uint64(0), 0; n < most; n++ {
			sh.restore(start)
			if next = sh.trySamples(s, next); next == 0 {
				break
			}
			sh.minimize()
			if sh.shorterThan(smallest) {
				smallest = sh.state
			}
		}
	}
	sh.restore(smallest)
}

// shorterThan reports whether the best run is easier to follow than an earlier one. With as many faults and operations,
// that is the one with fewer events, each of which may become a step of the report.
func (sh *shrinker) shorterThan(other state) bool {
	size, otherSize := sh.shrunk.After, other.shrunk.After
	if size.less(otherSize) || otherSize.less(size) {
		return size.less(otherSize)
	}
	return sh.shrunk.Result.Counts.Events < other.shrunk.Result.Counts.Events
}

// trySamples tries the samples from number from on. It returns the number after
// the first that reproduces the violation, or 0 if none does.
func (sh *shrinker) trySamples(s sampler, from uint64) (next uint64) {
	n := int(min(s.samples, sh.maxSamples())) - int(from)
	sample := func(i int) runner.Config { return sh.sample(s, from+uint64(i)) }
	runs, events, tiny := sh.shrunk.Runs+patienceInSamples, sh.work+patienceInEvents, sh.shrunk.After.tiny()
	more := func() bool { return sh.running() && (!tiny || sh.shrunk.Runs < runs || sh.work < events) }
	if i, ok := sh.tryRandom(max(n, 0), sample, more); ok {
		next = from + uint64(i) + 1
	}
	return next
}

// maxSamples limits the number of samples so that they take seconds if each is
// as long as the best run.
func (sh *shrinker) maxSamples() uint64 {
	const totalEvents, atLeast = 40_000_000, 50
	if sh.database {
		return atLeast
	}
	if sh.programs || sh.machines && sh.shrunk.After.Faults <= fewFaults {
		return samplesOfSmall
	}
	return max(totalEvents/max(sh.shrunk.Result.Counts.Events, 1), atLeast)
}

// remainingFaults draws from the faults of the best run.
func (sh *shrinker) remainingFaults() sampler {
	samples := uint64(samplesOfLarge)
	if sh.shrunk.After.small() {
		samples = samplesOfSmall
	}
	return sampler{
		samples: samples, maxSize: min(max(sh.shrunk.After.Operations, 1), fewOperations),
		faults: func(config runner.Config, draw *choice.Stream) runner.Config {
			config.Plan = drawFaults(config.Plan, len(config.Plan), draw)
			return config
		},
	}
}

// originalFaults draws a few of the faults of the original run, with its number
// of servers. It finds simple causes that the best run can no longer have,
// because the faults they need have been removed.
func (sh *shrinker) originalFaults() sampler {
	return sampler{
		samples: samplesOfOriginal, maxSize: fewOperations,
		faults: func(config runner.Config, draw *choice.Stream) runner.Config {
			if sh.servers != "" {
				config = runspec.WithParameter(config, "nodes", sh.servers)
			}
			config.Plan = drawFaults(sh.start.Plan, fewFaults, draw)
			return config
		},
	}
}

// sample draws the n-th random run.
func (sh *shrinker) sample(s sampler, n uint64) runner.Config {
	config := sh.best
	config.Choices, config.Overrides, config.Seed = choice.Mode{}, nil, config.Seed+n
	draw := choice.NewStream(choice.Seed(config.Seed), "shrink", "small world")
	for _, p := range sh.sizes() {
		if p.ID == "nodes" {
			continue
		}
		size := max(min(sh.shrunk.Result.Values.Int(p.ID), s.maxSize), p.Int.Min)
		if draw.N(2) == 0 {
			size = p.Int.Min + int(draw.N(uint64(size-p.Int.Min+1)))
		}
		config = runspec.WithParameter(config, p.ID, strconv.Itoa(size))
	}
	config = s.faults(config, draw)
	if _, ok := sh.shrunk.Result.Values["span"]; !ok { // by convention the length of the fault phase
		config.Overrides = sh.drawOmissions(config, s.maxSize, 0, draw)
		return config
	}

	span := sh.shrunk.Result.Values.Duration("span")
	halvings := draw.N(5)
	// A span that is stated stays, and the sample uses its beginning. But a few operations would be spread over all of it.
	spread := sh.isStated("span") && config.Parameters["operations"] != "" && !sh.isStated("operations")
	if span>>halvings < minSpan || spread {
		halvings = 0
	}
	drawTimes(config.Plan, span>>halvings, draw)
	if !sh.isStated("span") {
		config = runspec.WithParameter(config, "span", (span >> halvings).String())
		halvings = 0
	}
	config.Overrides = sh.drawOmissions(config, s.maxSize, halvings, draw)
	return config
}

// minSpan is the shortest fault phase to try: a few election timeouts.
const minSpan = 200 * time.Millisecond

// drawFaults draws at most limit entries of a plan, and replaces some by simpler
// ones.
func drawFaults(plan faults.Plan, limit int, draw *choice.Stream) faults.Plan {
	drawn := append(faults.Plan{}, plan...) // never nil: that would draw a plan
	for n := draw.N(uint64(min(len(drawn), limit)) + 1); uint64(len(drawn)) > n; {
		i := int(draw.N(uint64(len(drawn))))
		drawn = slices.Delete(drawn, i, i+1)
	}
	for i, e := range drawn {
		if simpler := faults.Simpler(e); len(simpler) > 0 && draw.N(2) == 0 {
			drawn[i] = simpler[draw.N(uint64(len(simpler)))]
		}
	}
	return drawn
}

// drawTimes draws new times for the entries of a plan, except for those at the
// start of the run.
func drawTimes(plan faults.Plan, span time.Duration, draw *choice.Stream) {
	for i := range plan {
		if plan[i].At > 0 {
			plan[i].At = draw.Between(0, span-1).Truncate(time.Millisecond)
		}
	}
	plan.Sort()
}
