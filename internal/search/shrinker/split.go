package shrinker

import (
	"slices"
	"time"

	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// A crash loop or a rate says how a failure was found, and not what has caused it. Usually one of its crashes or lost
// messages is enough, and the entry is replaced by that one.

// mostEffects limits the single effects that an entry is split into. Of more, it is unlikely that only a few matter.
const mostEffects = 128

// splitFaults replaces entries of the plan by the few of their effects that are needed, and reports whether it did.
func (sh *shrinker) splitFaults() bool {
	loops := sh.splitLoops(nil)
	rates := sh.splitEach(sh.hitsOf)
	return loops || rates
}

// splitLoops does so for crash loops.
func (sh *shrinker) splitLoops([]choice.Override) bool {
	return sh.splitEach(func(e faults.Entry) (runner.Config, faults.Plan) {
		loop, ok := e.Fault.(faults.CrashLoop)
		if !ok {
			return sh.best, nil
		}
		until := sh.measurement().faultsEnd
		return sh.best, crashesOf(e, loop, until)
	})
}

// splitEach splits the entries for which effectsOf returns some, with the configuration in which they do the same.
func (sh *shrinker) splitEach(effectsOf func(faults.Entry) (runner.Config, faults.Plan)) (changed bool) {
	for i := 0; i < len(sh.best.Plan) && sh.running(); i++ {
		config, effects := effectsOf(sh.best.Plan[i])
		if len(effects) > 0 && len(effects) <= mostEffects && sh.split(config, i, effects) {
			changed = true
			i = -1 // the plan is sorted again
		}
	}
	return changed
}

// split replaces an entry by as few of its effects as possible, if that leaves a short plan.
func (sh *shrinker) split(config runner.Config, i int, effects faults.Plan) bool {
	before := sh.state
	others := slices.Delete(slices.Clone(config.Plan), i, i+1)
	with := func(remaining []faults.Entry) runner.Config {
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
