package shrinker

import (
	"slices"
	"strconv"
	"time"

	"seedbed.example/internal/base/delta"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/runspec"
	"seedbed.example/sim/choice"
)

// minimize removes and simplifies parts of the best run until no single part can
// be removed.
func (sh *shrinker) minimize() {
	choices, _ := sh.measure()
	for sh.shrunk.Minimal = false; !sh.shrunk.Minimal && sh.running(); {
		sh.shrunk.Minimal = !sh.pass(choices) && sh.running()
		choices, sh.shrunk.After = sh.measure()
	}
}

// pass applies every reduction once and reports whether the run became smaller.
// Each reduction takes the choices with another than the benign answer, and
// reports whether it made the best run smaller.
func (sh *shrinker) pass(choices []choice.Override) (smaller bool) {
	before := sh.shrunk.Runs
	for _, reduction := range sh.reductions() {
		if !sh.running() {
			return smaller
		}
		if reduction(choices) {
			smaller = true
			choices, _ = sh.measure()
		}
	}
	return smaller && sh.shrunk.Runs > before
}

// reductions returns the steps of a pass. Removing single choices takes the most runs, and is repeated after any other
// change, so it comes late if runs are costly.
func (sh *shrinker) reductions() []func([]choice.Override) bool {
	if sh.programs || sh.database {
		return []func([]choice.Override) bool{
			sh.removeFaults, sh.splitLoops, sh.cutHistory, sh.removeDomains, sh.removeOperations,
			sh.lowerParameters, sh.simplifyFaults, sh.removeTopics, sh.removeChoices, sh.lowerChoices,
		}
	}
	return []func([]choice.Override) bool{
		sh.removeFaults, sh.cutHistory, sh.removeDomains, sh.removeOperations, sh.removeTopics, sh.removeChoices,
		sh.lowerParameters, sh.simplifyFaults, sh.lowerChoices,
	}
}

// ddmin removes as many items as possible. With returns the candidate that has only the
// remaining items.
func ddmin[T any](sh *shrinker, items []T, with func(remaining []T) runner.Config) (smaller bool) {
	const batch = 4 // for each worker. At the end of a batch some of them wait
	_, smaller = delta.Minimize(items, batch*sh.pool.Workers(), sh.running, func(candidates [][]T) (int, bool) {
		return sh.tryEach(len(candidates), func(i int) runner.Config { return with(candidates[i]) }, sh.running)
	})
	return smaller
}

// cutPlan removes, in one run, the faults that begin after a time.
func (sh *shrinker) cutPlan(after time.Duration) {
	config := sh.best
	config.Plan = slices.DeleteFunc(slices.Clone(config.Plan), func(e faults.Entry) bool { return e.At > after })
	if len(config.Plan) < len(sh.best.Plan) {
		sh.tryOne(config)
	}
}

// removeFaults removes entries of the plan.
func (sh *shrinker) removeFaults([]choice.Override) bool {
	return ddmin(sh, sh.best.Plan, func(remaining []faults.Entry) runner.Config {
		config := sh.best
		config.Plan = append(faults.Plan{}, remaining...) // never nil: that would draw a plan
		return config
	})
}

// removeDomains makes all choices of a domain benign.
func (sh *shrinker) removeDomains(choices []choice.Override) bool {
	return sh.makeBenign(choices, func(o choice.Override) choice.Key { return choice.Key{Domain: o.Domain} })
}

// removeTopics makes all choices with the same domain and subject benign.
func (sh *shrinker) removeTopics(choices []choice.Override) bool {
	return sh.makeBenign(choices, func(o choice.Override) choice.Key { return choice.Key{Domain: o.Domain, Subject: o.Subject} })
}

// removeChoices makes single choices benign.
func (sh *shrinker) removeChoices(choices []choice.Override) bool {
	return sh.makeBenign(choices, func(o choice.Override) choice.Key { return o.Key })
}

// calm returns the mode in which the best run needs no answers but those of [measurement.choices]. It keeps the random
// numbers that the code draws for itself. Made equal, they would fail correct code.
func (sh *shrinker) calm() choice.Mode {
	if sh.best.Choices.Benign {
		return sh.best.Choices
	}
	return choice.Calm(sh.best.Seed).Mode()
}

