package cli

import (
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/search/runspec"
	"seedbed.example/internal/search/store"
)

func TestFindingOfAFailure(t *testing.T) {
	finding := func(kind string, seed uint64, held time.Time) findingObject {
		return findingObject{Finding: store.Finding{Checker: "linearizability", Kind: kind, Seeds: []uint64{seed}, Held: store.Sighting{Time: held}}}
	}
	findings := []findingObject{
		finding("stale value", 1, time.Now()), finding("lost value", 2, time.Time{}), finding("stale value", 3, time.Time{}), finding("stale value", 4, time.Time{}),
	}
	for seed, want := range map[uint64]uint64{1: 3, 3: 3, 4: 4, 9: 3} { // the finding of seed 1 is fixed
		failure := &store.Failure{RunSpec: runspec.RunSpec{Seed: seed},
			Violations: []checkers.Violation{{Checker: "linearizability", Kind: "stale value"}}}
		if got := findingOf(failure, findings); got == nil || got.Seeds[0] != want {
			t.Errorf("seed %d: got finding %v, want that of seed %d", seed, got, want)
		}
	}
}
