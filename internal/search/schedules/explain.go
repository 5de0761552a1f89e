package schedules

import (
	"context"
	"fmt"
	"slices"
)

// explain sets the failure of the test from a recorded run, with the shortest schedule. It leaves the test out if the
// same order does not always fail: then the test also depends on something else.
func (t *testSearch) explain(ctx context.Context, failed *result) error {
	t.announce(t.Test, failed)
	recorded := failed.choices()
	s := t.shrinker(ctx, failed)
	last := s.repeats(s.shrink(recorded))
	if last == nil && s.err == nil { // one of the steps was misled by a run that failed by chance
		s = t.shrinker(ctx, failed)
		last = s.repeats(recorded)
	}
	if s.err != nil {
		return s.err
	}
	if last != nil && t.passing != nil { // and what has passed must still pass
		again, err := t.attempt(ctx, t.request(t.passing.schedule.Seed, t.passing.draw))
		if err != nil {
			return err
		}
		if !again.passed() {
			last = nil
		}
	}
	if last == nil {
		t.leaveOut(fmt.Sprintf("it failed with seed %d, but not again in the same order", failed.Seed), failed)
		return nil
	}

	f := &Failure{Kind: last.kind(), Output: t.evidence(last.output), Schedule: saved(last), Before: len(recorded),
		Took: s.took, test: last.blamed()}
	f.Beside = slices.DeleteFunc(slices.Clone(last.schedule.parallel), func(name string) bool { return name == f.test })
	f.Unfinished = !s.minimal && len(f.Schedule.Choices)+len(f.Beside) > 0
	d, err := t.Binary.describer(ctx, last)
	if err != nil {
		return err
	}
	d.describe(f.Schedule, last.events)
	if s.start != nil {
		f.Clock, f.Schedule.zone = d.startText(*s.start, last.events), localZone()
	}
	if len(f.Schedule.Choices) == 0 && t.passing != nil {
		r := s.with(nil)
		r.schedule.Seed = t.passing.schedule.Seed
		other, err := t.attempt(ctx, r)
		if err != nil {
			return err
		}
		f.Random = other.passed() && failed.schedule.leak == ""
	}
	t.Failure = f
	return nil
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
