// Package judge turns what runs have shown into a verdict: holds, violated or unknown. It makes no run and reads no
// clock, so the same facts get the same verdict in every front end.
package judge

import (
	"cmp"
	"regexp"
	"strings"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/reason"
	"seedbed.example/internal/base/redact"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
)

// Facts are all that the verdict of a hunt depends on. They include the runs that were made before it was resumed.
type Facts struct {
	Runs     uint64
	Failures int // without those that are ignored
	Basis    Basis
	Plan     faults.Plan // that the hunt was given; nil if each run has drawn its own

	// Covered has the situations and faults of the runs. It lacks those of a session that has crashed.
	Covered Tally
	// General says that the scenario is meant for any parameters and faults, so that no hunt covers all of it.
	General bool

	Outliers []Outlier // which have no bearing on the verdict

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
	why := cmp.Or(f.Unknown, f.incomplete(), f.Doubt, f.untested(), f.uncovered())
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
	lacking := b.Evidence.Lacking()
	switch {
	case len(b.Evidence.Flaws) > 0:
		return reason.New(reason.Untested, strings.Join(b.Evidence.Flaws, "\n"))
	case b.Operations > 0 && b.Answered == 0:
		return reason.New(reason.Untested, "no operation of a client was ever answered, so nothing was tested"+b.errorHint())
	case b.Operations > 0 && b.Answered == b.Failed:
		return reason.New(reason.Untested, "no operation of a client ever succeeded, so nothing was tested"+b.errorHint())
	}
	unmatched := b.untested(f.Plan)
	if unmatched != "" {
		return reason.New(reason.Untested, unmatched)
	}
	if len(lacking) > 0 && lacking[0].What == evidence.InvariantRuns { // which does not depend on the errors of clients
		return reason.New(reason.Untested, b.whyLacking(lacking[0]))
	}
	if len(lacking) > 0 {
		return reason.New(reason.Untested, b.whyLacking(lacking[0])+b.errorHint()+b.omissionHint())
	}
	return reason.Reason{}
}

// whyLacking says that a check has no evidence, and what is the likely cause.
func (b *Basis) whyLacking(item evidence.Item) string {
	text := "the check " + item.Check + " has examined nothing: "
	switch {
	case item.What == evidence.InvariantRuns:
		return "the invariant " + item.Check + " has examined nothing. See whether the servers of its group have the type that " +
			"it names, whether they send its type of message, as a pointer or not, and, if it has a function say, whether it calls that. " +
			"Pairs needs two messages, and Chosen a quorum of votes. If only other worlds can reach it, pass its name to World.Optional"
	case item.IsBudget():
		return "no run has the figure " + item.Check + ", so its budget was not tested. See whether scenarios.Budget lists it or " +
			"the test measures it, whether clients record operations with Invoke, and for a recovery whether there are faults"
	case item.What == evidence.Commits:
		return text + "no client has committed a change. See whether they reach the database"
	case item.What == evidence.Refused:
		return text + "no request was refused whose thing could be looked for. " +
			"See whether Service.Refusals has the right statuses, and whether Service.Invalid gets one such as 400 or 422"
	case item.What == evidence.Repeated, item.What == evidence.Batches, item.What == evidence.ReadAtOnce:
		return text + "no " + item.What + ". See whether those requests succeed, or raise Workload.Operations"
	case item.What == evidence.Kept, item.Ending() != "":
		return text + "no acknowledged thing was looked for in the end. See whether creations succeed, " +
			"and whether Survives or SavesWithin excuse all of them"
	case item.What != evidence.Reads && item.What != evidence.Measured:
		return text + "all its calls of Examined add up to 0"
	case b.Operations == 0:
		return text + "the history is empty. Give the Workload a Store, or let clients record their operations with Invoke"
	case item.What == evidence.Measured:
		return text + "no operation was called between its From and To. See whether the clients have finished by then"
	default:
		return text + "no read returned what a write had written. " +
			"See whether writes succeed, and whether reads follow them on the same keys"
	}
}

// errorHint returns a line with the most common error of the clients, or "".
func (b *Basis) errorHint() string {
	common := b.Evidence.CommonError()
	if common == "" {
		return ""
	}
	return "\n  The most common error of the clients was in " + common
}

// omissionHint returns a line for each thing that the runs have left out, since the evidence may be there.
func (b *Basis) omissionHint() string {
	var lines strings.Builder
	for _, omission := range b.Evidence.Omissions {
		lines.WriteString("\n  Not tested: " + omission)
	}
	return lines.String()
}

// FactsOf returns the facts of a single run that holds.
func FactsOf(r *runner.Result) *Facts {
	return &Facts{Runs: 1, Basis: basisOf(r), Plan: r.Config.Plan, General: r.General()}
}

// Alone gives a run that holds the verdict of a hunt with only this run. It is for a run that a user has asked for.
func Alone(r *runner.Result) {
	if r.Verdict != checkers.Holds {
		return
	}
	verdict, why := FactsOf(r).Verdict()
	if verdict == checkers.Unknown {
		r.SetUnknown(why)
	}
}

// Played is [Alone] for the run of a script. That may be too short to give each check its evidence.
func Played(r *runner.Result) {
	if r.Verdict != checkers.Holds {
		return
	}
	why := FactsOf(r).Unchecked()
	if why.Exists() {
		r.SetUnknown(why)
	}
}

// Known reports whether all violations match pattern, as text of the form "CHECKER: MESSAGE". Pattern may be nil.
func Known(pattern *regexp.Regexp, violations []checkers.Violation) bool {
	if pattern == nil {
		return false
	}
	for _, v := range violations {
		text := v.Checker + ": " + v.Message
		matches := pattern.MatchString(text) || pattern.MatchString(redact.Text(text)) // it may be copied from a report
		if !matches {
			return false
		}
	}
	return true
}
