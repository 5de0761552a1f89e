package explore

import (
	"seedbed.example/checkers"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/faults"
)

// A job is one run of a hunt.
type job struct {
	number uint64 // counts from Hunt.From, in the order in which runs were chosen
	config scenarios.Config
}

// An outcome is the part of a run's result that the hunt keeps. It leaves out
// the world, which is large.
type outcome struct {
	job
	summary
	violations []checkers.Violation
	stuck      bool            // the run did not end
	places     [][]faults.Plan // see [scenarios.Config.Sweep]
}

// A summary is the part of an outcome that a worker process sends.
type summary struct {
	Tally
	Verdict checkers.Verdict
	Reason  string // why the verdict is unknown
	Plan    faults.Plan
	Nodes   int // servers that can have faults; 0 if the scenario names none
	Hash    sim.Hash
	States  []uint64 // abstract states, if the search asked for them

	Unreached bool // the run of a sweep did not come to its place

	Failure *sentFailure `json:",omitempty"` // only from a worker process
}

// A sentFailure is what a shrink needs to know of a run that has failed in another process.
type sentFailure struct {
	Values     scenarios.Values
	Violations []checkers.Violation
	Excess     int // of the first, whose JSON lacks it
}

// result returns what a worker process has sent as a result without a world.
func (o *outcome) result() *scenarios.Result {
	r := &scenarios.Result{Config: o.config, Verdict: o.Verdict, Plan: o.Plan, Counts: o.Counts, Servers: o.Nodes,
		Operations: int(o.Operations)}
	if f := o.Failure; f != nil {
		r.Values, r.Violations = f.Values, f.Violations
		r.Violations[0].Excess = f.Excess
	}
	return r
}

// stuckOutcome is the outcome of a run that did not end.
func stuckOutcome(j job, err *StuckError) outcome {
	o := outcome{job: j, summary: summary{Tally: Tally{Runs: 1}, Verdict: checkers.Violated}, stuck: true}
	if err.Outside {
		o.Verdict, o.Reason = checkers.Unknown, err.Error()
	} else {
		o.violations = []checkers.Violation{{Checker: "event limit", Message: err.Error()}}
	}
	return o
}

func summaryOf(r *scenarios.Result) summary {
	return summary{tallyOf(r), r.Verdict, r.Reason, r.Plan, r.Servers, r.Hash, r.World.States(), unreached(r), nil}
}

// sentSummaryOf is the summary that a worker process sends.
func sentSummaryOf(r *scenarios.Result) summary {
	s := summaryOf(r)
	if r.Verdict == checkers.Violated {
		s.Failure = &sentFailure{r.Values, r.Violations, r.Violations[0].Excess}
	}
	return s
}
