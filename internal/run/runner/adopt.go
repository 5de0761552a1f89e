package runner

import (
	"seedbed.example/checkers"
	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/ability"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/guests"
)

// Adopt fills in the result of a world that a test has run by itself, without a scenario. The world must still be open.
// Complaint is the message with which the test itself has failed, or "".
func (r *Result) Adopt(w *engine.World, complaint string) {
	checks := checkResultsOf(w)
	r.World, r.driven = w, true
	r.Servers, r.Model = len(w.Servers()), checks.model
	r.countWorld(w)
	r.countFaults(new(faults.Injector), nil) // its faults are in no plan
	r.ofService = ability.Any(w, ability.Connect) && showsService(w)
	endFigures(w)
	exceeded := overruns(w, false)
	r.evidence = guests.Evidence(w)

	switch {
	case len(w.Violations()) > 0:
		r.Violations = violationsOf(w)
	case complaint == "" && len(exceeded) > 0:
		r.Violations = exceeded
	case complaint == "":
		r.Verdict = checkers.Holds
		checks.countJudgement(w, &r.evidence)
		checks.noteDropped(&r.evidence)
		return
	case len(checks.violations()) > 0: // these have operations, which explain more than the complaint about them
		r.Violations = checks.violations()
		addCounterexamples(r.Violations)
	default:
		w.Violate(checkname.Property, "", "%s", complaint)
		r.Violations = violationsOf(w)
	}
	r.Verdict = checkers.Violated
	doubt := unsupported(w, r.Violations)
	if doubt.Exists() {
		r.SetUnknown(doubt)
	}
}

// Driven reports whether a test has run the world by itself.
func (r *Result) Driven() bool { return r.driven }
