package schedules

import (
	"context"
	"fmt"
	"slices"
	"time"
)

// explain sets the failure of the test from a recorded run, with the shortest schedule.
func (t *testSearch) explain(ctx context.Context, failed *result) error {
	draft, err := t.draft(ctx, failed)
	if err != nil {
		return err
	}
	t.announce(draft)
	return t.refine(ctx, failed, draft, shrinkBudget)
}

// failureOf returns the failure of a recorded run, without any explanation.
func (t *testSearch) failureOf(r *result) *Failure {
	f := &Failure{
		Test: r.blamed(), Kind: r.kind(), Headline: r.headline(), Schedule: saved(r), Leak: r.schedule.leak,
		Output: t.evidence(r.output), Log: r.output, Files: r.files, Changed: r.changed(), Artifacts: r.artifacts(),
		Runs: t.Runs, Searched: t.Took, Count: 1, way: r.way(), request: r.request,
	}
	f.Before = len(f.Schedule.Choices)
	f.Beside = slices.DeleteFunc(slices.Clone(r.schedule.parallel), func(name string) bool { return name == f.Test })
	if r.schedule.ordered && len(r.schedule.parallel) > 1 {
		f.Order = r.schedule.parallel
	}
	return f
}

// draft returns the failure of a recorded run with all its choices, fit to be saved.
func (t *testSearch) draft(ctx context.Context, failed *result) (*Failure, error) {
	f := t.failureOf(failed)
	f.Unfinished = true
	if !failed.schedule.start.Equal(t.base.start) {
		f.Schedule.zone = localZone()
	}
	if len(f.Schedule.Choices) == 0 {
		return f, nil
	}
	d, err := t.Binary.describer(ctx, failed)
	if err != nil {
		return nil, err
	}
	d.describe(f.Schedule, failed.events)
	return f, nil
}

// refine shrinks the draft of a failure, and sets the result. After an interruption the draft has to do. The test is left
// out if the same order does not always fail: then it also depends on something else.
func (t *testSearch) refine(ctx context.Context, failed *result, draft *Failure, budget time.Duration) error {
	t.noteShrinking(t.Test, draft.Test)
	f, err := t.shrunk(ctx, failed, budget)
	switch {
	case f != nil:
		f.Runs, f.Searched, f.Before = draft.Runs, draft.Searched, draft.Before
		t.Failure = f
		t.offer(f)
	case err == nil:
		t.leaveOut(fmt.Sprintf("it failed with seed %d, but not again in the same order", failed.Seed), failed)
	case ctx.Err() != nil && t.Failure == nil:
		t.Failure = draft
	}
	return err
}

// shrunk returns the failure of a recorded run with as few choices as a budget can find, or nil if it does not repeat.
func (t *testSearch) shrunk(ctx context.Context, failed *result, budget time.Duration) (*Failure, error) {
	recorded := failed.choices()
	s := t.shrinker(ctx, failed, budget)
	last := s.repeats(s.shrink(recorded))
	if last == nil && s.err == nil { // one of the steps was misled by a run that failed by chance
		s = t.shrinker(ctx, failed, budget)
		last = s.repeats(recorded)
	}
	if s.err != nil {
		return nil, s.err
	}
	// What has passed must still pass. For a long test that is worth a run only if files could have changed it.
	if last != nil && t.passing != nil && (t.changes || t.passing.cost() < repeatBudget) {
		again, err := t.attempt(ctx, t.request(t.passing.schedule.Seed, t.passing.draw))
		if err != nil {
			return nil, err
		}
		if !again.passed() {
			last = nil
		}
	}
	if last == nil {
		return nil, nil
	}

	f := t.failureOf(last)
	f.Unfinished = !s.minimal && len(f.Schedule.Choices)+len(f.Beside) > 0
	d, err := t.Binary.describer(ctx, last)
	if err != nil {
		return nil, err
	}
	d.describe(f.Schedule, last.events)
	if s.start != nil {
		f.Clock, f.Schedule.zone = d.startText(*s.start, last.events), localZone()
	}
	if !f.Unfinished {
		f.Iterations = s.neededIterations(d, last)
	}
	if !f.Unfinished && len(f.Schedule.Choices) == 0 && t.passing != nil {
		f.Select = s.neededSelect()
	}
	if s.needsCPU(last) {
		f.CPU = last.schedule.cpu
	}
	if s.err != nil {
		return nil, s.err
	}
	f.Took = s.took
	if len(f.Schedule.Choices) == 0 && t.passing != nil {
		r := s.with(nil)
		r.schedule.Seed = t.passing.schedule.Seed
		other, err := t.attempt(ctx, r)
		if err != nil {
			return nil, err
		}
		f.Random = other.passed() && failed.schedule.leak == ""
	}
	return f, t.addParts(ctx, f)
}

// saved returns the schedule of a recorded run. It has a limit of work only if it needs one, since a test may grow.
func saved(r *result) *Schedule {
	s := r.schedule
	s.race = r.raced()
	s.Choices = r.choices()
	if r.Stuck != atLimit {
		s.limit = 0
	}
	return &s
}
