package scenarios

import (
	"slices"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/evidence"
	"seedbed.example/internal/base/friend"
	"seedbed.example/internal/base/reason"
	"seedbed.example/sim"
	"seedbed.example/sim/faults"
)

// These views have the methods that only packages of this module call: see [friend.Of].
type (
	friendScenario struct{ *Scenario }
	friendSetup    struct{ *Setup }
	friendResult   struct{ *Result }

	scenarioDoor = friend.Door[friendScenario]
	setupDoor    = friend.Door[friendSetup]
	resultDoor   = friend.Door[friendResult]
)

func (friendScenario) For(s *Scenario) friendScenario { return friendScenario{s} }
func (friendSetup) For(s *Setup) friendSetup          { return friendSetup{s} }
func (friendResult) For(r *Result) friendResult       { return friendResult{r} }

// SetGeneral says that the scenario is meant to be run with any parameters and profile, as the bundled ones are. Then a
// hunt is not expected to come to all its situations and faults.
func (s friendScenario) SetGeneral() { s.general = true }

// General reports whether that is so.
func (s friendScenario) General() bool { return s.general }

// Evidence returns what the checks of the run have examined.
func (r friendResult) Evidence() evidence.Evidence { return r.evidence }

// OwnSizes says which sizes the setup had before parameters and defaults were applied.
func (r friendResult) OwnSizes() sizes { return r.ownSizes }

// Span returns when the fault phase ends.
func (r friendResult) Span() time.Duration { return r.span }

// Origin returns when the fault phase begins. The times of the plan count from then.
func (r friendResult) Origin() time.Duration {
	if r.injector == nil {
		return 0
	}
	return friend.Of(r.injector).Origin()
}

// Timed returns an entry of the plan as it happens in the run, and with its time there.
func (r friendResult) Timed(e faults.Entry) faults.Entry {
	if r.injector == nil {
		return e
	}
	return friend.Of(r.injector).Timed(e)
}

// Shape describes the world of the run.
func (r friendResult) Shape() faults.Shape {
	run, _ := runOf(r.World)
	return run.shape()
}

// Allowance says which faults the world of the run allows.
func (r friendResult) Allowance() faults.Allowance {
	switch driver := friend.Of(r.World).Surroundings().Driver.(type) {
	case *run:
		return driver.allowance()
	case *drivenRun:
		return faults.Profile{}.Allowance(driver.shape)
	default:
		return faults.Allowance{}
	}
}

// Struck returns, for each entry of the plan, when it met the event that it has waited for, or else 0.
func (r friendResult) Struck() []time.Duration { return friend.Of(r.injector).Struck() }

// PlainPlan returns a plan that gives the same run without [faults.React].
func (r friendResult) PlainPlan() faults.Plan {
	if r.injector == nil {
		return r.Plan
	}
	plan := append(faults.Plan{}, friend.Of(r.injector).PlainPlan()...) // never nil: that would draw a plan
	return slices.DeleteFunc(plan, func(e faults.Entry) bool { return r.Origin()+e.At >= r.span })
}

// SetFaults limits the faults to the first servers, and replaces the plan that the profile would draw.
func (s friendSetup) SetFaults(servers int, plan faults.Plan) { s.faulty, s.ownPlan = servers, plan }

// WhyUnknown returns [Result.Reason] with its kind.
func (r friendResult) WhyUnknown() reason.Reason { return reason.New(r.reasonKind, r.Reason) }

// SetUnknown replaces the verdict by unknown.
func (r friendResult) SetUnknown(why reason.Reason) {
	r.Verdict, r.Violations = checkers.Unknown, nil
	r.reasonKind, r.Reason = why.Kind, why.Text
}

// IsRepetition reports whether the run repeats one that has failed.
func (r friendResult) IsRepetition() bool { return r.repeats }

// runOf returns the run that drives a world. There is none if a test has made the world itself.
func runOf(w *sim.World) (r *run, ok bool) {
	r, ok = friend.Of(w).Surroundings().Driver.(*run)
	return r, ok
}
