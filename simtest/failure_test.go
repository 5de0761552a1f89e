package simtest

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"seedbed.example/checkers"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/runspec"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/internal/search/store"
	"seedbed.example/internal/search/triage"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// longFailure is a failing run with far too much to report.
func longFailure() *triage.Case {
	w := sim.NewWorld(sim.Options{})
	r := &runner.Result{World: (*engine.World)(w), Violations: []checkers.Violation{
		{Checker: "panic", Message: "node 1 panicked" + strings.Repeat("\n  a frame", 200)},
		{Checker: "panic", Message: "node 2 panicked"},
	}}
	for i := range 100 {
		r.Plan = append(r.Plan, faults.Entry{At: time.Duration(i) * time.Second, Fault: faults.Pause{Node: 1}})
		id := w.History().Invoke(3, time.Duration(i)*time.Second, history.Input{F: history.Write, Value: "x"})
		if i%2 == 0 {
			w.History().Return(id, time.Duration(i+1)*time.Second, history.OK, history.Output{})
		}
	}
	r.Operations = 100
	shrunk := &shrinker.Shrunk{Result: r, Runs: 321, Minimal: true, Before: shrinker.Size{Faults: 100, Operations: 100}, After: shrinker.Size{Faults: 7, Operations: 12}}
	return &triage.Case{Result: r, Shrunk: shrunk, Path: "file"}
}

func TestReportHasLessThanFiftyLines(t *testing.T) {
	c := longFailure()
	text := report(c, described(c.Result), "seed 7 failed", "command", "page")
	if n := strings.Count(text, "\n") + 1; n >= 50 || n < 20 {
		t.Errorf("%d lines:\n%s", n, text)
	}
	for _, want := range []string{
		"seed 7 failed\n    panic: node 1 panicked\n", "(188 more lines)", "(the first of 2 violations)", "from 6s on: pause node 1", "(93 more lines)",
		"Shrunk from 100 faults and 100 operations to 7 and 12, in 321 runs.",
		"Run again: command", "Page:      page", "Saved:     " + userPath("file"),
	} {
		if !strings.Contains(text, want) {
			t.Errorf("missing: %s\n%s", want, text)
		}
	}
}

func TestShrinkingClaimsNoGrowth(t *testing.T) {
	for after, want := range map[shrinker.Size]string{
		{Faults: 2, Operations: 102}:   "Shrunk from 100 faults to 2, in",
		{Faults: 102, Operations: 5}:   "The run has 102 faults and 5 operations, after",
		{Faults: 100, Operations: 102}: "The run has 100 faults and 102 operations. Shrinking removed none",
	} {
		c := longFailure()
		c.Shrunk.After = after
		if got := size(c, ""); !strings.Contains(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestSavedFileIsNamedAfterItsViolation(t *testing.T) {
	r := &store.Repro{RunSpec: runspec.RunSpec{Seed: 42}, TraceHash: 0xfedcba9876543210}
	for _, c := range []struct{ checker, kind, want string }{
		{"linearizability", "", "linearizability-42-fedcba98.repro.json"},
		{"event limit", "", "event-limit-42-fedcba98.repro.json"},
		{"always", "a/../b: Überlauf", "always-a----b--überlauf-42-fedcba98.repro.json"},
		{"always", strings.Repeat("ü", 100), "always-" + strings.Repeat("ü", 33) + "-42-fedcba98.repro.json"},
	} {
		r.Violation = &checkers.Violation{Checker: c.checker, Kind: c.kind}
		if diff := cmp.Diff(c.want, reproName(r)); diff != "" {
			t.Error(diff)
		}
	}
}

func TestSizeAgreesWithTheNeededFaults(t *testing.T) {
	c := longFailure()
	c.Shrunk.After.Faults = 1
	for before, want := range map[int]string{1: "The run has 2 faults and 12 operations", 9: "from 9 faults and 100 operations to 2 and 12"} {
		c.Shrunk.Before.Faults = before
		got := size(c, "needs these 2 faults\n      F1  a pause\n      F2  another")
		if !strings.Contains(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestOnlyAVerboseReportHasAllOfALongViolation(t *testing.T) {
	long := strings.Repeat("line\n", 2*maxViolationLines) + "last"
	got := fitted(long)
	if (got == long) != testing.Verbose() || strings.Contains(got, "Run again") == testing.Verbose() {
		t.Errorf("got\n%s", got)
	}
}
