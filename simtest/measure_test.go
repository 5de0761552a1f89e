package simtest

import (
	"context"
	"testing"

	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/explore"
	"seedbed.example/scenarios"
)

func TestEndOfTimeHidesNoUnknownHunt(t *testing.T) {
	// cutShort returns the report of a hunt whose time is up after a few runs.
	cutShort := func(world World) *explore.Report {
		ctx, stop := context.WithCancel(t.Context())
		defer stop()
		h := explore.Hunt{Scenario: runner.Unwrap(scenarios.New(t.Name(), world)), Workers: 1, Progress: func(r *explore.Report) {
			if r.Runs == 20 {
				stop()
			}
		}}
		report, err := h.Run(ctx)
		if err != nil || !report.Interrupted {
			t.Fatalf("the hunt was not interrupted; error: %v", err)
		}
		return report
	}
	if why := doubtAbout(cutShort(echoWorld), true); why.Exists() {
		t.Errorf("a hunt that holds is unknown: %v", why)
	}
	untested := cutShort(neverAnsweredWorld)
	if !doubtAbout(untested, true).Exists() {
		t.Error("a first hunt that has tested nothing passes")
	}
	if why := doubtAbout(untested, false); why.Exists() {
		t.Errorf("a later hunt that had just begun is unknown: %v", why)
	}
}
