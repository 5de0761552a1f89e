package background

import (
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/dev/plainpostgres"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/internal/search/triage"
	"seedbed.example/scenarios"
)

// BenchmarkSearches measures the CPU time of two searches of each service, with all processes that they start: one that
// passes, and one that fails, up to its report.
func BenchmarkSearches(b *testing.B) {
	for _, s := range services {
		b.Run(s.name, func(b *testing.B) {
			correct := runner.Unwrap(scenarios.New(s.name, s.built(false)))
			_, err := executor.Run(b.Context(), correct, runner.Config{}) // builds the program
			if err != nil {
				b.Fatal(err)
			}
			var passing, failing time.Duration
			for b.Loop() {
				release := executor.KeepProcesses()
				for seed := range uint64(seeds) {
					passing += cpuTimeOf(func() { pass(b, correct, seed) })
				}
				release()
				failing += cpuTimeOf(func() { fail(b, s) })
			}
			b.ReportMetric(passing.Seconds()/float64(b.N), "passing-cpu-s")
			b.ReportMetric(float64(failing)/float64(passing), "failing/passing")
		})
	}
}

func cpuTimeOf(f func()) time.Duration {
	before := plainpostgres.CPUTime()
	f()
	return plainpostgres.CPUTime() - before
}

func pass(b *testing.B, s *runner.Scenario, seed uint64) {
	config := runner.Config{Seed: seed, Mixed: true}
	r, err := executor.Run(b.Context(), s, config)
	if err != nil {
		b.Fatal(err)
	}
	if r.Verdict != checkers.Holds {
		b.Errorf("seed %d of the correct service is %s: %v %s", seed, r.Verdict, r.Violations, r.Reason)
	}
}

// fail does what simtest.Run does with a failure.
func fail(b *testing.B, s service) {
	defer executor.KeepProcesses()()
	report := hunt(b, s)
	if len(report.Failures) == 0 {
		b.Log("the bug is not found")
		return
	}
	scenario := runner.Unwrap(scenarios.New(s.name, s.built(true)))
	how := triage.Triage{Shrink: shrinker.Shrink{Scenario: scenario, Workers: 1, Search: seeds}}
	failure, err := how.Run(b.Context(), triage.Failure{Config: report.Failures[0].Config(), AfterRuns: report.Runs})
	if err != nil {
		b.Fatal(err)
	}
	recorded, err := triage.Record(b.Context(), scenario, failure.Result)
	if err != nil {
		b.Fatal(err)
	}
	explain.Run(recorded, triage.Neighbors(b.Context(), scenario, recorded)...)
}

// hunt searches the broken service on one core, and ends it at the first failure.
func hunt(t testing.TB, s service) *explore.Report {
	t.Helper()
	defer executor.KeepProcesses()()
	report, err := explore.Hunt{
		Scenario: runner.Unwrap(scenarios.New(s.name, s.built(true))), Config: runner.Config{Mixed: true}, Seeds: seeds, Workers: 1,
	}.Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return report
}
