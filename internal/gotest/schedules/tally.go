package schedules

import (
	"context"
	"slices"
)

// mostOthers is how many further ways to fail are kept for a test. Those beyond it count for the last one.
const mostOthers = 9

// tally runs the remaining seeds of a test that has failed, if the search keeps going, and counts its failures.
func (t *testSearch) tally(ctx context.Context) error {
	if !t.KeepGoing || t.Failure == nil {
		return nil
	}
	t.noteShrinking(t.Test, "")
	if t.passing != nil && t.survey.steps == 0 {
		if err := t.takeSurvey(ctx); err != nil {
			return err
		}
	}
	for t.Runs < t.seeds {
		// A process ends with its first failure, and then the batches after it are wasted.
		requests := t.batches(seeds, t.seeds, min(t.Runs/t.Failures()/4, mostInProcess))
		for i := range requests {
			requests[i].silent, requests[i].ignoreLeaks = requests[i].count > 1, true
		}
		results, over := t.runAll(ctx, requests, true)
		for _, r := range results {
			if r.schedule.Seed != t.From+t.Runs {
				break
			}
			t.Took += r.took
			t.count(r)
			if r.passed() {
				t.learn(r)
			} else if err := t.countFailed(ctx, r); err != nil {
				return err
			}
		}
		if over != nil {
			return over
		}
	}
	return nil
}

// countFailed counts the next seed, with which a process has failed. It is a failure if it fails in a new process.
func (t *testSearch) countFailed(ctx context.Context, r *result) (err error) {
	if r.count > 1 || r.void() || r.testFailed() && t.failureLike(r) == nil {
		r, err = t.again(ctx, t.From+t.Runs, seeds)
		if err != nil {
			return err
		}
		t.apart = t.apart || r.passed()
	}
	t.Runs++
	t.runs.Add(1)
	if r.passed() {
		return nil
	}
	known := t.failureLike(r)
	switch {
	case r.testFailed() && known != nil:
		known.Count++
	case !r.testFailed() || len(r.noted("beyond")) > 0:
		t.Undecided++
	case t.together(): // it may be that of another test, for which the search of the others goes on
	default:
		other, err := t.draft(ctx, r)
		if err != nil {
			return err
		}
		t.Others = append(t.Others, other)
	}
	return nil
}

// failureLike returns the failure for which a run counts, or nil if it has failed in a new way.
func (t *Test) failureLike(r *result) *Failure {
	way := r.way()
	i := slices.IndexFunc(t.Others, func(f *Failure) bool { return f.way == way })
	switch {
	case t.Failure.way == way:
		return t.Failure
	case i >= 0:
		return t.Others[i]
	case len(t.Others) == mostOthers:
		return t.Others[mostOthers-1]
	}
	return nil
}

// Failures returns how many of the runs of a test that has a failure have failed.
func (t *Test) Failures() uint64 {
	count := t.Failure.Count
	for _, f := range t.Others {
		count += f.Count
	}
	return count
}
