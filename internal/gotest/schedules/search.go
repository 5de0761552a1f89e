package schedules

import (
	"cmp"
	"context"
	"errors"
	"math"
	"runtime"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

// A Search runs each test of a binary with one seed after another, until it fails.
type Search struct {
	Binary   *Binary
	From     uint64
	Seeds    uint64        // for each test; 0 for as many as there is time for
	Until    time.Time     // unless it is zero, only tests that have had no run begin one after it
	Timeout  time.Duration // that of go test; 0 means its default, and below 0 none
	Leaks    bool          // a leak fails a test even if every order has it
	FailFast bool          // the first failure ends the search
	Workers  int           // processes at the same time; 0 means one per core
	Failed   func(*Test)   // if not nil, it is called for each failing test as soon as that is known, one at a time

	IgnoreLeaks bool // no leak fails a test, or is noted
	KeepGoing   bool // a test that has failed still gets all its seeds
	SkipPlain   bool // no run in real time follows

	// These are called like Failed, unless they are nil.
	SaveDraft func(*Failure) (path string) // before and after a failure is shrunk; it may yet be replaced or withdrawn
	Doubted   func(*Test)                  // for a test whose search ends with an unconfirmed failure

	// Run sets these: the results of the parallel tests together, and of all tests in sequence.
	Together, InSequence Together

	only     []string // the names of the only tests, if any
	renews   bool     // the cost of a test limits its seeds
	recorded []string // the order of the tests in the schedule that it renews, if that has one
	began    time.Time
	listing  *request // of the run without tests
	root     string   // of the standard library's source; "" if it is not known
	slots    chan struct{}
	looking  chan struct{} // admits to the slots the processes that only look for failures of a test
	changing sync.Mutex    // held by the one process whose test changes files that all share
	sources  sources

	standing
}

// standing is how far a search has come.
type standing struct {
	failing                     sync.Mutex
	unsettled                   map[*Test]string // the names of tests that have failed, and are not yet counted in failures
	found                       []Finding        // see Progress
	kept                        []string         // the temporary directories of failed runs
	tests, done, failures, runs atomic.Int64
	parallel                    atomic.Int64 // the tests that call Parallel
	realTime                    atomic.Bool
}

// Run searches the tests that the arguments of the binary select, and returns them in their order. After an
// interruption it returns them as far as they have come, with the error.
func (s *Search) Run(ctx context.Context) ([]*Test, error) {
	if s.Workers == 0 {
		s.Workers = runtime.GOMAXPROCS(0)
	}
	if s.Seeds == 0 {
		s.Seeds = math.MaxUint64
	}
	s.sources.trimmed = s.Binary.Trimmed
	s.slots, s.began = make(chan struct{}, s.Workers), time.Now()
	s.looking = make(chan struct{}, s.Workers)
	s.failing.Lock() // Progress may be called already
	s.unsettled = make(map[*Test]string)
	s.failing.Unlock()
	if s.Binary.Flag("count") == "0" { // with which go test runs no test
		return nil, nil
	}
	list, err := s.list(ctx)
	if err != nil {
		return nil, err
	}
	s.listing = &list.request
	if list.Phase == starting {
		reason := "init or TestMain fails before its tests have run"
		if list.success {
			reason = "the test binary exits with code 0 before its tests have run"
		}
		return []*Test{{Name: AllTests, LeftOut: reason, Output: s.evidence(list.output)}}, nil
	}
	var tests []*Test
	for _, name := range list.noted("test") {
		if (s.only == nil || slices.Contains(s.only, name)) &&
			!slices.ContainsFunc(tests, func(t *Test) bool { return t.Name == name }) {
			tests = append(tests, &Test{Name: name})
		}
	}
	s.tests.Store(int64(len(tests)))
	defer s.removeUnreported(tests)
	return s.searchTests(ctx, tests, list.schedule)
}

// searchTests returns those of some tests that turn out to be selected.
func (s *Search) searchTests(ctx context.Context, tests []*Test, base Schedule) (selected []*Test, err error) {
	// All tests take turns at the slots, so that each gets its share of a limited time.
	errs := make([]error, len(tests))
	all := make([]*testSearch, len(tests))
	var running sync.WaitGroup
	for i, t := range tests {
		all[i] = &testSearch{Search: s, Test: t, base: base, seeds: s.Seeds}
		running.Go(func() { errs[i] = all[i].search(ctx) })
	}
	running.Wait()

	var searches []*testSearch
	for i, t := range all {
		if errs[i] != errUnselected {
			searches, selected = append(searches, t), append(selected, t.Test)
			err = cmp.Or(err, errs[i])
		}
	}
	if err == nil {
		err = s.searchTogether(ctx, searches)
	}
	s.Together.Apart = parallelApart(searches)
	if err == nil {
		err = s.searchSequences(ctx, searches)
	}
	if err == nil {
		err = noteLeaks(ctx, searches)
	}
	return selected, cmp.Or(err, s.reportLeaks(ctx, searches))
}

// list returns a run without tests. Its schedule has the bubble of the whole process if init and TestMain work in it.
// They may well need what is outside, such as a database or another program.
func (s *Search) list(ctx context.Context) (*result, error) {
	r := request{count: 1, limit: stuckAfter}
	r.schedule = Schedule{Bubble: OfProcess, start: usualStart(), timeout: s.timeout()}
	list, err := s.Binary.run(ctx, r)
	if err == nil && (!list.passed() || len(list.noted("beyond")) > 0) {
		r.schedule.Bubble, r.limit = OfTest, r.schedule.timeout
		list, err = s.Binary.run(ctx, r)
	}
	if err == nil && list.Phase != starting {
		s.root = slices.Concat(list.noted("root"), []string{""})[0]
	}
	return list, err
}

// timeout returns the limit of virtual time. A shorter one than go test's default would count delays as hangs.
func (s *Search) timeout() time.Duration {
	if s.Timeout < 0 {
		return 24 * time.Hour
	}
	return max(s.Timeout, defaultTimeout)
}

// errUnselected says that -run or -skip leaves nothing of a test.
var errUnselected = errors.New("none of the subtests is selected")

// search searches a test alone.
func (t *testSearch) search(ctx context.Context) error {
	defer t.done.Add(1)
	own := &testSearch{Search: t.Search, Test: t.Test, base: t.base, seeds: t.seeds}
	err := t.completeInParts(ctx)
	if err == nil && t.nested && t.Failure == nil {
		outside := t.LeftOut
		if t.hasPartsLeftOut() && outside == "" {
			outside = "some of its subtests can't be searched"
		}
		*t.Test, own.base.Bubble = Test{Name: t.Name, Interrupted: t.Interrupted}, OfItsOwn
		err = own.complete(ctx)
		if outside != "" && t.LeftOut == "" && !strings.HasPrefix(outside, skipsItself) {
			t.LeftOut = "only its synctest bubbles were searched, since without them " + outside
		}
	}
	t.settle(t.Test)
	return err
}

// complete searches a test in one way.
func (t *testSearch) complete(ctx context.Context) error {
	examine := t.examine
	if t.sequence != nil {
		examine = t.examineSequence
	}
	searchable, err := examine(ctx)
	if err == nil && searchable {
		if t.renews {
			t.seeds = affordable(renewalBudget, t.passing.cost(), fewestRenewalSeeds, t.seeds)
		}
		err = t.takeSurvey(ctx)
	}
	if err == nil && searchable {
		err = t.searchSeeds(ctx, t.seeds)
	}
	if (err == nil || err == errOver) && t.LeftOut == "" && t.looksForLeaks() {
		err = t.concludeLeaks(ctx)
	}
	if err == nil && t.Failure != nil && t.together() == t.Failure.NeedsOthers() { // else most runs would say nothing about it
		err = t.tally(ctx)
	}
	if err == nil || err == errOver {
		err = t.restoreChanged(ctx)
	}
	if err == errOver {
		err = nil
	}
	if t.Failure == nil && t.failedFast() {
		t.LeftOut, t.Output = endedByFailFast, ""
	}
	return err
}

// errOver says that the time is over, or that another test has failed and ended the search.
var errOver = errors.New("the search is over")

const endedByFailFast = "-failfast has ended the search"

func (s *Search) failedFast() bool { return s.FailFast && s.failures.Load() > 0 }

// until returns when the search stops looking for failures, if its time is limited. The tests alone leave a quarter of the
// time to the parallel ones together, and those leave a share to the sequences.
func (t *testSearch) until() time.Time {
	whole := t.Until.Sub(t.began)
	switch {
	case t.sequence != nil || t.tests.Load() == 1:
		return t.Until
	case t.together() || t.parallel.Load() < 2:
		return t.Until.Add(-whole / sequenceShare)
	default:
		return t.Until.Add(-whole/sequenceShare - whole/4)
	}
}

func (t *testSearch) timeIsOver() bool { return !t.Until.IsZero() && time.Now().After(t.until()) }

// run runs a process when a slot is free. One that only looks for failures is not begun when the time is over.
func (t *testSearch) run(ctx context.Context, r request, looks bool) (*result, error) {
	if r.changes {
		t.changing.Lock()
		defer t.changing.Unlock()
	}
	queues := []chan struct{}{t.slots}
	if looks && !t.together() { // otherwise each step of a shrink would wait for a run of every other test
		queues = []chan struct{}{t.looking, t.slots}
	}
	for _, queue := range queues {
		select {
		case queue <- struct{}{}:
			defer func() { <-queue }()
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
	if looks && t.timeIsOver() || t.failedFast() {
		return nil, errOver
	}
	found, err := t.Binary.run(ctx, r)
	t.noteKept(found)
	return found, err
}

// runAll runs several processes at the same time.
func (t *testSearch) runAll(ctx context.Context, requests []request, looks bool) ([]*result, error) {
	results, errs := make([]*result, len(requests)), make([]error, len(requests))
	var running sync.WaitGroup
	for i, r := range requests {
		running.Go(func() { results[i], errs[i] = t.run(ctx, r, looks) })
	}
	running.Wait()
	if i := slices.IndexFunc(errs, func(err error) bool { return err != nil }); i >= 0 {
		return results[:i], errs[i]
	}
	return results, nil
}

// width returns how many processes one test should run at a time.
func (t *testSearch) width() int {
	if t.together() {
		return t.Workers
	}
	return max(1, t.Workers/int(max(1, t.tests.Load()-t.done.Load())))
}