// makeBenign gives choices their benign answer, all those with the same group at
// a time. Choices whose group is the zero Key stay as they are. If that succeeds
// the run no longer depends on its seed: the remaining choices are overrides.
func (sh *shrinker) makeBenign(choices []choice.Override, group func(choice.Override) choice.Key) bool {
	var groups []choice.Key
	members := make(map[choice.Key][]choice.Override)
	for _, o := range choices {
		g := group(o)
		if members[g] == nil && g != (choice.Key{}) {
			groups = append(groups, g)
		}
		members[g] = append(members[g], o)
	}
	return ddmin(sh, groups, func(remaining []choice.Key) runner.Config {
		config := sh.best
		config.Choices, config.Overrides = sh.calm(), slices.Clone(members[choice.Key{}])
		for _, g := range remaining {
			config.Overrides = append(config.Overrides, members[g]...)
		}
		return config
	})
}

// sizes returns the parameters that are sizes, that the run uses, and that its Setup leaves open.
func (sh *shrinker) sizes() []runner.Parameter {
	return slices.DeleteFunc(slices.Clone(sh.Scenario.Parameters), func(p runner.Parameter) bool {
		return !p.Size || sh.shrunk.Result.Values[p.ID] == "" || sh.isStated(p.ID)
	})
}

// lowerParameters reduces the parameters that are sizes, such as the numbers of
// nodes and clients, by binary search.
func (sh *shrinker) lowerParameters([]choice.Override) (smaller bool) {
	for _, p := range sh.sizes() {
		for low := p.Int.Min; sh.running(); {
			current := sh.shrunk.Result.Values.Int(p.ID)
			if low >= current {
				break
			}
			if _, ok := sh.try([]runner.Config{sh.withSize(p.ID, low)}); ok {
				smaller = true
			} else {
				low = (low + current + 1) / 2
			}
		}
	}
	return smaller
}

// withSize returns the best run with another value of a size parameter.
func (sh *shrinker) withSize(id string, n int) runner.Config {
	config := runspec.WithParameter(sh.best, id, strconv.Itoa(n))
	if id == "nodes" {
		config.Plan = faults.ForNodes(config.Plan, n+sh.Scenario.ExtraServers)
	}
	return config
}

// simplifyFaults replaces entries of the plan by simpler ones.
func (sh *shrinker) simplifyFaults([]choice.Override) (smaller bool) {
	for i := 0; i < len(sh.best.Plan) && sh.running(); {
		merged := sh.best
		merged.Plan = faults.WithCrashAtPoint(sh.best.Plan, i)
		if sh.tryEntries(i, faults.Simpler(sh.best.Plan[i])) || merged.Plan != nil && sh.tryOne(merged) {
			smaller = true
		} else {
			i++
		}
	}
	return smaller
}

// lowerChoices replaces the answers of the remaining choices by lower ones. If
// the run still depends on its seed, it first turns these choices into
// overrides.
func (sh *shrinker) lowerChoices(choices []choice.Override) (smaller bool) {
	if !sh.best.Choices.Benign {
		config := sh.best
		config.Choices, config.Overrides = sh.calm(), choices
		_, smaller = sh.try([]runner.Config{config})
	}
	if sh.programs || sh.database { // it would double their time, and removes no fault or operation
		return smaller
	}
	own := sh.measurement().own
	for i := 0; i < len(sh.best.Overrides) && sh.running(); {
		if own[sh.best.Overrides[i].Key] { // lower ones would be equal
			i++
			continue
		}
		var candidates []runner.Config
		value := sh.best.Overrides[i].Value
		for _, lower := range slices.Compact([]uint64{1, value / 16, value / 2}) {
			if lower == 0 || lower >= value {
				continue
			}
			config := sh.best
			config.Overrides = slices.Clone(config.Overrides)
			config.Overrides[i].Value = lower
			candidates = append(candidates, config)
		}
		if _, ok := sh.try(candidates); ok {
			smaller = true
		} else {
			i++
		}
	}
	return smaller
}
