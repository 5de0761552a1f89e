package playground

import (
	"context"
	"errors"
	"slices"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/internal/search/store"
)

// hunt runs seeds for a moment, so that the page can show how far it is.
func (a *answer) hunt(ctx context.Context, known []*runner.Scenario, e *Experiment) error {
	const moment = 200 * time.Millisecond
	s, err := runner.Find(known, e.Scenario)
	if err != nil {
		return err
	}
	if e.steered() {
		return errors.New("a hunt draws its operations and faults: want no script and no actions")
	}
	config := e.config()
	for began := time.Now(); time.Since(began) < moment; config.Seed++ {
		result, err := s.Run(ctx, config)
		if err != nil {
			return err
		}
		if result.Verdict == checkers.Violated {
			found := *e
			found.Seed = config.Seed
			a.Failed, a.Run = true, found.planned(result)
			break
		}
	}
	a.Next = config.Seed
	return nil
}

// shrink finds a smaller run that fails like the experiment. It gives each one on the way to progress, since the page can
// only stop a shrink by ending the whole program.
func (a *answer) shrink(ctx context.Context, known []*runner.Scenario, e *Experiment, progress func(*answer)) error {
	const runs, most = 3000, 5 * time.Second
	if e.steered() {
		return a.shrinkActions(ctx, known, e, progress)
	}
	s, err := runner.Find(known, e.Scenario)
	if err != nil {
		return err
	}
	ctx, stop := context.WithTimeout(ctx, most)
	defer stop()
	a.Failed, a.Run = true, e
	offer := func(r *runner.Result) {
		smaller := e.like(r)
		result, err := s.Run(context.WithoutCancel(ctx), smaller.config())
		if err == nil && result.Verdict == checkers.Violated { // otherwise it needs other parameters after all
			a.Run = smaller
			progress(a)
		}
	}
	shrink := shrinker.Shrink{Scenario: withFixedSizes(s), Workers: 1, Runs: runs, PlanOnly: true, Smaller: offer}
	shrunk, err := shrink.Run(ctx, e.config())
	if err != nil {
		return err
	}
	offer(shrunk.Result)
	return nil
}

// like returns the experiment with the choices and the plan of a run.
func (e *Experiment) like(r *runner.Result) *Experiment {
	repro, other := store.NewRepro(r), *e
	other.Seed, other.Choices, other.Overrides = repro.Seed, repro.Choices, repro.Overrides
	other.Plan, other.Drawn = repro.Plan, false
	return &other
}

// withFixedSizes returns a scenario whose parameters a shrink leaves alone. They are the user's settings, which the next
// search uses too.
func withFixedSizes(s *runner.Scenario) *runner.Scenario {
	fixed := *s
	fixed.Parameters = slices.Clone(s.Parameters)
	for i := range fixed.Parameters {
		fixed.Parameters[i].Size = false
	}
	return &fixed
}

// shrinkActions leaves out actions, one at a time, until the violation needs all that are left.
func (a *answer) shrinkActions(ctx context.Context, known []*runner.Scenario, e *Experiment, progress func(*answer)) error {
	first, err := try(ctx, known, e)
	if err != nil {
		return err
	}
	if first.Verdict != checkers.Violated {
		return errors.New("the run has no violation, so there is nothing to shrink")
	}
	for i := len(e.Actions) - 1; i >= 0; i-- {
		fewer := *e
		fewer.Actions = slices.Delete(slices.Clone(e.Actions), i, i+1)
		t, err := try(ctx, known, &fewer)
		if err == nil && t.Verdict == checkers.Violated && t.Violations[0].Checker == first.Violations[0].Checker {
			e, i = &fewer, len(fewer.Actions)
			progress(&answer{Failed: true, Run: e})
		}
	}
	a.Failed, a.Run = true, e
	return ctx.Err()
}
