package explore

import (
	"cmp"
	"context"
	"errors"
	"math/bits"
	"regexp"
	"runtime"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/reason"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/search/diagnosis"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/judge"
	"seedbed.example/internal/search/runspec"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/internal/search/store"
	"seedbed.example/internal/search/strategy"
	"seedbed.example/internal/search/triage"
	"seedbed.example/sim"
)

// A Report is the result of a hunt.
type Report struct {
	Scenario string
	Mistake  string // planted mistake, "" for none
	From     uint64
	Wanted   uint64 // number of runs requested; 0 means no limit
	Strategy string // as in [Hunt]

	judge.Tally                    // of the runs made now
	Earlier     uint64             // runs made before the hunt was resumed
	Failures    []store.Failure    // in the order of the runs, without those that are ignored
	Figures     []strategy.Figure  // state of the strategy's search at the end
	Sweep       *strategy.Coverage // nil for other strategies
	Unknown     []uint64           // seeds whose verdict is unknown
	Notes       []string           // what the hunt did otherwise than it was asked to, without a change of the verdict
	Workers     int                // programs of a fleet that make runs, while it hunts
	Interrupted bool               // canceled before it was done, without a failure
	Stuck       bool               // the last failure of a hunt here, or the first one of a fleet, is a run that did not end

	// Diagnosis has a mistake if the set-up does not work. The hunt has ended then, without counting the run that showed it.
	Diagnosis diagnosis.Diagnosis

	Idle time.Duration // for how long a fleet has had no worker for the hunt

	ignore   *regexp.Regexp
	plan     faults.Plan // that the hunt was given
	entries  []string    // the same as text
	earlier  judge.Basis // of the runs before the hunt was resumed
	covered  judge.Tally // by those runs
	general  bool        // as in [judge.Facts]
	costs    judge.Costs
	held     samples // see [Hunt.Repeat]
	realCode bool    // its runs have had machines or programs
	before   uint64  // those of Runs that others had made before this hunt joined them
	period
	repeated *executor.Outcome // of the first failure, if that has been repeated
	doubts
}

// doubts are the reasons for which the verdict of a hunt may be unknown.
type doubts struct {
	undecided reason.Reason // of the first run whose verdict is unknown
	doubt     reason.Reason // see Doubt
}

// A period says when a hunt has run.
type period struct {
	began, ended time.Time
	firstEnded   time.Time // of its own runs; zero in a fleet
}

// maxMessages is the number of failures whose whole messages are kept. Further ones keep what tells bugs apart.
const maxMessages = 100

func newReport(h Hunt) *Report {
	if h.Strategy == "replay" { // its runs have plans of their own
		h.Config.Plan = nil
	}
	return &Report{
		Scenario: h.Scenario.ID, Mistake: h.Config.Mistake, From: h.From, Wanted: h.Seeds, Strategy: h.Strategy,
		Tally:  judge.Tally{Injected: make(map[string]int), Missed: make(map[string]int)},
		ignore: h.Ignore, plan: h.Config.Plan, entries: prose.Texts(h.Config.Plan), period: period{began: time.Now()},
		general: h.Scenario.General(),
	}
}

// add adds the outcome of the next run.
func (r *Report) add(o *executor.Outcome) {
	if r.firstEnded.IsZero() {
		r.firstEnded = time.Now()
	}

	// Digests are combined by XOR. With the number of the run mixed in, two equal runs don't cancel each other.
	number := r.From + r.Runs
	high, low := bits.Mul64(uint64(o.Hash)^0x9e3779b97f4a7c15, number^0xe7037ed1a0b428db)
	o.Tally.Digest = sim.Hash(high ^ low)
	o.Tally.Keep(r.entries)
	if o.Verdict == checkers.Violated {
		o.Tally.Evidence.Discount() // if the failure is ignored, the hunt must hold by what other runs have examined
	}
	r.Tally.Add(&o.Tally)
	r.costs.Add(o.Config.Seed, o.Counts.Events)
	switch o.Verdict {
	case checkers.Violated:
		r.addFailure(o)
	case checkers.Unknown:
		r.undecided = cmp.Or(r.undecided, o.Reason)
		r.Unknown = append(r.Unknown, o.Config.Seed)
	}
}

