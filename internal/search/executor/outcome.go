package executor

import (
	"slices"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/base/reason"
	"seedbed.example/internal/plugin/record"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/diagnosis"
	"seedbed.example/internal/search/judge"
	"seedbed.example/internal/search/runspec"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// An Outcome is what a [Pool] returns of a run. It is small, so that many can wait for a slow run before them, and a
// worker process sends it as JSON.
type Outcome struct {
	Config runner.Config `json:"-"` // as the pool has got it
	Err    error         `json:"-"` // why there is no verdict; then the other fields are empty

	Verdict    checkers.Verdict
	Reason     reason.Reason // why the verdict is unknown
	Violations []checkers.Violation
	Excess     int  // of the first violation, whose JSON lacks it
	Unfair     bool // the run has failed under faults that no correct system need survive: see [faults.Allowance.Expects]

	Values     runner.Values
	Plan       faults.Plan
	Nodes      int // servers that can have faults
	Operations int
	Counts     sim.Counts
	Work       uint64 // the events, and what else has taken time
	Hash       sim.Hash

	// These are for the judge and the strategy. Trials lack them.
	Tally     judge.Tally
	States    []uint64        // see [runner.Config.Cover]
	Places    [][]faults.Plan `json:"-"` // see [runner.Config.Sweep]
	Unreached bool            // the run of a sweep did not come to its place
	Stuck     bool            // the run did not end

	Unstarted bool // the service has not worked, with whatever faults the run had: see [diagnosis.Suspect]
	Lacking   bool // see [diagnosis.MayExplain]
	Hurried   bool // the run is not that of its seed, so it must not count: see [surroundings.Screening]

	// OwnSizes says which of these the Setup has set by itself.
	OwnSizes struct{ Clients, Operations, Span bool }

	// Terms are for a strategy that makes plans or answers by itself. Only a run that was given a plan has them.
	Terms *Terms `json:",omitempty"`

	Test   TestState // after the run, in the process that has made it
	blamed bool      // this run has caused that state

	Took time.Duration `json:"-"` // real time, in this process

	result *runner.Result // with its world, which is large; only of failures that the caller will need
}

// Terms say which faults the Setup of a run allows, and what it requests.
type Terms struct {
	Shape   faults.Shape
	Profile faults.ProfileID

	// Answers make a run use the requests that a single choice decides, such as the rest.
	Answers []choice.Override
}

// Allowance returns what the Setup allows.
func (t *Terms) Allowance() faults.Allowance {
	profile, _ := faults.FindProfile(t.Profile)
	return profile.Allowance(t.Shape)
}

// FailedTwice reports whether the run of a hunt has failed twice, so that [Outcome.Result] can be shrunk as it is.
func (o *Outcome) FailedTwice() bool { return o.result != nil }

// Result returns the run. Unless it has failed twice, the result may have only the fields that the outcome has, and
// no world. It is nil after an error.
func (o *Outcome) Result() *runner.Result {
	if o.result != nil || o.Err != nil {
		return o.result
	}
	return &runner.Result{
		Config: o.Config, Values: o.Values, Plan: o.Plan, Verdict: o.Verdict, Violations: o.Violations,
		Hash: o.Hash, Counts: o.Counts, Servers: o.Nodes, Operations: o.Operations,
	}
}

func outcomeOf(r *runner.Result, trial bool) *Outcome {
	run := r
	o := &Outcome{
		Verdict: r.Verdict, Reason: run.WhyUnknown(), Violations: r.Violations,
		Values: r.Values, Plan: r.Plan, Nodes: r.Servers, Operations: r.Operations, Counts: r.Counts, Hash: r.Hash,
		Work: r.World.Work(),
	}
	if len(r.Violations) > 0 {
		o.Excess = r.Violations[0].Excess
		o.Unfair = !run.Allowance().Expects(r.Plan)
	}
	if !trial { // a trial can be so short that the tally would be a large part of its cost
		o.Tally = judge.TallyOf(r)
		o.States = record.States(r.World)
		o.Places = r.Places
		o.OwnSizes = run.OwnSizes()
		o.Unreached = unreached(r)
		o.Unstarted = diagnosis.Suspect(r)
		o.Lacking = diagnosis.MayExplain(r)
		o.Hurried = r.Inventory().Hurried
		if r.Config.Plan != nil {
			o.Terms = new(Terms(run.Terms()))
		}
	}
	return o
}

// unknownOutcome is that of a run which counts, although it has no result.
func unknownOutcome(why reason.Reason) *Outcome {
	return &Outcome{Tally: judge.Tally{Runs: 1}, Verdict: checkers.Unknown, Reason: why}
}

// stuckOutcome is that of a run which did not end.
func stuckOutcome(err *StuckError) *Outcome {
	o := &Outcome{Tally: judge.Tally{Runs: 1}, Stuck: true}
	if err.Outside {
		o.Verdict = checkers.Unknown
		o.Reason = reason.New(reason.Endless, err.Error())
	} else {
		o.Verdict = checkers.Violated
		o.Violations = []checkers.Violation{{Checker: string(checkname.EventLimit), Message: err.Error()}}
	}
	return o
}

// unreached reports whether a run did not come to the place of the fault that a sweep has added.
func unreached(r *runner.Result) bool {
	f := runspec.Aimed(r.Config.Plan)
	return f.Node != 0 && slices.ContainsFunc(r.NotInjected(), func(e faults.Entry) bool {
		other, ok := e.Fault.(faults.Place)
		return ok && other == f
	})
}
