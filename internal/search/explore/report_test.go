package explore_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/explore"
	"seedbed.example/sim/choice"
)

func TestReportNamesFaultsThatWereNeverInjected(t *testing.T) {
	crash := map[string]string{"faults": "crash"}
	benign := run(t, explore.Hunt{Scenario: coin(nil), Seeds: 1, Config: runner.Config{Choices: choice.Mode{Benign: true}, Parameters: crash}})
	if diff := cmp.Diff([]string{"crash", "crashloop", "kill", "pause", "powerloss", "slow"}, benign.NeverInjected(1)); diff != "" {
		t.Errorf("benign run (-want +got):\n%s", diff)
	}
	many := run(t, explore.Hunt{Scenario: coin(nil), Seeds: 100, KeepGoing: true, Config: runner.Config{Parameters: crash}})
	if never := many.NeverInjected(1); len(never) > 0 {
		t.Errorf("never injected in 100 runs: %v", never)
	}
}
