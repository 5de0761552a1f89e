package schedules

import (
	"context"
	"slices"
	"time"

	"seedbed.example/internal/base/delta"
)

// A shrinker removes what a failing run does not need: choices, parallel tests, and the start of its clock.
type shrinker struct {
	*testSearch
	ctx    context.Context
	failed *result       // a recorded run
	took   time.Duration // by its processes
	err    error

	// What the failure still has, besides choices.
	start *start   // nil for the usual one
	tests []string // that run together

	runsLeft int
	minimal  bool // the test has been run without each thing that remains, and did not fail in the same way
}

// The budget of a shrink counts runs, so that a busy computer gives the same schedule. A run with many choices is a long
// one, of which there are fewer. The cost of the runs limits them too.
const (
	mostShrinkRuns  = 2000
	leastShrinkRuns = 400
	shrinkChoices   = 4_000_000 // the runs times the choices of the failing one
	singleRuns      = 200       // of those, to look for a single choice
	aloneRuns       = 150       // to look for the failure of one among parallel tests without the others
	quickRuns       = 100       // for removing choices, before new ones are drawn near the failure
)

// fewChoices is how many a reader can follow.
const fewChoices = 6

func (t *testSearch) shrinker(ctx context.Context, failed *result, budget time.Duration) *shrinker {
	s := &shrinker{testSearch: t, ctx: ctx, failed: failed, tests: failed.schedule.parallel}
	s.runsLeft = min(max(shrinkChoices/max(len(failed.choices()), 1), leastShrinkRuns), mostShrinkRuns)
	const fewestRuns = 3 // which show whether it needs other tests, its start of the clock, or any choice
	s.runsLeft = affordable(budget, max(s.runCost(), processCost), fewestRuns, s.runsLeft)
	if start, ok := t.startOf(failed.Seed); ok && failed.draw != listed {
		s.start = &start
	}
	return s
}

// runCost returns that of a candidate, which may pass or fail.
func (s *shrinker) runCost() time.Duration {
	switch {
	case s.passing == nil:
		return s.failed.cost()
	case s.failed.Stuck != 0: // see guess
		return max(s.passing.cost(), min(s.failed.cost(), 6*s.passing.cost()))
	default:
		return max(s.passing.cost(), s.failed.cost())
	}
}

func (s *shrinker) running() bool { return s.err == nil && s.runsLeft > 0 }

// with returns the request for a run with some choices, and with all else that the failure still has.
func (s *shrinker) with(choices []Choice) request {
	r := s.request(s.failed.Seed, listed)
	r.schedule.Choices, r.schedule.leak, r.schedule.parallel = choices, s.failed.schedule.leak, s.tests
	if s.start != nil {
		r.schedule.start = s.start.time()
	}
	if r.schedule.ordered && len(s.tests) > 0 {
		r.test = s.tests[len(s.tests)-1] // which the report of a hang names
	}
	if len(s.tests) > 0 && !slices.Contains(s.tests, r.test) {
		r.test = s.tests[0]
	}
	return r
}

// guess returns a request with a lower limit of work, if the failure is to get stuck. That is enough to choose among
// candidates, and much faster.
func (s *shrinker) guess(r request) request {
	if s.failed.Stuck != 0 && s.passing != nil {
		r.schedule.limit = time.Millisecond + 3*time.Duration(s.passing.Work)
	}
	return r
}

func (s *shrinker) failsAlike(r *result) bool {
	return r.testFailed() && r.failure() == s.failed.failure()
}

// firstThat returns the first of some runs whose result is wanted. It makes as many at a time as there are cores for.
func (s *shrinker) firstThat(requests []request, wanted func(*result) bool) (int, bool) {
	for done := 0; done < len(requests) && s.running(); {
		var batch []request
		for _, r := range requests[done:min(len(requests), done+s.width(), done+s.runsLeft)] {
			batch = append(batch, s.guess(r))
		}
		var results []*result
		results, s.err = s.runAll(s.ctx, batch, false)
		for _, r := range results { // the later ones don't count, since they were made only because there were cores for them
			s.took += r.took
			s.runsLeft--
			if wanted(r) {
				return done, true
			}
			done++
		}
	}
	return 0, false
}

// try returns the first of some lists of choices with which the test fails in the same way.
func (s *shrinker) try(candidates [][]Choice) (int, bool) {
	requests := make([]request, len(candidates))
	for i, choices := range candidates {
		requests[i] = s.with(choices)
	}
	return s.firstThat(requests, s.failsAlike)
}

func (s *shrinker) fails(choices []Choice) bool {
	_, ok := s.try([][]Choice{choices})
	return ok
}

// shrink returns the choices that remain.
func (s *shrinker) shrink(best []Choice) []Choice {
	if len(s.tests) > 1 {
		best = s.tryAlone(best)
	}
	s.shrinkSetting(best)
	for {
		best = s.shrinkChoices(best)

		// What fewer choices need of the setting was not tested yet, and the other way round.
		if !s.shrinkSetting(best) {
			break
		}
	}
	s.minimal = s.minimal && s.running()
	return best
}

// tryAlone removes all parallel tests but the one that has failed, if it can fail in the same way alone, and returns the
// choices of that run. The others have often only shuffled its order, and with many of them each run takes seconds.
func (s *shrinker) tryAlone(choices []Choice) []Choice {
	all := s.tests
	s.tests = []string{s.failed.blamed()}
	if s.fails(choices) {
		return choices
	}

	// The failed run may have ended long before the test would, so its cost says little about these runs.
	most := affordable(shrinkBudget/2, s.costAlone[s.tests[0]], 1, aloneRuns)
	random := randomOf(s.failed.Seed, forAlone)
	for kept := max(s.runsLeft-most, s.runsLeft/2); s.err == nil && s.runsLeft > kept; {
		failing := s.drawAll(s.rounds(s.runsLeft-kept, func() round { return round{Salt: random.Uint64()} }))
		if failing != nil {
			s.failed = failing
			return failing.choices()
		}
	}
	s.tests = all
	return choices
}

