package schedules

import (
	"context"
	"fmt"
	"slices"
	"time"
)

// slice is how long a process should run. Starting one takes much longer than a short test.
const slice = 300 * time.Millisecond

// mostInProcess is how many runs a process makes at most.
const mostInProcess = 5000

// searchSeeds runs the test with its seeds, until it has a failure that repeats, or has had a number of runs.
func (t *testSearch) searchSeeds(ctx context.Context, end uint64) error {
	from := seeds
	most := uint64(mostInProcess)
	half := time.Now().Add(time.Until(t.until()) / 2)
	for t.Runs < end && t.LeftOut == "" {
		if t.nested && t.Runs > 0 && !t.Until.IsZero() && time.Now().After(half) {
			return nil // the other half is for its bubbles
		}
		results, err := t.runAll(ctx, t.batches(from, end, most), t.Runs > 0)
		var failed *result
		for _, r := range results {
			t.Took, t.nested = t.Took+r.took, t.nested || r.Nested != 0
			if t.count(r); !r.passed() {
				failed = r
				break
			}
			if t.learn(r); r.Skipped != 0 {
				t.skipped(r)
				break
			}
			if r.Passed < uint64(r.count) {
				most = r.Passed // what the runs leave behind slows the process down
				break
			}
		}
		if err != nil && err != errOver {
			return err
		}
		before, next := t.Failure, t.Runs
		if err := t.judgeLeftovers(ctx); err != nil {
			return err
		}
		if failed != nil && t.Failure == before && t.Runs == next {
			if err := t.confirm(ctx, failed); err != nil {
				return err
			}
		}
		if err != nil {
			return err
		}
		if t.Failure == before {
			continue
		}
		// That a goroutine must not be slow, a second must not end, or a port must not be used again, is often only a fault
		// of the test. It must not hide a wrong order.
		needsMore := slices.ContainsFunc(t.Failure.Schedule.Choices, func(c Choice) bool { return !c.reorders() })
		if t.KeepGoing || t.Failure.Kind != Error || !needsMore && t.Failure.Clock == "" {
			return nil
		}
		further := affordable[uint64](furtherBudget, t.passing.cost()/2, 0, 1000) // half of them are passed over
		from, end = withoutPauses, min(t.seeds, t.Runs+further)
		defer func(found *Failure, runs uint64, took time.Duration) {
			if t.Failure == found {
				t.Runs, t.Took = runs, took
			}
		}(t.Failure, t.Runs, t.Took)
	}
	return nil
}

// skipped handles a process that has ended because the test has skipped itself.
func (t *testSearch) skipped(r *result) {
	if r.Seed != r.schedule.Seed { // earlier runs may be the cause
		t.apart = true
		t.Runs--
		t.runs.Add(-1)
	} else if t.Skipped[t.Name] == "" {
		t.Skipped[t.Name] = fmt.Sprintf("it skips itself with some seeds, such as %d", r.Seed)
	}
}

// batches returns requests for the next seeds.
func (t *testSearch) batches(from draw, end, most uint64) (requests []request) {
	long := slice
	if !t.Until.IsZero() { // the other tests must get their turns
		long = min(long, max(time.Until(t.until()), 0)/time.Duration(2*max(t.tests.Load()-t.done.Load(), 1)))
	}
	size := max(1, min(uint64(long/max(t.each, 1)), most))
	if t.apart {
		size = 1
	}
	for next := t.Runs; next < end && len(requests) < t.width(); {
		n := min(size, end-next)
		if t.passing == nil || t.passing.Company != 0 {
			// A race at the first use of something shows only in the first run of a process, even of a fast test.
			n = min(n, nextFreshRun(next)-next)
		}
		rounds := make([]round, n)
		for i := range rounds {
			rounds[i] = t.round(t.From + next + uint64(i))
		}
		r := t.request(t.From+next, listed).withRounds(rounds...)
		r.draw, r.silent = from, true
		r.limit += 10 * time.Duration(r.count) * t.each
		requests = append(requests, r)
		next += uint64(r.count)
	}
	return requests
}

// nextFreshRun returns the next run after one that must be the first of its process. These are the same on every
// computer. A busy one makes smaller batches, and must still try each of them.
func nextFreshRun(after uint64) (run uint64) {
	for run <= after {
		run += max(25, run/8)
	}
	return run
}

// count notes the runs of a process that have passed. If TestMain fails after them, it is not known which is at fault.
func (t *testSearch) count(r *result) {
	if r.passed() || r.Failed != 0 || r.Phase != between {
		passed := min(r.Passed, uint64(r.count)) // TestMain may run the tests several times
		if !r.passed() {
			passed = r.Seed - r.schedule.Seed
		}
		if r.Phase != starting {
			t.Runs += passed
			t.runs.Add(int64(passed))
			if t.looksForLeaks() {
				t.left.add(r, &t.sources, false)
			}
		}
	}
}

// confirm repeats the next seed, with which a process has failed, in a new one.
func (t *testSearch) confirm(ctx context.Context, failed *result) error {
	seed := t.From + t.Runs

	// The run was as in a new process, unless it followed others, or its clock was set after init.
	first := failed.count == 1 || failed.Passed == 0 && failed.rounds[0].Start == 0
	if failed.void() {
		t.base.limit *= 8
		return nil
	}
	again, err := t.again(ctx, seed, failed.draw)
	if err != nil {
		return err
	}
	beyond := slices.DeleteFunc(again.noted("beyond"), t.passing.explains)
	if len(beyond) > 0 && !again.passed() { // the seed may choose the port of the test's server
		natural, err := t.attempt(ctx, t.request(seed, listed))
		if err != nil {
			return err
		}
		if natural.passed() {
			beyond = slices.DeleteFunc(beyond, natural.explains)
		}
	}
	switch {
	case again.passed() && !first:
		t.apart = true
	case again.passed():
		t.LeftOut = fmt.Sprintf("it failed with seed %d, but not again in the same order", seed)
	case again.obstacle() != "":
		t.LeftOut, t.blocked = fmt.Sprintf("with seed %d %s", seed, again.obstacle()), again
	case len(beyond) > 0:
		t.leaveOut(fmt.Sprintf("with seed %d it %s, which is not on the simulated network, and fails", seed,
			beyond[0]), again)
		t.blocked = again
	default:
		t.Runs++
		return t.explain(ctx, again)
	}
	return nil
}
