// Package judge turns what runs have shown into a verdict: holds, violated or unknown. It makes no run and reads no
// clock, so the same facts get the same verdict in every front end.
package judge

import (
	"cmp"
	"regexp"
	"slices"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/friend"
	"seedbed.example/internal/base/reason"
	"seedbed.example/scenarios"
	"seedbed.example/sim/faults"
)

// Facts are all that the verdict of a hunt depends on. They include the runs that were made before it was resumed.
type Facts struct {
	Runs     uint64
	Failures int // without those that are ignored
	Basis    Basis
	Plan     faults.Plan // that the hunt was given; nil if each run has drawn its own

	Unknown     reason.Reason // of the first run whose own verdict is unknown
	Interrupted bool
	Doubt       reason.Reason // what the strategy, the saved hunt or the fleet could not do
}

// Verdict returns the verdict. There is a reason if a run is unknown, even if another one has failed.
func (f *Facts) Verdict() (checkers.Verdict, reason.Reason) {
	// One failure is proof, however little the other runs have tested.
	if f.Failures > 0 {
		return checkers.Violated, f.Unknown
	}
	// An earlier reason is usually the cause of the later ones, so only the first is given.
	why := cmp.Or(f.Unknown, f.incomplete(), f.Doubt, f.untested())
	if why.Exists() {
		return checkers.Unknown, why
	}
	return checkers.Holds, reason.Reason{}
}

// incomplete returns a reason if runs are missing, or none of them counts.
func (f *Facts) incomplete() reason.Reason {
	switch {
	case f.Interrupted:
		return reason.New(reason.Incomplete, "interrupted before all runs were done")
	case f.Runs == 0:
		return reason.New(reason.Incomplete, "no run was done")
	case f.Basis.Ignored == f.Runs:
		return reason.New(reason.Untested, "each run had a failure that is ignored, so nothing was tested")
	}
	return reason.Reason{}
}

// untested returns a reason if the runs have not tested the system, or not with the plan that they were given.
func (f *Facts) untested() reason.Reason {
	b := &f.Basis
	switch {
	case b.Operations > 0 && b.Answered == 0:
		return reason.New(reason.Untested, "no operation of a client was ever answered, so nothing was tested")
	case b.Operations > 0 && b.Answered == b.Failed:
		return reason.New(reason.Untested, "no operation of a client ever succeeded, so nothing was tested")
	}
	unmatched := b.untested(f.Plan)
	if unmatched != "" {
		return reason.New(reason.Untested, unmatched)
	}
	return reason.Reason{}
}

// Alone gives a run that holds the verdict of a hunt with only this run. It is for a run that a user has asked for.
func Alone(r *scenarios.Result) {
	if r.Verdict != checkers.Holds {
		return
	}
	facts := Facts{Runs: 1, Basis: basisOf(r), Plan: r.Config.Plan}
	verdict, why := facts.Verdict()
	if verdict == checkers.Unknown {
		friend.Of(r).SetUnknown(why)
	}
}

// Known reports whether all violations match pattern, as text of the form "CHECKER: MESSAGE". Pattern may be nil.
func Known(pattern *regexp.Regexp, violations []checkers.Violation) bool {
	return pattern != nil && !slices.ContainsFunc(violations, func(v checkers.Violation) bool {
		return !pattern.MatchString(v.Checker + ": " + v.Message)
	})
}
