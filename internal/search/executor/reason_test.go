package executor_test

import (
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/sim"
)

// The judge learns of an unknown run by its reason.
func TestUnknownOutcomeHasTheReasonOfItsRun(t *testing.T) {
	undecided := runner.New("undecided", func(*sim.World) runner.Setup {
		check := func() (checkers.Verdict, []checkers.Violation) { return checkers.Unknown, nil }
		return runner.Setup{Faults: "calm", Check: check}
	})
	result, err := executor.Run(t.Context(), undecided, runner.Config{})
	if err != nil {
		t.Fatal(err)
	}
	pool := executor.Executor{Scenario: undecided}.Start(t.Context())
	defer pool.Close()
	got := pool.RunOne(runner.Config{})
	if got.Verdict != checkers.Unknown || !got.Reason.Exists() || got.Reason.Text != result.Reason {
		t.Errorf("got %v with the reason %+v, want unknown with %q", got.Verdict, got.Reason, result.Reason)
	}
}
