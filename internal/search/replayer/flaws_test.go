package replayer_test

import (
	"testing"

	"seedbed.example/examples/flaws"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/replayer"
	"seedbed.example/internal/search/store"
	"seedbed.example/scenarios"
)

func storedFailure(t testing.TB, flaw string) *store.Repro {
	t.Helper()
	repro, err := store.OpenRepro("../../../examples/flaws/testdata/" + flaw + store.ReproSuffix)
	if err != nil {
		t.Fatal(err)
	}
	return repro
}

func BenchmarkFixedFailures(b *testing.B) {
	var repros []*store.Repro
	var fixed []*runner.Scenario
	for _, flaw := range flaws.All {
		repro := storedFailure(b, flaw.Name)
		repros, fixed = append(repros, repro), append(fixed, runner.Unwrap(scenarios.New(repro.Scenario, flaw.Fixed)))
	}

	b.Run("100 seeds", func(b *testing.B) {
		for b.Loop() {
			for _, s := range fixed {
				for seed := range uint64(100) {
					if _, err := s.Run(b.Context(), runner.Config{Seed: seed, Mixed: true}); err != nil {
						b.Fatal(err)
					}
				}
			}
		}
	})
	b.Run("saved failure", func(b *testing.B) {
		for b.Loop() {
			for i, repro := range repros {
				replay, err := replayer.Renew(b.Context(), repro, replayer.Options{Scenario: fixed[i]})
				if err != nil || !replay.Passes() {
					b.Fatalf("%s: %v, %+v", repro.Scenario, err, replay)
				}
			}
		}
	})
}
