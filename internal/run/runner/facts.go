package runner

import (
	"slices"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/reason"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/surroundings"
)

// SetGeneral says that the scenario is meant to be run with any parameters and profile, as the bundled ones are. Then a
// hunt is not expected to come to all its situations and faults.
func (s *Scenario) SetGeneral() { s.general = true }

// General reports whether that is so.
func (s *Scenario) General() bool { return s.general }

// Evidence returns what the checks of the run have examined.
func (r *Result) Evidence() evidence.Evidence { return r.evidence }

// OwnSizes says which sizes the setup had before parameters and defaults were applied.
func (r *Result) OwnSizes() sizes { return r.ownSizes }

// Span returns when the fault phase ends.
func (r *Result) Span() time.Duration { return r.span }

// Origin returns when the fault phase begins. The times of the plan count from then.
func (r *Result) Origin() time.Duration {
	if r.injector == nil {
		return 0
	}
	return r.injector.Origin()
}

// Timed returns an entry of the plan as it happens in the run, and with its time there.
func (r *Result) Timed(e faults.Entry) faults.Entry {
	if r.injector == nil {
		return e
	}
	return r.injector.Timed(e)
}

// Shape describes the world of the run.
func (r *Result) Shape() faults.Shape {
	run, _ := runOf(r.World)
	return run.planning.shape()
}

// Allowance says which faults the world of the run allows.
func (r *Result) Allowance() faults.Allowance {
	switch driver := surroundings.Of(r.World).Driver.(type) {
	case *run:
		return driver.planning.allowance()
	case *drivenRun:
		return faults.Profile{}.Allowance(driver.shape)
	default:
		return faults.Allowance{}
	}
}

// Struck returns, for each entry of the plan, when it met the event that it has waited for, or else 0.
func (r *Result) Struck() []time.Duration { return r.injector.Struck() }

// PlainPlan returns a plan that gives the same run without [faults.React].
func (r *Result) PlainPlan() faults.Plan {
	if r.injector == nil {
		return r.Plan
	}
	plan := append(faults.Plan{}, r.injector.PlainPlan()...) // never nil: that would draw a plan
	return slices.DeleteFunc(plan, func(e faults.Entry) bool { return r.Origin()+e.At >= r.span })
}

// SetFaults limits the faults to the first servers, and replaces the plan that the profile would draw.
func (s *Setup) SetFaults(servers int, plan faults.Plan) { s.faulty, s.ownPlan = servers, plan }

// WhyUnknown returns [Result.Reason] with its kind.
func (r *Result) WhyUnknown() reason.Reason { return reason.New(r.reasonKind, r.Reason) }

// SetUnknown replaces the verdict by unknown.
func (r *Result) SetUnknown(why reason.Reason) {
	r.Verdict, r.Violations = checkers.Unknown, nil
	r.reasonKind, r.Reason = why.Kind, why.Text
}

// IsRepetition reports whether the run repeats one that has failed.
func (r *Result) IsRepetition() bool { return r.repeats }

// runOf returns the run that drives a world. There is none if a test has made the world itself.
func runOf(w *engine.World) (r *run, ok bool) {
	r, ok = surroundings.Of(w).Driver.(*run)
	return r, ok
}
