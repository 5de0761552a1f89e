package runner

import (
	"seedbed.example/checkers"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/guests"
)

// Adopt fills in the result of a world that a test has run by itself, without a scenario. The world must still be open.
// Complaint is the message with which the test itself has failed, or "".
func (r *Result) Adopt(w *engine.World, complaint string) {
	own := &run{world: w, servers: w.Servers(), checkResults: *checkResultsOf(w)}
	own.injector = new(faults.Injector) // its faults are in no plan
	own.places = func() [][]faults.Plan { return nil }
	own.summarize(r)
	r.World, r.driven = w, true
	own.endFigures()
	overruns := own.overruns()
	r.evidence = guests.Evidence(w)

	switch {
	case len(w.Violations()) > 0:
		r.Violations = violationsOf(w)
	case complaint == "" && len(overruns) > 0:
		r.Violations = overruns
	case complaint == "":
		r.Verdict = checkers.Holds
		own.countJudgement(&r.evidence)
		own.noteDropped(&r.evidence)
		return
	case len(own.violations()) > 0: // these have operations, which explain more than the complaint about them
		r.Violations = own.violations()
		addCounterexamples(r.Violations)
	default:
		w.Violate("property", "", "%s", complaint)
		r.Violations = violationsOf(w)
	}
	r.Verdict = checkers.Violated
	doubt := own.unsupported(r.Violations)
	if doubt.Exists() {
		r.SetUnknown(doubt)
	}
}

// Driven reports whether a test has run the world by itself.
func (r *Result) Driven() bool { return r.driven }
