package explore

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"math/bits"
	"regexp"
	"slices"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/sim"
	"seedbed.example/sim/faults"
)

// A Report is the result of a hunt.
type Report struct {
	Scenario string
	Mistake  string // planted mistake, "" for none
	From     uint64
	Wanted   uint64 // number of runs requested; 0 means no limit
	Strategy string // as in [Hunt]

	Tally                 // of the runs made now
	Earlier     uint64    // runs made before the hunt was resumed
	Failures    []Failure // in the order of the runs, without those that are ignored
	Figures     []Figure  // state of the strategy's search at the end
	Sweep       *Coverage // nil for other strategies
	Unknown     []uint64  // seeds whose verdict is unknown
	Notes       []string  // what the hunt did otherwise than it was asked to, without a change of the verdict
	Workers     int       // programs of a fleet that make runs, while it hunts
	Interrupted bool      // canceled before it was done, without a failure
	Stuck       bool      // the last failure of a hunt here, or the first one of a fleet, is a run that did not end

	Idle time.Duration // for how long a fleet has had no worker for the hunt

	ignore       *regexp.Regexp
	plan         faults.Plan // that the hunt was given
	entries      []string    // the same as text
	earlier      Basis       // of the runs before the hunt was resumed
	before       uint64      // those of Runs that others had made before this hunt joined them
	began, ended time.Time
	undecided    string // the reason of the first run whose verdict is unknown
	doubt        string // see Doubt
}

// maxMessages is the number of failures whose messages are kept. Of further
// ones only the checker and the kind are kept.
const maxMessages = 100

func newReport(h Hunt) *Report {
	if h.Strategy == "replay" { // its runs have plans of their own
		h.Config.Plan = nil
	}
	return &Report{
		Scenario: h.Scenario.ID, Mistake: h.Config.Mistake, From: h.From, Wanted: h.Seeds, Strategy: h.Strategy,
		Tally:  Tally{Injected: make(map[string]int), Missed: make(map[string]int)},
		ignore: h.Ignore, plan: h.Config.Plan, entries: texts(h.Config.Plan), began: time.Now(),
	}
}

// add adds the outcome of one run.
func (r *Report) add(o outcome) {
	high, low := bits.Mul64(uint64(o.Hash)^0x9e3779b97f4a7c15, o.number^0xe7037ed1a0b428db)
	o.Digest = sim.Hash(high ^ low)
	o.Matches.keep(r.entries)
	r.Tally.add(&o.Tally)
	switch o.Verdict {
	case checkers.Violated:
		if !o.stuck && Known(r.ignore, o.violations) {
			r.Ignored++
			return
		}
		if len(r.Failures) >= maxMessages {
			for i := range o.violations {
				o.violations[i].Message = ""
			}
		}
		r.Stuck = o.stuck
		r.Failures = append(r.Failures, Failure{SpecOf(r.Scenario, o.config), r.Runs, o.violations, o.Hash, o.stuck})
	case checkers.Unknown:
		if r.undecided == "" {
			r.undecided = o.Reason
		}
		r.Unknown = append(r.Unknown, o.config.Seed)
	}
}

// Known reports whether all violations match pattern, as text of the form "CHECKER: MESSAGE". Pattern may be nil.
func Known(pattern *regexp.Regexp, violations []checkers.Violation) bool {
	return pattern != nil && !slices.ContainsFunc(violations, func(v checkers.Violation) bool {
		return !pattern.MatchString(v.Checker + ": " + v.Message)
	})
}

// finish closes the report. A hunt that reached its deadline is done, but one
// that was canceled is interrupted.
func (r *Report) finish(ctx context.Context) {
	r.ended = time.Now()
	r.Interrupted = len(r.Failures) == 0 && errors.Is(ctx.Err(), context.Canceled) && (r.Wanted == 0 || r.Runs < r.Wanted)
}

// Verdict returns the verdict over all runs: violated if any run was; otherwise
// unknown if there is a [Report.Reason] for that.
func (r *Report) Verdict() checkers.Verdict {
	switch {
	case len(r.Failures) > 0:
		return checkers.Violated
	case r.Reason() != "":
		return checkers.Unknown
	default:
		return checkers.Holds
	}
}

// Reason returns why the verdict of a hunt without failures is unknown, "" if it is not.
func (r *Report) Reason() string {
	all := r.earlier
	all.add(&r.Basis)
	switch {
	case len(r.Unknown) > 0:
		return cmp.Or(r.undecided, "an earlier session could not decide it")
	case r.Interrupted:
		return "interrupted before all runs were done"
	case r.Runs+r.Earlier == 0:
		return "no run was done"
	case all.Ignored == r.Runs+r.Earlier:
		return "each run had a failure that is ignored, so nothing was tested"
	case len(r.Failures) > 0:
		return ""
	default:
		return cmp.Or(r.doubt, all.doubt(r.plan))
	}
}

// Doubt makes the verdict unknown for a reason, unless there is a failure or reason is "".
func (r *Report) Doubt(reason string) { r.doubt = cmp.Or(r.doubt, reason) }

// IgnoredRuns returns the number of failures that were ignored, also before the hunt was resumed.
func (r *Report) IgnoredRuns() uint64 { return r.earlier.Ignored + r.Ignored }

// Wall returns the real time that the hunt has taken so far.
func (r *Report) Wall() time.Duration {
	if r.ended.IsZero() {
		return time.Since(r.began)
	}
	return r.ended.Sub(r.began)
}

// RunsPerSecond returns the number of runs per second of real time.
func (r *Report) RunsPerSecond() float64 {
	if wall := r.Wall().Seconds(); wall > 0 {
		return float64(r.Runs-r.before) / wall
	}
	return 0
}

// NeverHeld returns the situations that nodes asked about with Sometimes and
// that never occurred. The hunt has not tested them.
func (r *Report) NeverHeld() []string {
	var names []string
	for _, s := range r.Situations {
		if s.Held == 0 {
			names = append(names, s.Name)
		}
	}
	return names
}

// MostlyLate returns how many faults there were, if more than half of them began when all
// clients had finished, and so tested little.
func (r *Report) MostlyLate() (faults uint64, ok bool) {
	for _, kind := range slices.Sorted(maps.Keys(r.Injected)) {
		faults += uint64(r.Injected[kind])
	}
	return faults, 2*r.Late > faults
}

// NeverInjected returns the kinds of fault that were never injected, although at least
// this many runs could have drawn them. The hunt has not tested them.
func (r *Report) NeverInjected(runs int) []string {
	var kinds []string
	for _, kind := range slices.Sorted(maps.Keys(r.Injected)) {
		if r.Injected[kind] == 0 && r.Missed[kind] >= runs {
			kinds = append(kinds, kind)
		}
	}
	return kinds
}
