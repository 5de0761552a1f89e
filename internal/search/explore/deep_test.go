//go:build long || slow

package explore_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/examples/flaws"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/internal/search/triage"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

func flawedWorld(name string) func(*sim.World) scenarios.Setup {
	return flaws.All[slices.IndexFunc(flaws.All, func(f flaws.Flaw) bool { return f.Name == name })].Flawed
}

// firstDeepFailure returns nil if so many runs of the default search have none.
func firstDeepFailure(t *testing.T, s *runner.Scenario, runs uint64) *runner.Result {
	for seed := range runs {
		r, err := s.Run(t.Context(), runner.Config{Seed: seed, Mixed: true})
		if err != nil {
			t.Fatal(err)
		}
		if r.Verdict == checkers.Violated {
			return r
		}
	}
	return nil
}

// Timed faults find these once in many thousands of runs, or never.
func TestDeepFlawsAreFoundAndShrinkToPlainFaults(t *testing.T) {
	for name, runs := range map[string]uint64{"raft-membership": 800, "vr-state-transfer": 3000, "redlock-late-write": 600} {
		s := runner.Unwrap(scenarios.New(name, flawedWorld(name)))
		found := firstDeepFailure(t, s, runs)
		if found == nil {
			t.Fatalf("%s holds in %d runs", name, runs)
		}
		for _, budget := range []int{2, 300} {
			shrunk, err := shrinker.Shrink{Scenario: s, Runs: budget}.From(t.Context(), found)
			if err != nil {
				t.Fatal(err)
			}
			reacts := func(e faults.Entry) bool { return faults.KindOf(e.Fault) == "react" }
			if shrunk.Result.Verdict != checkers.Violated || slices.ContainsFunc(shrunk.Result.Plan, reacts) {
				t.Errorf("%s, after %d runs: %s with\n%v", name, budget, shrunk.Result.Verdict, shrunk.Result.Plan)
			}
		}
	}
}

func TestFailureThatNeedsALongDelayNamesTheSettingThatRulesItOut(t *testing.T) {
	world := flawedWorld("redlock-late-write")
	s := runner.Unwrap(scenarios.New("unbounded", world))
	shrunk, err := shrinker.Shrink{Scenario: s}.From(t.Context(), firstDeepFailure(t, s, 600))
	if err != nil {
		t.Fatal(err)
	}
	config := shrunk.Result.Config
	config.Record = true
	r, err := s.Run(t.Context(), config)
	if err != nil {
		t.Fatal(err)
	}
	report := explain.Run(r, triage.Neighbors(t.Context(), s, r)...).String()
	if !strings.Contains(report, "Setup.MaxDelay") {
		t.Errorf("the report does not name the setting:\n%s", report)
	}

	bounded := runner.Unwrap(scenarios.New("bounded", func(w *sim.World) scenarios.Setup {
		setup := world(w)
		setup.MaxDelay = time.Second
		return setup
	}))
	if r := firstDeepFailure(t, bounded, 600); r != nil {
		t.Errorf("seed %d fails with a bound far below the lease", r.Config.Seed)
	}
}

func TestSweepAppendsToATornRecord(t *testing.T) {
	s := runner.Unwrap(scenarios.New("snaplog", flawedWorld("snaplog-torn-tail")))
	run := func(config runner.Config) *runner.Result {
		result, err := s.Run(t.Context(), config)
		if err != nil {
			t.Fatal(err)
		}
		return result
	}
	calm := run(runner.Config{Plan: faults.Plan{}, Sweep: 2, Mixed: true})
	for _, plan := range slices.Concat(calm.Places...) {
		tears := slices.ContainsFunc(plan, func(e faults.Entry) bool { return faults.KindOf(e.Fault) == "powerloss" })
		if tears && len(plan) >= 3 && run(runner.Config{Plan: plan}).Verdict == checkers.Violated {
			return
		}
	}
	t.Errorf("all plans of %d places hold", len(calm.Places))
}
