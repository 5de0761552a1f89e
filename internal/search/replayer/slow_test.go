//go:build slow

package replayer_test

import (
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/examples/flaws"
	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
)

func TestStoredFailureOfEachFlawPassesOnlyWithItsFix(t *testing.T) {
	for _, flaw := range flaws.All {
		repro := storedFailure(t, flaw.Name)
		flawed := renew(t, repro, runner.Unwrap(scenarios.New(repro.Scenario, flaw.Flawed)))
		if flawed.Result.Verdict != checkers.Violated {
			t.Errorf("%s: with the flaw, the file %s", flaw.Name, flawed.Conclusion())
		}
		fixed := renew(t, repro, runner.Unwrap(scenarios.New(repro.Scenario, flaw.Fixed)))
		if !fixed.Passes() {
			t.Errorf("%s: with the fix, got %s %v %s", flaw.Name, fixed.Result.Verdict, fixed.Result.Violations, fixed.Result.Reason)
		}
	}
}
