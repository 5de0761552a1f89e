package runner

import (
	"slices"
	"time"

	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/run/faults"
	"seedbed.example/sim"
)

// followsList reports whether a list of steps decides the fault phase.
func (r *run) followsList() bool { return r.steps != nil && !r.steps.Observe }

// extent returns how much of the run is made.
func (r *run) extent() steplist.Extent {
	if r.steps == nil || r.steps.Trial == nil {
		return steplist.WholeRun
	}
	return r.steps.Trial.Extent
}

// beginFaults runs the first part of the fault phase, and reports whether the run goes on.
func (r *run) beginFaults(plan faults.Plan) bool {
	if r.followsList() {
		r.playSteps(plan)
		return len(r.world.Violations()) == 0 && r.extent() >= steplist.ListHealed
	}
	if r.steps != nil {
		conduct.Of(r.world).Open()
	}
	return true
}

// playSteps runs the part of the fault phase that follows the list.
func (r *run) playSteps(plan faults.Plan) {
	w := r.world
	mayBeDown := func(servers []sim.NodeID) bool {
		if w.Client(servers[0]) != 0 { // which is asked for alone
			return r.allowance().Allows(faults.ClientCrash{Client: w.Name(servers[0])})
		}
		crash := faults.Entry{At: w.Now() - r.origin, Fault: faults.Crash{Nodes: servers}}
		shape := r.shape()
		shape.Span = max(shape.Span-r.origin, crash.At+1)
		return append(slices.Clip(plan), crash).Check(shape) == nil
	}
	trial := r.steps.Trial
	switch {
	case trial != nil:
		conduct.Of(w).Play(conduct.Limits{Freedoms: trial.Freedoms, Until: trial.Until, MayBeDown: mayBeDown})
	case r.config.Script != nil:
		r.playScript(plan, conduct.Limits{Freedoms: r.freedoms(), Until: r.longestSpan(plan), MayBeDown: mayBeDown})
	default:
		conduct.Of(w).Play(conduct.Limits{Freedoms: r.freedoms(), Until: r.longestSpan(plan), MayBeDown: mayBeDown})
	}
	if r.extent() == steplist.ListHealed {
		r.setup.Span, r.setup.Bound = 0, max(r.setup.Bound/10, min(r.setup.Bound, time.Second))
	}
	r.setup.Span = max(r.setup.Span, w.Now()+steplist.ShortestDowntime) // the last step may be a crash
}

// longestSpan returns when a list must end. The shrinker has often cut the span, and a list may use that of the setup
// again, unless a clock would drift too far by then.
func (r *run) longestSpan(plan faults.Plan) time.Duration {
	shape := r.shape()
	shape.Span = r.ownSpan
	if plan.Check(shape) != nil {
		return r.setup.Span
	}
	return max(r.setup.Span, r.origin+r.ownSpan)
}

// freedoms returns the faults of the profile and the setup that a list can stand for.
func (r *run) freedoms() steplist.Freedoms {
	if r.setup.ownPlan != nil || r.setup.faulty > 0 {
		return steplist.Freedoms{}
	}
	shape, allows := r.shape(), r.allowance().Allows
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
	return run.freedoms(), run.longestSpan(r.Plan)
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
