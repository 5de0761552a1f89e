package shrinker

import (
	"slices"
	"time"

	"seedbed.example/internal/plugin/watch"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/search/runspec"
	"seedbed.example/sim/choice"
)

// A fault that reacts says how a failure was found, and not what has caused it. But it follows the run: it strikes at the
// right moment also with other seeds and latencies, which its strikes as timed faults would miss. So the run is made
// small while it reacts, and only then gets those strikes as its plan.

func reacts(plan faults.Plan) bool { return slices.ContainsFunc(plan, runspec.IsReaction) }

// replaceReactions gives the best run a plan of plain faults, from which the rest of the shrink begins.
func (sh *shrinker) replaceReactions() {
	// Half of the budget is kept for the rest.
	whole := sh.budget
	sh.budget.runs, sh.budget.work = whole.runs/2, whole.work/2
	sh.removeFaults(nil)
	mayChangeClients := !sh.costly() && !sh.keepsLoad()
	if mayChangeClients && reacts(sh.best.Plan) {
		sh.reseedParameters()
		sh.endReactionsEarlier()
	}
	seeded := sh.state
	if mayChangeClients && reacts(sh.best.Plan) {
		sh.removeStrikes()
	}
	sh.budget = whole

	// With benign latencies many events have the same time, and their order may differ between a strike and its entry.
	reduced := sh.state
	sh.restore(seeded)
	if sh.makeAnySeedPlain() {
		sh.start = sh.best
		seeded = sh.state
	}
	if !reduced.best.Choices.Benign {
		return
	}
	sh.restore(reduced)
	if !sh.makePlain() {
		sh.restore(seeded)
	}
}

// endReactionsEarlier looks for seeds that fail with a shorter series of strikes. Most strikes of a long one only move
// the system into place for the next, so that none can be removed alone.
func (sh *shrinker) endReactionsEarlier() {
	if sh.longStall { // its budget does not have so many runs
		return
	}
	for sh.running() && sh.measurement().plainFaults > fewFaults {
		config := sh.best
		config.Plan = slices.Clone(config.Plan)
		end := sh.measurement().faultsEnd
		for i, e := range config.Plan {
			if !runspec.IsReaction(e) {
				continue
			}
			lasts := end - e.At
			if e.For > 0 {
				lasts = min(lasts, e.For)
			}
			if lasts < 2*time.Millisecond {
				return
			}
			config.Plan[i].For = (lasts * 2 / 3).Truncate(time.Millisecond)
		}
		// The longer the series is, the more there is to gain.
		const seedsPerFault, mostSeeds = 40, 600
		seeds := min(seedsPerFault*sh.measurement().plainFaults, mostSeeds)
		if !sh.tryRandomSeeds(config, seeds) {
			return
		}
	}
}

// removeStrikes removes the choices to strike, and the operations and latencies that would tie timed faults down.
func (sh *shrinker) removeStrikes() {
	strikes := func(choices []choice.Override) bool {
		return sh.makeBenign(choices, func(o choice.Override) choice.Key {
			if o.Domain != watch.StrikeDomain {
				return choice.Key{}
			}
			return o.Key
		})
	}
	reductions := []func([]choice.Override) bool{strikes, sh.removeDomains, sh.removeOperations, sh.removeTopics, strikes}
	for _, reduce := range reductions {
		reduce(sh.measurement().choices)
	}
}

// makeAnySeedPlain is like makePlain, but goes on with other seeds. The strikes of a few runs give another run as a
// plan: one may coincide with a timer, and rules without a Timeout can crash a node whose handler has run ahead.
func (sh *shrinker) makeAnySeedPlain() bool {
	for !sh.makePlain() {
		if sh.best.Choices.Benign || !sh.tryAnySeed(sh.best, 1, uint64(sh.budget.runs/8)) {
			return false
		}
	}
	return true
}

// makePlain replaces the faults that react by their strikes, and reports whether the run still fails. It does so even if
// the budget is spent.
func (sh *shrinker) makePlain() bool {
	if !reacts(sh.best.Plan) {
		return true
	}
	reacting, err := sh.run(sh.ctx, sh.best)
	if err != nil {
		return false
	}
	config := sh.best
	config.Plan = reacting.PlainPlan()
	plain, err := sh.run(sh.ctx, config)
	if err != nil || !sh.reproduces(plain) {
		return false
	}
	sh.best, sh.shrunk.Result, sh.measured = config, plain, nil
	sh.kinds = plain.Injected
	sh.smallest = sh.state // the runs so far only seemed to have fewer faults
	return true
}
