package bundled_test

import (
	"testing"

	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/teach/bundled"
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

// Reads from any replica are stale by design, and only a user may demand that they are not.
func TestSearchOfAnyParametersDemandsOnlyWhatIsPromised(t *testing.T) {
	hunt := explore.Hunt{Scenario: bundled.PrimaryBackup(), Strategy: "any", Seeds: 10}
	hunt.Config.Parameters = map[string]string{"reads": "any", "faults": "calm", "clients": "3", "operations": "60"}
	report, err := hunt.Run(t.Context())
	if err != nil || len(report.Failures) > 0 {
		t.Fatalf("got %v and the error %v, want no failure", report, err)
	}
	hunt.Config.Parameters["linearizable"] = "always"
	report, err = hunt.Run(t.Context())
	if err != nil || len(report.Failures) == 0 {
		t.Errorf("with linearizable=always: got %v and the error %v, want a failure", report, err)
	}
}
