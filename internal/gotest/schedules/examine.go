package schedules

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"
)

// A testSearch is the search of one test.
type testSearch struct {
	*Search
	*Test
	base          Schedule      // without a seed and choices
	apart         bool          // each run needs a new process
	each          time.Duration // of real time for a run, with its share of the process
	passing       *result       // a run that has passed in a new process
	left          leftovers
	nested        bool // it has bubbles of its own, which this search leaves out
	callsParallel bool
	changes       bool   // it changes files that all processes share
	seeds         uint64 // how many it gets
	survey        survey
	blocked       *result // the run because of which it is left out, if a part of it may be the cause
	leak          *heldLeak
	constant      *constantLeak
	leakDoubt     string    // why it is not known whether it leaks
	sequence      *sequence // nil unless it searches several tests in sequence

	costAlone map[string]time.Duration // of a passing run of each test, if it searches several
}

// leastWork is the limit of work for a test that has little of its own: three million scheduling points.
const leastWork = 150 * time.Millisecond

// mostWork is the limit for a test that no run has shown to end: a hundred million scheduling points.
const mostWork = 5 * time.Second

// mostEvents is how many events a recording can have.
const mostEvents = 1 << 22

// request returns one for a single run.
func (t *testSearch) request(seed uint64, from draw) request {
	r := request{test: t.Name, schedule: t.base, draw: from, count: 1, limit: stuckAfter + 50*t.each}
	r.changes, r.ignoreLeaks = t.changes, t.IgnoreLeaks || t.together()
	r.schedule.Seed, r.schedule.cpu = seed, t.Binary.cpuOf(seed)
	if t.sequence != nil {
		r.schedule.parallel = t.sequence.order(seed)
	}
	if from != listed {
		return r.withRounds(t.round(seed))
	}
	return r
}

// attempt runs a process, and raises the limit of work until that does not spoil the result.
func (t *testSearch) attempt(ctx context.Context, r request) (*result, error) {
	for {
		r.schedule.limit = t.base.limit
		found, err := t.run(ctx, r, false)
		if err != nil {
			return nil, err
		}
		t.noteChanges(found)
		t.Took += found.took
		if !found.void() && !t.outgrowsFirstLimit(found) {
			return found, nil
		}
		t.base.limit *= 8
	}
}

// outgrowsFirstLimit reports whether a run has reached the limit of an unknown test while it was mostly exchanging
// messages. Tests of clusters often need more, and their timeouts keep them busy when the clock is put forward.
func (t *testSearch) outgrowsFirstLimit(r *result) bool {
	return t.base.limit == leastWork && r.Hurried != 0 && r.Proven == 0 && r.Cost > 10*leastWork
}

// again repeats a run in a new process, and records its choices.
func (t *testSearch) again(ctx context.Context, seed uint64, from draw) (*result, error) {
	r := t.request(seed, from)
	r.keep = mostEvents
	return t.attempt(ctx, r)
}

// learn takes the measure of the test from runs that have passed.
func (t *testSearch) learn(r *result) {
	t.base.limit = max(t.base.limit, leastWork+20*time.Duration(r.Work))
	if r.draw != withoutPauses {
		t.each = r.took / time.Duration(r.Passed)
	}
	if t.passing == nil {
		t.passing = r
		t.sample = r.firstRun()
	}
}

func (t *testSearch) leaveOut(reason string, r *result) {
	if t.LeftOut = reason; r != nil {
		t.Output = t.evidence(r.output)
	}
}

// runTwice runs the test twice in one process, or once if it refuses that, as a suite of Ginkgo does.
func (t *testSearch) runTwice(ctx context.Context) (*result, error) {
	r := t.request(t.From, listed)
	r.count, r.limit, r.verbose, r.keep = 2, 2*r.limit, true, 1
	twice, err := t.attemptFirst(ctx, r)
	if err != nil || !twice.exitsAtOnce() && twice.Phase != starting && !twice.skipsAtOnce() {
		return twice, err
	}
	t.apart = true
	r.count, r.limit = 1, r.limit/2
	return t.attemptFirst(ctx, r)
}

// examine runs the test twice in one process, with goroutines in their natural order. It reports whether there is
// anything left to search.
func (t *testSearch) examine(ctx context.Context) (bool, error) {
	t.base.limit = max(t.base.limit, leastWork)
	twice, err := t.runTwice(ctx)
	if err != nil {
		return false, err
	}
	t.callsParallel = twice.Parallel != 0
	isFirstLook := !t.together() && !t.hasPartsLeftOut() && t.base.Bubble != OfItsOwn
	if t.callsParallel && isFirstLook && twice.Nested == 0 {
		t.parallel.Add(1)
	}
	if t.Binary.wantsParts() {
		t.Parts = twice.partsOf(t.Name, "PASS")
	}

	// Outside of its own bubbles, most such tests do nothing that could interleave.
	if t.nested = twice.Nested != 0; t.nested && twice.Company == 0 && twice.Stuck == 0 {
		return false, nil
	}
	if twice.passed() && t.hasPartsLeftOut() && !twice.ranAPart() && twice.Company == 0 && !t.callsParallel {
		t.LeftOut = "none of its parts can be searched"
		return false, nil
	}
	if twice.passed() && strings.Contains(twice.rest.String(), "testing: warning: no tests to run") {
		return false, errUnselected
	}
	t.Skipped = twice.skips()
	for _, text := range skippedSpecs(twice.output) {
		t.Skipped[t.Name+"/"+text] = skipsItself
	}
	reason, skips := t.Skipped[t.Name]
	delete(t.Skipped, t.Name)
	if skips && twice.passed() && (twice.Passed == 1 || twice.Skipped == 0) {
		t.LeftOut, t.Skipped = reason, nil
		return false, nil
	}
	if twice.passed() {
		// If the second run passes other places than the first, the test has left state in its package.
		prints := twice.noted("footprint")
		t.apart = twice.Passed < 2 || skips || !slices.Equal(prints[:len(prints)/2], prints[len(prints)/2:])
		t.learn(twice)
		t.left.add(twice, &t.sources, true)
		return true, nil
	}
	if reason = twice.obstacle(); reason != "" && twice.Passed == 0 {
		t.LeftOut, t.blocked = reason, twice
		return false, nil
	}
	t.each = twice.took
	once, err := t.again(ctx, t.From, listed)
	switch {
	case err != nil:
		return false, err
	case !once.passed():
		return t.examineFailing(ctx, once)
	case twice.Passed == 0:
		// If the same flags make it fail again, it only refuses them.
		repeated, err := t.attempt(ctx, twice.request)
		if err != nil {
			return false, err
		}
		if repeated.Passed > 0 {
			t.leaveOut("it failed once, but not again in the same order", &result{output: twice.failures()})
			return false, nil
		}
	}
	t.apart = true
	t.learn(once)
	t.left.add(once, &t.sources, true)
	return true, nil
}

