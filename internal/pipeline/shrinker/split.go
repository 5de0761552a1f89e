package shrinker

import (
	"slices"
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/faults"
)

// A crash loop or a rate says how a failure was found, and not what has caused it. Usually one of its crashes or lost
// messages is enough, and the entry is replaced by that one.

// mostEffects limits the single effects that an entry is split into. With more, too few are left to be likely.
const mostEffects = 128

// splitFaults replaces entries of the plan by the few of their effects that are needed, and reports whether it did.
func (sh *shrinker) splitFaults() (changed bool) {
	for i := 0; i < len(sh.best.Plan) && sh.running(); i++ {
		config, effects := sh.effectsOf(i)
		if len(effects) > 0 && len(effects) <= mostEffects && sh.split(config, i, effects) {
			changed = true
			i = -1 // the plan is sorted again
		}
	}
	return changed
}

// effectsOf returns an entry for each effect of an entry of the best run, and the configuration in which they have the
// same effect. It returns none if the entry can't be split.
func (sh *shrinker) effectsOf(i int) (scenarios.Config, faults.Plan) {
	entry := sh.best.Plan[i]
	loop, ok := entry.Fault.(faults.CrashLoop)
	if ok {
		return sh.best, crashesOf(entry, loop, sh.measurement().faultsEnd)
	}
	return sh.hitsOf(entry)
}

// split replaces an entry by as few of its effects as possible, if that leaves a short plan.
func (sh *shrinker) split(config scenarios.Config, i int, effects faults.Plan) bool {
	before := sh.state
	others := slices.Delete(slices.Clone(config.Plan), i, i+1)
	with := func(remaining []faults.Entry) scenarios.Config {
		candidate := config
		candidate.Plan = append(append(faults.Plan{}, others...), remaining...) // never nil: that would draw a plan
		candidate.Plan.Sort()
		return candidate
	}
	if !sh.tryOne(with(effects)) {
		return false
	}
	ddmin(sh, effects, with)
	if len(sh.best.Plan) > max(fewFaults, len(before.best.Plan)) {
		sh.restore(before)
		return false
	}
	return true
}

// crashesOf returns the crashes of a loop that begin before a time.
func crashesOf(e faults.Entry, loop faults.CrashLoop, until time.Duration) (crashes faults.Plan) {
	down, period := time.Duration(loop.Down), time.Duration(loop.Down+loop.Up)
	for at := e.At; at <= until && len(crashes) <= mostEffects; at += period {
		lasts := down
		if e.For > 0 {
			lasts = min(down, e.At+e.For-at)
		}
		if lasts <= 0 {
			break
		}
		crashes = append(crashes, faults.Entry{At: at, For: lasts, Fault: faults.Crash{Nodes: []sim.NodeID{loop.Node}}})
	}
	return crashes
}
