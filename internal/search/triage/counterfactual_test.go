package triage_test

import (
	"context"
	"testing"

	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/triage"
	"seedbed.example/protocols/mistake"
	"seedbed.example/sim"
)

func TestPageDoesNotWaitForAComparisonThatNeverEnds(t *testing.T) {
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	s := &runner.Scenario{ID: "hangs", Mistakes: []mistake.Mistake{{ID: "bug"}}}
	s.Build = func(w *sim.World, _ runner.Values, bug string) runner.Setup {
		if bug == "" {
			interrupt()
			//seedbed:allow this run is meant to be stuck
			<-t.Context().Done()
		}
		w.Go("client", func(p *sim.Process) { p.Never("the bug acts", true) })
		return runner.Setup{}
	}
	r, err := s.Run(ctx, runner.Config{Mistake: "bug", Record: true})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := triage.Page(s, r).Repaired(ctx, 0); err == nil {
		t.Error("a run that has not ended has a result")
	}
}
