package bundled_test

import (
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/teach/bundled"
	"seedbed.example/models"
)

func TestQuorumHolds(t *testing.T) {
	holds(t, bundled.Quorum(), 25,
		map[string]string{"faults": "network", "nodes": "4"},
		map[string]string{"faults": "crash", "compact": "1"},
		map[string]string{"nodes": "5", "keys": "1"},
		map[string]string{"r": "1", "w": "3"},
		map[string]string{"r": "3", "w": "1"},
		map[string]string{"nodes": "5", "r": "2", "w": "4"},
		map[string]string{"r": "1", "w": "1"},
		map[string]string{"r": "1", "w": "2", "faults": "chaos"},
	)
}

// If read and write quorums need not overlap, the scenario accepts stale reads. If they
// do, the same runs are linearizable.
func TestOnlyOverlappingQuorumsAreLinearizable(t *testing.T) {
	model, _ := models.Find("register")
	stale := map[string]int{}
	for _, r := range []string{"1", "2"} {
		for seed := range uint64(30) {
			result := runScenario(t, bundled.Quorum(), runner.Config{Seed: seed, Parameters: map[string]string{"r": r, "w": "2"}})
			if result.Verdict != checkers.Holds {
				t.Fatalf("r = %s, seed %d: %v", r, seed, result.Violations)
			}
			if checkers.Linearizable(t.Context(), result.World.History(), model, 0).Verdict == checkers.Violated {
				stale[r]++
			}
		}
	}
	if stale["1"] < 3 || stale["2"] > 0 {
		t.Errorf("runs that are not linearizable, by r: %v", stale)
	}
}