// examineFailing finds out whether the failure of a test in the natural order depends on that order. If
// not, the bubble or the absence of other tests may be the cause, and only a run without both can tell.
func (t *testSearch) examineFailing(ctx context.Context, natural *result) (bool, error) {
	t.LeftOut = natural.obstacle()
	if t.LeftOut != "" {
		t.blocked = natural
		return false, nil
	}
	if t.together() { // each of these tests passes alone
		t.Runs = 1
		return false, t.explain(ctx, natural)
	}
	mayBeLong := natural.Stuck == atLimit && natural.Proven == 0
	orders, err := t.findPassing(ctx, natural)
	if ctx.Err() != nil && !mayBeLong { // the table has it all the same
		t.doubt(natural, orders)
	}
	if err != nil {
		return false, err
	}
	if mayBeLong { // with the limit that fits a passing run, or else with the highest
		if t.passing == nil {
			t.base.limit = max(t.base.limit, mostWork)
		}
		longer, err := t.again(ctx, t.From, listed)
		switch {
		case err != nil:
			return false, err
		case longer.passed():
			t.passing = nil
			t.learn(longer)
			return true, nil
		case longer.stopped == nil && (longer.Stuck != atLimit || t.passing != nil):
			natural = longer
		case natural.Spins == 0: // it may only be a long test, so go test's timeout decides
			t.LeftOut = cmp.Or(longer.obstacle(), "a run has more than a hundred million scheduling points")
			t.stuck, t.long = t.failureOf(natural), true
			t.stuck.Always = true
			return false, nil
		}
	}
	if t.passing != nil || natural.raced() {
		t.Runs = 1
		return false, t.explain(ctx, natural)
	}
	return false, t.addParts(ctx, t.doubt(natural, orders))
}

// doubt leaves out a test that has failed in each of some orders, until it has run in real time. It returns the failure.
func (t *testSearch) doubt(natural *result, orders int) *Failure {
	t.leaveOut(fmt.Sprintf("alone in a bubble it fails in each of the %d orders tried", orders), natural)
	beyond := natural.noted("beyond")
	if len(beyond) > 0 {
		t.LeftOut = fmt.Sprintf("it %s, which is not on the simulated network, and fails", beyond[0])
	}
	always := t.failureOf(natural)
	always.Always = true
	if len(beyond) == 0 {
		t.Unconfirmed = always
		always.Count = max(min(uint64(orders-1), t.seeds), 1) // the seeds, without further ones that were tried
	}
	if natural.Stuck == 0 {
		t.blocked = natural
	} else {
		t.stuck = always
		if len(beyond) > 0 || t.base.Bubble == OfTest {
			t.stuck.Kind = Hang // something outside might have ended it
		}
	}
	return always
}

// findPassing tries some seeds until the test passes. It returns how many orders have failed.
func (t *testSearch) findPassing(ctx context.Context, natural *result) (orders int, err error) {
	const fewest = 2
	most := max(t.seedsToPass(natural), fewest)
	t.ways = []string{natural.failure()}
	for ; uint64(orders) < most && !natural.raced() && (orders < fewest || !t.timeIsOver()); orders++ {
		other, err := t.attempt(ctx, t.request(t.From+uint64(orders), seeds))
		if err != nil {
			return orders + 1, err
		}
		if other.passed() {
			t.learn(other)
			break
		}
		if other.stopped != nil {
			break
		}
		if other.testFailed() && !slices.Contains(t.ways, other.failure()) {
			t.ways = append(t.ways, other.failure())
		}
	}
	return orders + 1, nil
}

// mostSeedsToPass limits them, unless the search keeps going.
const mostSeedsToPass = 100

// seedsToPass returns how many seeds a test gets to pass that fails in the natural order. Some of those that were asked
// for are tried whatever they cost, so that a frequent failure is not taken for a constant one.
func (t *testSearch) seedsToPass(natural *result) uint64 {
	const few, some = 8, 30
	switch {
	case len(natural.noted("beyond")) > 0 || t.hasPartsLeftOut(): // hundreds of its parts may need a server
		return affordable[uint64](passingBudget, natural.cost(), 0, some)
	case natural.Stuck == atLimit: // it may only be long
		return min(t.seeds, few)
	case t.KeepGoing && t.seeds > some:
		return t.seeds
	default:
		return affordable(passingBudget, natural.cost(), min(t.seeds, some), min(max(t.seeds, some), mostSeedsToPass))
	}
}
