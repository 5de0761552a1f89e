package schedules

import (
	"context"
	"fmt"
	"slices"
	"time"

	"seedbed.example/internal/base/delta"
)

// explain sets the failure of the test from a recorded run, with the shortest schedule. It leaves the test out if the
// same order does not always fail: then the test also depends on something else.
func (t *testSearch) explain(ctx context.Context, failed *result) error {
	t.announce(t.Name)
	recorded := failed.choices()
	s := &shrinker{testSearch: t, ctx: ctx, failed: failed, runsLeft: shrinkBudget(len(recorded))}
	best := s.shrink(recorded)
	last := s.repeats(best)
	if last == nil && len(best) < len(recorded) {
		last, s.minimal = s.repeats(recorded), false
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
		Took: s.took, Unfinished: !s.minimal && len(last.choices()) > 1}
	if err := t.Binary.describe(ctx, f.Schedule, last.events); err != nil {
		return err
	}
	if len(f.Schedule.Choices) == 0 && t.passing != nil {
		other, err := t.attempt(ctx, t.request(t.passing.schedule.Seed, listed))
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
	if s.Choices = r.choices(); r.Stuck != atLimit {
		s.limit = 0
	}
	return &s
}

// A shrinker removes choices from the schedule of a failing run.
type shrinker struct {
	*testSearch
	ctx    context.Context
	failed *result
	took   time.Duration // by its processes
	err    error

	runsLeft int
	minimal  bool // the test has been run without each remaining choice, and did not fail in the same way
}

// The budget of a shrink counts runs, so that a busy computer gives the same schedule. A run with many choices is a long
// one, of which there are fewer.
const (
	mostShrinkRuns  = 2000
	leastShrinkRuns = 200
	shrinkChoices   = 2_000_000 // the runs times the choices of the failing one
	singleRuns      = 200       // of those, to look for a single choice
)

func shrinkBudget(choices int) int {
	return min(max(shrinkChoices/max(choices, 1), leastShrinkRuns), mostShrinkRuns)
}

func (s *shrinker) running() bool { return s.err == nil && s.runsLeft > 0 }

func (s *shrinker) with(choices []Choice) request {
	r := s.request(s.failed.Seed, listed)
	r.schedule.Choices, r.schedule.leak = choices, s.failed.schedule.leak
	return r
}

// try returns the first of some schedules with which the test fails in the same way.
func (s *shrinker) try(candidates [][]Choice) (int, bool) {
	if !s.running() {
		return 0, false
	}
	candidates = candidates[:min(len(candidates), s.runsLeft)]
	requests := make([]request, len(candidates))
	for i, choices := range candidates {
		requests[i] = s.with(choices)
		if s.failed.Stuck != 0 && s.passing != nil { // a guess is enough here, and much faster
			requests[i].schedule.limit = time.Millisecond + 3*time.Duration(s.passing.Work)
		}
	}
	var results []*result
	if results, s.err = s.runAll(s.ctx, requests, false); s.err != nil {
		return 0, false
	}
	for _, r := range results {
		s.took += r.took
	}
	i := slices.IndexFunc(results, func(r *result) bool { return r.testFailed() && r.failure() == s.failed.failure() })
	if i < 0 {
		s.runsLeft -= len(candidates)
		return 0, false
	}
	s.runsLeft -= i + 1 // the later ones were made only because there were cores for them
	return i, true
}

func (s *shrinker) fails(choices []Choice) bool {
	_, ok := s.try([][]Choice{choices})
	return ok
}

func (s *shrinker) shrink(best []Choice) []Choice {
	if len(best) == 0 || s.fails(nil) {
		return nil
	}
	for _, k := range []kind{timer, choose, wake, last, delay} { // whole kinds first
		rest := slices.DeleteFunc(slices.Clone(best), func(c Choice) bool { return c.kind == k })
		if len(rest) < len(best) && s.fails(rest) {
			best = rest
		}
	}
	best, _ = delta.Minimize(best, s.width(), s.running, s.try)
	s.minimal = s.running()
	if len(best) > 1 || len(best) == 1 && best[0].kind == last {
		best = s.single(best)
	}
	return s.shorten(best)
}

// single looks for one delay with which the test fails, since that is easiest to understand. It
// tries some scheduling points of the natural order, those first whose places or goroutines
// have choices already. If it needs fewer choices, a goroutine that always runs last will do too.
func (s *shrinker) single(choices []Choice) []Choice {
	r := s.with(nil)
	r.keep, r.all = 1<<14, true
	natural, err := s.run(s.ctx, r, false)
	if err != nil {
		return choices
	}
	var candidates [4][][]Choice // the most likely first
	var places [][]uint64
	for _, e := range s.failed.events {
		if slices.ContainsFunc(choices, func(c Choice) bool { return c.is(e) }) {
			places = append(places, e.stack)
		}
	}
	for _, e := range natural.events {
		c := Choice{goroutine: e.goroutine, index: e.index, kind: e.kind - zero, answer: stall}
		involved := slices.ContainsFunc(choices, func(other Choice) bool { return other.goroutine == c.goroutine })
		switch {
		case e.kind < zero:
		case c.kind == delay && slices.ContainsFunc(places,
			func(stack []uint64) bool { return slices.Equal(stack, e.stack) }):
			candidates[0] = append(candidates[0], []Choice{c})
		case c.kind == delay && involved:
			candidates[1] = append(candidates[1], []Choice{c})
		case c.kind == delay:
			candidates[2] = append(candidates[2], []Choice{c})
		case c.kind == last && len(choices) > 1:
			c.answer = 1
			candidates[3] = append(candidates[3], []Choice{c})
		}
	}
	var all [][]Choice
	for _, one := range slices.Concat(candidates[:]...) {
		if all = append(all, one); one[0].answer == stall {
			short := one[0]
			short.answer = 1
			all = append(all, []Choice{short})
		}
	}
	all = all[:min(len(all), singleRuns)]
	for some := range slices.Chunk(all, s.width()) {
		if i, ok := s.try(some); ok {
			return some[i]
		}
	}
	return choices
}

// shorten makes each delay as short as possible: one turn, or else until the others block, or else a pause.
func (s *shrinker) shorten(choices []Choice) []Choice {
	for i := range choices {
		with := func(answer uint32) bool {
			shorter := slices.Clone(choices)
			shorter[i].answer = answer
			if !s.fails(shorter) {
				return false
			}
			choices = shorter
			return true
		}
		if choices[i].kind != delay || choices[i].answer == 1 || with(1) || choices[i].answer == stall || with(stall) {
			continue
		}
		for choices[i].answer > 2 && with(choices[i].answer-1) {
		}
	}
	return choices
}

// repeats returns a recorded run with some choices if the test always fails with them, and else nil. The runs follow
// each other, so that they can't fail by sharing a file.
func (s *shrinker) repeats(choices []Choice) (last *result) {
	const times = 3
	for i := 0; i < times && s.err == nil; i++ {
		r := s.with(choices)
		if i == times-1 {
			r.keep = mostEvents
		}
		if last, s.err = s.run(s.ctx, r, false); s.err != nil || !last.testFailed() {
			return nil
		}
		s.took += last.took
	}
	return last
}
