package explore

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"math/bits"
	"regexp"
	"slices"
	"strings"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

// A Report is the result of a hunt.
type Report struct {
	Scenario string
	Mistake  string // planted mistake, "" for none
	From     uint64
	Wanted   uint64 // number of runs requested; 0 means no limit
	Strategy string // as in [Hunt]

	Earlier  uint64 // runs made before the hunt was resumed
	Runs     uint64
	Failures []Failure // in the order of the runs
	Ignored  uint64    // failures that match [Hunt.Ignore], and are not in Failures
	Figures  []Figure  // state of the strategy's search at the end
	Unknown  []uint64  // seeds whose verdict is unknown
	// Digest combines the trace hashes of all runs. It is the same for two hunts
	// of the same seeds only if every run was the same. It does not depend on the
	// order of runs, and digests of separate ranges of seeds combine by XOR.
	Digest      sim.Hash
	Counts      sim.Counts
	Operations  uint64
	Answered    uint64 // operations whose outcome is known
	Late        uint64 // faults that began when all clients had finished
	Simulated   time.Duration
	Situations  []sim.Situation // what nodes reported with Sometimes, over all runs, sorted by name
	Injected    map[string]int  // number of faults injected, by kind; 0 for kinds that could have been drawn
	Missed      map[string]int  // number of runs that could have drawn a kind of fault, and had none
	Workers     int             // programs of a fleet that make runs, while it hunts
	Interrupted bool            // canceled before it was done, without a failure
	Stuck       bool            // the last failure of a hunt here, or the first one of a fleet, is a run that did not end

	ignore       *regexp.Regexp
	before       uint64 // those of Runs that others had made before this hunt joined them
	began, ended time.Time
	situations   map[string]*sim.Situation
	undecided    string // the reason of the first run whose verdict is unknown
}

// maxMessages is the number of failures whose messages are kept. Of further
// ones only the checker and the kind are kept.
const maxMessages = 100

// A Failure is a run that violates a property.
type Failure struct {
	Seed       uint64
	Config     scenarios.Config // repeats the run
	AfterRuns  uint64           // number of runs up to and including this one
	Violations []checkers.Violation
	Hash       sim.Hash
	Stuck      bool // the run did not end
}

func newReport(h Hunt) *Report {
	return &Report{
		Scenario: h.Scenario.ID, Mistake: h.Config.Mistake, From: h.From, Wanted: h.Seeds, Strategy: h.Strategy, ignore: h.Ignore,
		Injected: make(map[string]int), Missed: make(map[string]int), began: time.Now(), situations: make(map[string]*sim.Situation),
	}
}

// add adds the outcome of one run.
func (r *Report) add(o outcome) {
	r.Runs++
	r.Stuck = o.stuck
	high, low := bits.Mul64(uint64(o.hash)^0x9e3779b97f4a7c15, o.number^0xe7037ed1a0b428db)
	r.Digest ^= sim.Hash(high ^ low)
	r.Counts.Events += o.counts.Events
	r.Counts.Messages += o.counts.Messages
	r.Counts.Dropped += o.counts.Dropped
	r.Operations += uint64(o.operations)
	r.Answered += uint64(o.answered)
	r.Late += uint64(o.late)
	r.Simulated += o.simulated
	r.addCoverage(o.situations, o.injected)
	for _, kind := range slices.Sorted(maps.Keys(o.injected)) {
		if o.injected[kind] == 0 {
			r.Missed[kind]++
		}
	}
	switch o.verdict {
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
		r.Failures = append(r.Failures, Failure{Seed: o.config.Seed, Config: o.repeatable(), AfterRuns: r.Runs, Violations: o.violations, Hash: o.hash, Stuck: o.stuck})
	case checkers.Unknown:
		if r.undecided == "" {
			r.undecided = o.reason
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
	for _, name := range slices.SortedFunc(maps.Keys(r.situations), strings.Compare) {
		r.Situations = append(r.Situations, *r.situations[name])
	}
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
	switch {
	case len(r.Unknown) > 0:
		return cmp.Or(r.undecided, "an earlier session could not decide it")
	case r.Interrupted:
		return "interrupted before all runs were done"
	case r.Runs+r.Earlier == 0:
		return "no run was done"
	case r.Ignored > 0 && r.Ignored == r.Runs:
		return "each run had a failure that is ignored, so nothing was tested"
	case r.Operations > 0 && r.Answered == 0:
		return "no operation of a client was ever answered, so nothing was tested"
	default:
		return ""
	}
}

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
