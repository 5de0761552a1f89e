package cli

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/printer"
	"seedbed.example/internal/search/triage"
	"seedbed.example/internal/teach/maelstrom"
	"seedbed.example/sim"
)

// runObject is a run as JSON.
type runObject struct {
	Scenario         string               `json:"scenario"`
	Seed             uint64               `json:"seed"`
	SeedText         string               `json:"seedText"` // `seed` as a string
	Mistake          string               `json:"mistake,omitempty"`
	Parameters       runner.Values        `json:"parameters"`
	Verdict          checkers.Verdict     `json:"verdict"`
	Reason           string               `json:"reason,omitempty"` // why the verdict is unknown
	Violations       []checkers.Violation `json:"violations"`
	TraceHash        sim.Hash             `json:"traceHash"`
	Events           uint64               `json:"events"`
	Messages         uint64               `json:"messages"`
	Operations       int                  `json:"operations"`
	SimulatedSeconds float64              `json:"simulatedSeconds"`
	WallSeconds      float64              `json:"wallSeconds"`
	Plan             faults.Plan          `json:"plan"`
	Explanation      *explain.Explanation `json:"explanation,omitempty"` // with --explain
	Replay           *replayObject        `json:"replay,omitempty"`      // of the replay command
	Shrunk           *shrunkObject        `json:"shrunk,omitempty"`      // of the shrink command
	Repro            string               `json:"repro,omitempty"`       // of the shrink command: path of the smaller run
	Error            string               `json:"error,omitempty"`       // files that could not be written
}

type replayObject struct {
	Expected        *checkers.Violation    `json:"expected"`
	SameViolation   bool                   `json:"sameViolation"`
	SameTrace       bool                   `json:"sameTrace"`
	NotInjected     faults.Plan            `json:"notInjected"`          // entries of the plan that had no effect
	UnusedOverrides []choiceOverrideObject `json:"unusedOverrides"`      // choices in the file that the run did not make
	Renewal         string                 `json:"renewal,omitempty"`    // how a run was found that fails again
	OtherFiles      []string               `json:"otherFiles,omitempty"` // the executables, scripts and libraries that differ from those of the file
	NearbyRuns      int                    `json:"nearbyRuns,omitempty"` // of the search near the saved run
	Conclusion      string                 `json:"conclusion,omitempty"` // why the file passes, and what that may not show
}

func (a *app) newRunObject(r *runner.Result, wall time.Duration, o outputs) runObject {
	object := runObject{
		Scenario: r.Scenario, Seed: r.Config.Seed, SeedText: exact(r.Config.Seed), Mistake: r.Config.Mistake, Parameters: r.Values,
		Verdict: r.Verdict, Reason: r.Reason, Violations: emptyNotNull(r.Violations), TraceHash: r.Hash,
		Events: r.Counts.Events, Messages: r.Counts.Messages, Operations: r.Operations,
		SimulatedSeconds: r.Simulated.Seconds(), WallSeconds: wall.Seconds(), Plan: emptyNotNull(r.Plan),
	}
	if o.explains() {
		told := r.Listed()
		object.Explanation = explain.Mentioning(o.grep, told, a.neighborsOf(told)...)
	}
	return object
}

// emptyNotNull returns s, or an empty slice if it is nil, which JSON would show
// as null.
func emptyNotNull[S ~[]E, E any](s S) S {
	if s == nil {
		return S{}
	}
	return s
}

// recorded returns a violated run with its trace: it runs again if it was not
// recorded. Other runs are returned as they are.
func (a *app) recorded(r *runner.Result) *runner.Result {
	if r.Verdict != checkers.Violated {
		return r
	}
	scenario, err := runner.Find(a.scenarios, r.Scenario)
	if err != nil {
		return r
	}
	again, err := triage.Record(a.ctx, scenario, r)
	if err != nil || again.Hash != r.Listed().Hash { // the scenario is not deterministic
		return r
	}
	return again
}

// neighborsOf returns the neighbors of a recorded failure. Its explanation and its page share them.
func (a *app) neighborsOf(r *runner.Result) []explain.Neighbor {
	if a.explained.run == r {
		return a.explained.neighbors
	}
	scenario, err := runner.Find(a.scenarios, r.Scenario)
	if err != nil {
		return nil
	}
	a.explained.run, a.explained.neighbors = r, triage.Neighbors(a.ctx, scenario, r)
	return a.explained.neighbors
}

// printRun prints a run: first what failed and why, last the numbers.
func (a *app) printRun(r *runner.Result, o outputs) {
	a.printer().RunTitle(r)
	if o.explains() {
		r = a.recorded(r)
		a.printExplanation(r, o.grep)
		return
	}
	a.printWithoutStory(r)
}

// printWithoutStory prints the violations and the faults of the run that --explain tells.
func (a *app) printWithoutStory(r *runner.Result) {
	r = a.recorded(r).Listed()
	if r.Config.Steps == nil {
		a.printer().Violations(r.Violations)
		a.printer().Lead(r)
		a.printFaults(r)
		return
	}
	explanation := explain.Run(r, a.neighborsOf(r)...)
	if explanation.Needs.Heading == "" {
		explanation.Needs.Heading = "Any faults of this run are among its steps, which --explain prints."
	}
	a.printer().Findings(r, explanation)
}

// printExplanation prints how a run happened, and the mistake planted in it. Unless grep is "", only the steps that
// mention that text are printed.
func (a *app) printExplanation(r *runner.Result, grep string) {
	if maelstrom.Ran(r) && grep == "" {
		a.printStory(r)
		return
	}
	scenario, _ := runner.Find(a.scenarios, r.Scenario) // without it, only the mistake is left out
	a.printer().Explanation(scenario, r, explain.Mentioning(grep, r, a.neighborsOf(r)...))
}

// printFaults prints the faults of a run that began before its violation.
func (a *app) printFaults(r *runner.Result) {
	violatedAt := explain.ViolatedAt(r)
	plan := explain.WithoutPacing(r.Plan)
	begun := slices.DeleteFunc(slices.Clone(plan), func(e faults.Entry) bool {
		return r.Timed(e).At > violatedAt
	})
	others := explain.UnplannedFaults(r)
	if len(begun) > 0 {
		fmt.Fprintf(a.out, "\n%s\n  %s\n", a.paint.Bold.Sprint("Faults in this run:"), printer.Indent(explain.Named(r, begun)))
		if later := len(plan) - len(begun); later > 0 {
			fmt.Fprintf(a.out, "  (%s after the violation not shown)\n", prose.LargeCount(later, "fault"))
		}
	}
	if len(others) > 0 {
		fmt.Fprintf(a.out, "\n%s\n  %s\n", a.paint.Bold.Sprint("Faults injected by the scenario's own code:"), strings.Join(others, "\n  "))
	}
	if len(begun)+len(others) == 0 && r.Verdict == checkers.Violated && r.World.Trace() != nil {
		fmt.Fprintln(a.out, "\n"+explain.NoFault(r))
	}
}