func (r *Report) addFailure(o *executor.Outcome) {
	if !o.Stuck && judge.Known(r.ignore, o.Violations) {
		r.Ignored++
		return
	}
	if len(r.Failures) == 0 && o.FailedTwice() {
		r.repeated = o
	}
	if len(r.Failures) >= maxMessages {
		for i := range o.Violations {
			o.Violations[i].Message = shrinker.Brief(&o.Violations[i])
		}
	}
	r.Stuck = o.Stuck
	r.Failures = append(r.Failures, store.Failure{
		RunSpec: runspec.Of(r.Scenario, o.Config), AfterRuns: r.Runs, Violations: o.Violations, Hash: o.Hash, Stuck: o.Stuck,
	})
}

// FirstFailure returns the first of the failures, of which there must be one.
func (r *Report) FirstFailure() triage.Failure {
	return triage.Failure{Config: r.Failures[0].Config(), Repeated: r.repeated}
}

// ifFailed returns the report if it has a failure, and otherwise nil. Nothing else of it counts after an error.
func (r *Report) ifFailed() *Report {
	if len(r.Failures) == 0 {
		return nil
	}
	return r
}

// conclude adds what the search has to say at the end.
func (r *Report) conclude(search strategy.Search) {
	r.Figures = search.Figures()
	if r.Runs == 0 {
		return
	}
	conclusion := strategy.Conclude(search, len(r.Failures) > 0)
	r.Doubt(conclusion.Doubt)
	if conclusion.Note != "" {
		r.Notes = append(r.Notes, conclusion.Note)
	}
}

// finish closes the report. A hunt that reached its deadline is done, but one
// that was canceled is interrupted.
func (r *Report) finish(ctx context.Context) {
	r.ended = time.Now()
	r.Interrupted = len(r.Failures) == 0 && errors.Is(ctx.Err(), context.Canceled) && (r.Wanted == 0 || r.Runs < r.Wanted)
}

// Facts returns what the judge needs to know of all runs.
func (r *Report) Facts() *judge.Facts {
	facts := &judge.Facts{
		Runs: r.Earlier + r.Runs, Failures: len(r.Failures), Basis: r.earlier, Plan: r.plan,
		Interrupted: r.Interrupted, Doubt: r.doubt, General: r.general,
	}
	if len(r.Unknown) > 0 { // such a run must never pass, even if the worker of a fleet has left out its reason
		facts.Unknown = cmp.Or(r.undecided, reason.New(reason.Undecided, "no reason was given"))
	}
	facts.Unknown = cmp.Or(r.Diagnosis.Mistake, facts.Unknown)
	if r.Sweep == nil && r.Strategy != "exhaustive" && r.Strategy != "guided" { // whose runs are not named by seeds
		facts.Outliers = r.costs.Outliers()
	}
	facts.Basis.Add(&r.Basis)
	facts.Covered.Add(&r.covered)
	facts.Covered.Add(&r.Tally)
	if r.Strategy == "replay" { // a shrunk run is only meant to show its own failure
		facts.Basis.Evidence, facts.General = evidence.Evidence{}, true
	}
	return facts
}

// Verdict returns the verdict over all runs.
func (r *Report) Verdict() checkers.Verdict {
	verdict, _ := r.Facts().Verdict()
	return verdict
}

// Reason returns why it is unknown, or "".
func (r *Report) Reason() string {
	_, why := r.Facts().Verdict()
	return why.Text
}

// Hint returns what the programs lack even without faults, unless the reason says that already. It may be "".
func (r *Report) Hint() string {
	if r.Diagnosis.Mistake.Exists() {
		return ""
	}
	return r.Diagnosis.Hint
}

// Doubt makes the verdict unknown, unless there is a failure or why is the zero value.
func (r *Report) Doubt(why reason.Reason) { r.doubt = cmp.Or(r.doubt, why) }

// IgnoredRuns returns the number of failures that were ignored, also before the hunt was resumed.
func (r *Report) IgnoredRuns() uint64 { return r.earlier.Ignored + r.Ignored }

// Wall returns the real time that the hunt has taken so far.
func (r *Report) Wall() time.Duration {
	if r.ended.IsZero() {
		return time.Since(r.began)
	}
	return r.ended.Sub(r.began)
}

// RunsPerSecond returns the number of runs per second of real time. A slow first run is left out, since it has
// probably built the programs.
func (r *Report) RunsPerSecond() float64 {
	runs, wall := r.Runs-r.before, r.Wall()
	first := r.firstEnded.Sub(r.began)
	together := uint64(runtime.GOMAXPROCS(0)) // so many runs may have ended with the first
	if runs > 4*together && first > time.Second {
		runs, wall = runs-1, wall-first
	}
	if wall <= 0 {
		return 0
	}
	return float64(runs) / wall.Seconds()
}