// shrinkSetting removes parallel tests, and simplifies the start of the clock. It reports whether it has changed either.
func (s *shrinker) shrinkSetting(choices []Choice) (changed bool) {
	if len(s.tests) > 1 {
		s.tests, changed = delta.Minimize(s.tests, 1, s.running, func(candidates [][]string) (int, bool) {
			all := s.tests
			defer func() { s.tests = all }()
			s.tests = candidates[0]
			return 0, len(s.tests) > 0 && s.fails(choices)
		})
	}
	if s.start == nil {
		return changed
	}
	before := s.start
	candidates := []*start{nil}
	for _, simpler := range s.simplerStarts(*before) {
		candidates = append(candidates, &simpler)
	}
	for _, candidate := range candidates {
		s.start = candidate
		if s.fails(choices) {
			return true
		}
	}
	s.start = before
	return changed
}

func (s *shrinker) shrinkChoices(best []Choice) []Choice {
	s.minimal = true
	if len(best) == 0 || s.fails(nil) {
		return nil
	}
	best = s.lastChoices(best)
	for _, k := range []kind{pool, port, split, timer, choose, wake, last, delay} { // whole kinds first
		rest := slices.DeleteFunc(slices.Clone(best), func(c Choice) bool { return c.kind == k })
		if len(rest) > 0 && len(rest) < len(best) && s.fails(rest) {
			best = rest
		}
	}

	// In a long run, each choice changes all that follows, so that none can be removed. Then other choices help.
	best, s.minimal = s.minimize(best, quickRuns)
	if one, ok := s.suspendOnce(best); ok {
		best, s.minimal = one, true
	}
	for len(best) > fewChoices {
		fewer, found := s.drawNearFailure(best)
		if !found {
			break
		}
		best, s.minimal = fewer, true
	}
	if !s.minimal {
		best, s.minimal = s.minimize(best, s.runsLeft)
	}

	if !s.minimal {
		return best
	}
	return s.simplify(best)
}

// simplify returns choices that are easier to understand than some, of which each is needed. So is each of the new ones.
func (s *shrinker) simplify(choices []Choice) []Choice {
	kept := s.runsLeft / 2 // for testing the result
	s.runsLeft -= kept
	simpler := choices
	if len(choices) > 1 || len(choices) == 1 && choices[0].kind == last {
		simpler = s.single(simpler)
	}
	simpler = s.shorten(simpler)
	s.runsLeft += kept
	if len(simpler) == 1 || slices.Equal(simpler, choices) {
		return simpler
	}
	simpler, finished := s.minimize(simpler, kept/2)
	if !finished {
		return choices
	}
	return simpler
}

// lastChoices returns as few of the last choices as make the test fail, if those are few, and else all.
func (s *shrinker) lastChoices(choices []Choice) []Choice {
	const most = 64
	for n := 4; n <= most && 4*n < len(choices); n *= 4 {
		if s.fails(choices[len(choices)-n:]) {
			return choices[len(choices)-n:]
		}
	}
	return choices
}

// minimize removes choices for at most some runs. It reports whether each remaining one was tested.
func (s *shrinker) minimize(choices []Choice, runs int) (remaining []Choice, finished bool) {
	kept := max(s.runsLeft-runs, 0)
	s.runsLeft -= kept
	remaining, _ = delta.Minimize(choices, s.width(), s.running, s.try)
	finished = s.running()
	s.runsLeft += kept
	return remaining, finished
}

// single looks for one delay with which the test fails, since that is easiest to understand. It
// tries some scheduling points of the natural order, those first whose places or goroutines
// have choices already. If it needs fewer choices, a goroutine that always runs last will do too.
func (s *shrinker) single(choices []Choice) []Choice {
	if !s.running() {
		return choices
	}
	natural, err := s.naturalRun()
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
		case e.kind < zero || e.kind >= newSecond:
		case c.kind == delay && hasStack(places, e):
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
	if i, ok := s.try(all); ok {
		return all[i]
	}
	return choices
}

// naturalRun returns the run without choices. Its events include the places where one could be made.
func (s *shrinker) naturalRun() (*result, error) {
	r := s.with(nil)
	r.keep, r.all = 1<<14, true
	return s.run(s.ctx, r, false)
}

// shorten makes each delay as short as possible: one turn, or else until the others block, or else a pause, or else a
// suspension.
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
		const shortestPause = 2
		if choices[i].suspends() { // it may be enough that this goroutine is late
			with(choices[i].answer - shortestSuspension + shortestPause)
		}
		for choices[i].pause() > time.Microsecond && with(choices[i].answer-1) {
		}
	}
	return choices
}

// repeats returns a recorded run with some choices if the test always fails with them, and else nil. The runs follow
// each other, so that they can't fail by sharing a file.
func (s *shrinker) repeats(choices []Choice) (last *result) {
	times := affordable(repeatBudget, s.runCost(), 1, 3)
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

// hasStack reports whether the stack of an event is among some.
func hasStack(stacks [][]uint64, e event) bool {
	return slices.ContainsFunc(stacks, func(stack []uint64) bool { return slices.Equal(stack, e.stack) })
}
