package bundled_test

import (
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/bundled"
	"seedbed.example/internal/runner"
)

func TestPrimaryBackupHolds(t *testing.T) {
	holds(t, bundled.PrimaryBackup(), 40,
		map[string]string{"mode": "semi-sync", "reads": "any"},
		map[string]string{"mode": "async", "reads": "any", "faults": "network"},
		map[string]string{"mode": "semi-sync", "faults": "crash", "snapshot": "5"},
		map[string]string{"mode": "async", "faults": "crash", "snapshot": "5"},
		map[string]string{"mode": "semi-sync", "faults": "clock"},
		map[string]string{"mode": "semi-sync", "nodes": "5", "keys": "1"},
	)
}

// Only async mode loses acknowledged updates. Reads are stale only if any replica answers
// them.
func TestOnlyAsyncModeLosesUpdates(t *testing.T) {
	for _, mode := range []string{"sync", "semi-sync", "async"} {
		for _, reads := range []string{"primary", "any"} {
			lost, stale := false, false
			for seed := range uint64(40) {
				result := runScenario(t, bundled.PrimaryBackup(), runner.Config{Seed: seed, Parameters: map[string]string{"mode": mode, "reads": reads}})
				stale = stale || len(checkers.MeasureStaleness(result.World.History()).Stale) > 0
				for _, s := range result.World.Situations() {
					lost = lost || s.Name == "an acknowledged update was lost" && s.Held > 0
				}
			}
			if lost != (mode == "async") {
				t.Errorf("mode %s, reads %s: acknowledged updates were lost: %v", mode, reads, lost)
			}
			if mode != "async" && stale != (reads == "any") {
				t.Errorf("mode %s, reads %s: reads were stale: %v", mode, reads, stale)
			}
		}
	}
}
