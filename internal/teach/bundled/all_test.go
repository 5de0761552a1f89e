package bundled_test

import (
	"fmt"
	"reflect"
	"testing"

	"github.com/google/go-cmp/cmp"

	"seedbed.example/checkers"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/dev/slow"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/teach/bundled"
)

// The tests in this file and in long_test.go are about every bundled scenario. What is special to one is in
// a file of its own.

func runScenario(t testing.TB, s *runner.Scenario, config runner.Config) *runner.Result {
	t.Helper()
	result, err := s.Run(t.Context(), config)
	if err != nil {
		t.Fatal(err)
	}
	return result
}

// holds fails the test if a scenario is violated, or unknown, with one of these
// parameters and one of the first seeds. Without the tag "slow" it takes a fifth of the
// seeds, and other ones for each set of parameters.
func holds(t *testing.T, s *runner.Scenario, seeds uint64, parameters ...map[string]string) {
	t.Helper()
	if testing.Short() {
		seeds = 1 + seeds/10
	}
	fifth := 1 + (seeds-1)/5
	for i, p := range parameters {
		t.Run(fmt.Sprint(s.ID, p), func(t *testing.T) {
			t.Parallel()
			offset := slow.Or(uint64(i)*fifth, 0)
			for _, seed := range slow.Seeds(fifth, max(seeds, 3)) { // no third is empty
				seed += offset
				if result := runScenario(t, s, runner.Config{Seed: seed, Parameters: p}); result.Verdict != checkers.Holds {
					t.Fatalf("seed %d: %v, %v\n%v", seed, result.Verdict, result.Violations, result.Plan)
				}
			}
		})
	}
}

// Clients with little to do must still finish in time.
func TestFewOperationsOverALongTimeHold(t *testing.T) {
	for _, s := range bundled.All() {
		holds(t, s, 10, map[string]string{"operations": "5", "span": "1m", "faults": "calm"})
	}
}

// The long test of the recordings checks this for further seeds.
func TestRecordingDoesNotChangeRun(t *testing.T) {
	for _, s := range bundled.All() {
		for seed := range slow.Or[uint64](1, 10) {
			checkedRecording(t, s, runner.Config{Seed: seed})
		}
	}
}

// checkedRecording returns the world of a recorded run, and checks that the run is the same without the recording.
func checkedRecording(t *testing.T, s *runner.Scenario, config runner.Config) *engine.World {
	t.Helper()
	plain := runScenario(t, s, config)
	config.Record = true
	recorded := runScenario(t, s, config)
	if plain.Hash != recorded.Hash || !reflect.DeepEqual(plain.World.History().Operations(), recorded.World.History().Operations()) {
		t.Errorf("%s, seed %d: hash %v, recorded %v", s.ID, config.Seed, plain.Hash, recorded.Hash)
	}
	// Only the messages of a run that is not recorded take the short paths, which must count the same.
	if plain.Counts != recorded.Counts {
		t.Errorf("%s, seed %d: counts %+v, recorded %+v", s.ID, config.Seed, plain.Counts, recorded.Counts)
	}
	diff := cmp.Diff(plain.Evidence(), recorded.Evidence())
	if diff != "" {
		t.Errorf("%s, seed %d: the evidence differs (-plain +recorded):\n%s", s.ID, config.Seed, diff)
	}
	return recorded.World
}

// A run depends on its profile only through the plan that the profile draws.
func TestGivenPlanGivesSameRunAsDrawnPlan(t *testing.T) {
	for _, s := range bundled.All() {
		for seed := range slow.Or[uint64](3, 10) {
			drawn := runScenario(t, s, runner.Config{Seed: seed})
			plan := append(faults.Plan{}, drawn.Plan...)
			if given := runScenario(t, s, runner.Config{Seed: seed, Plan: plan}); given.Hash != drawn.Hash {
				t.Errorf("%s, seed %d: hash %v with the drawn plan, %v with the same plan given", s.ID, seed, drawn.Hash, given.Hash)
			}
		}
	}
}

// BenchmarkScenarios measures whole runs with swarm faults, checks included.
func BenchmarkScenarios(b *testing.B) {
	for _, s := range bundled.All() {
		b.Run(s.ID, func(b *testing.B) {
			b.ReportAllocs()
			seed := uint64(0)
			for b.Loop() {
				if result := runScenario(b, s, runner.Config{Seed: seed}); result.Verdict != checkers.Holds {
					b.Fatal(seed, result.Violations)
				}
				seed++
			}
			b.ReportMetric(float64(seed)/b.Elapsed().Seconds(), "runs/s")
		})
	}
}
