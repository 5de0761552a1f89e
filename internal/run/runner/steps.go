package runner

import (
	"slices"
	"time"

	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/run/faults"
	"seedbed.example/sim"
)

// beginFaults runs the first part of the fault phase, and reports whether the run goes on.
func (sc *scripts) beginFaults(plan faults.Plan) bool {
	if sc.followsList() {
		sc.playSteps(plan)
		return len(sc.world.Violations()) == 0 && sc.extent() >= steplist.ListHealed
	}
	if sc.steps != nil {
		conduct.Of(sc.world).Open()
	}
	return true
}

// playSteps runs the part of the fault phase that follows the list.
func (sc *scripts) playSteps(plan faults.Plan) {
	w := sc.world
	mayBeDown := func(servers []sim.NodeID) bool {
		if w.Client(servers[0]) != 0 { // which is asked for alone
			return sc.planning.allowance().Allows(faults.ClientCrash{Client: w.Name(servers[0])})
		}
		crash := faults.Entry{At: w.Now() - sc.phases.origin, Fault: faults.Crash{Nodes: servers}}
		shape := sc.planning.shape()
		shape.Span = max(shape.Span-sc.phases.origin, crash.At+1)
		return append(slices.Clip(plan), crash).Check(shape) == nil
	}
	trial := sc.steps.Trial
	switch {
	case trial != nil:
		conduct.Of(w).Play(conduct.Limits{Freedoms: trial.Freedoms, Until: trial.Until, MayBeDown: mayBeDown})
	case sc.config.Script != nil:
		sc.playScript(plan, conduct.Limits{Freedoms: sc.planning.freedoms(), Until: sc.planning.longestSpan(plan), MayBeDown: mayBeDown})
	default:
		conduct.Of(w).Play(conduct.Limits{Freedoms: sc.planning.freedoms(), Until: sc.planning.longestSpan(plan), MayBeDown: mayBeDown})
	}
	if sc.extent() == steplist.ListHealed {
		sc.phases.faultsEnd, sc.setup.Bound = 0, max(sc.setup.Bound/10, min(sc.setup.Bound, time.Second))
		sc.claims.Bound = sc.setup.Bound
	}
	sc.phases.faultsEnd = max(sc.phases.faultsEnd, w.Now()+steplist.ShortestDowntime) // the last step may be a crash
}

// longestSpan returns when a list must end. The shrinker has often cut the span, and a list may use that of the setup
// again, unless a clock would drift too far by then.
func (pl *planning) longestSpan(plan faults.Plan) time.Duration {
	shape := pl.shape()
	shape.Span = pl.ownSpan
	if plan.Check(shape) != nil {
		return pl.phases.faultsEnd
	}
	return max(pl.phases.faultsEnd, pl.phases.origin+pl.ownSpan)
}

// freedoms returns the faults of the profile and the setup that a list can stand for.
func (pl *planning) freedoms() steplist.Freedoms {
	if pl.setup.ownPlan != nil || pl.setup.faulty > 0 {
		return steplist.Freedoms{}
	}
	shape, allows := pl.shape(), pl.allowance().Allows
	return steplist.Freedoms{
		Loss: allows(faults.Loss{}), Duplicate: allows(faults.Duplicate{}),
		Delay: allows(faults.Delay{}), MaxDelay: shape.MaxDelay,
		Crash: allows(faults.Crash{}), Kill: allows(faults.Kill{}),

		// Between two steps any number of nodes are paused, for any time.
		Pause:       allows(faults.Pause{}) && (shape.MaxDown == 0 || shape.MaxDown >= shape.Nodes),
		ClientPause: allows(faults.Pause{}) && allows(faults.ClientPause{}) && allows(faults.Delay{}) && shape.MaxDelay == 0,
	}
}

// Freedoms returns what a list of steps may do in the world of the run, and until when.
func (r *Result) Freedoms() (free steplist.Freedoms, until time.Duration) {
	run, _ := runOf(r.World)
	return run.planning.freedoms(), run.planning.longestSpan(r.Plan)
}

// Pair says that a run which follows a list has the same failure as this one, which follows a plan.
func (r *Result) Pair(listed *Result) { r.listed, listed.planned = listed, r }

// SetUnlisted says why the failure of this run has no list of steps, as words that can follow "because".
func (r *Result) SetUnlisted(why string) { r.unlisted = why }

// Unlisted returns that reason, or "".
func (r *Result) Unlisted() string { return r.unlisted }

// Listed returns the run of a pair that follows a list. A run without a partner is returned itself.
func (r *Result) Listed() *Result {
	if r.listed != nil {
		return r.listed
	}
	return r
}

// Planned is like Listed for the run that follows a plan.
func (r *Result) Planned() *Result {
	if r.planned != nil {
		return r.planned
	}
	return r
}
