package builtin_test

import (
	"testing"

	"seedbed.example/internal/dev/slow"
	"seedbed.example/scenarios"
	"seedbed.example/scenarios/builtin"
)

func TestWatchingForASweepChangesNoRun(t *testing.T) {
	for _, s := range builtin.All() {
		for seed := range slow.Or[uint64](2, 40) {
			plain := runScenario(t, s, scenarios.Config{Seed: seed, Mixed: true})
			watched := runScenario(t, s, scenarios.Config{Seed: seed, Mixed: true, Sweep: 1})
			if watched.Hash != plain.Hash || watched.Verdict != plain.Verdict {
				t.Errorf("%s, seed %d: %v and %s, but %v and %s when it is watched",
					s.ID, seed, plain.Hash, plain.Verdict, watched.Hash, watched.Verdict)
			}
		}
	}
}
