package schedules

import (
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
	// Suspected is called, if not nil, when a test that hangs in every order begins to run as with go test.
	Suspected func(test string)

	// Together is set by Run.
	Together Together

	only     []string // the names of the only tests, if any
	began    time.Time
	root     string // of the standard library's source; "" if it is not known
	slots    chan struct{}
	changing sync.Mutex // held by the one process whose test changes files that all share
	sources  sources

	failing   sync.Mutex
	unsettled map[*Test]string // the names of tests that have failed, and are not yet counted in failures
	found     []Finding        // see Progress

	tests, done, failures, runs atomic.Int64
	parallel                    atomic.Int64 // tests that are yet to be searched together
}

// Run searches the tests that the arguments of the binary select, and returns them in their order.
func (s *Search) Run(ctx context.Context) ([]*Test, error) {
	if s.Workers == 0 {
		s.Workers = runtime.GOMAXPROCS(0)
	}
	if s.Seeds == 0 {
		s.Seeds = math.MaxUint64
	}
	s.sources.trimmed = s.Binary.Trimmed
	s.slots, s.began = make(chan struct{}, s.Workers), time.Now()
	s.failing.Lock() // Progress may be called already
	s.unsettled = make(map[*Test]string)
	s.failing.Unlock()
	list, err := s.list(ctx)
	if err != nil {
		return nil, err
	}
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
	// All tests take turns at the slots, so that each gets its share of a limited time.
	errs := make([]error, len(tests))
	searches := make([]*testSearch, len(tests))
	var running sync.WaitGroup
	for i, t := range tests {
		searches[i] = &testSearch{Search: s, Test: t, base: list.schedule, seeds: s.Seeds}
		running.Go(func() { errs[i] = searches[i].search(ctx) })
	}
	running.Wait()
	if i := slices.IndexFunc(errs, func(err error) bool { return err != nil && err != errUnselected }); i >= 0 {
		return nil, errs[i]
	}
	s.parallel.Store(0)
	if err := s.searchTogether(ctx, searches); err != nil {
		return nil, err
	}
	var selected []*Test
	for i, t := range tests {
		if errs[i] == nil {
			selected = append(selected, t)
		}
	}
	return selected, nil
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
	searchable, err := t.examine(ctx)
	if err == nil && searchable {
		if t.isParallel() {
			t.parallel.Add(1)
		}
		err = t.takeSurvey(ctx)
	}
	if err == nil && searchable {
		err = t.searchSeeds(ctx)
	}
	if (err == nil || err == errOver) && t.Failure == nil && t.LeftOut == "" && !t.together() {
		err = t.concludeLeaks(ctx)
	}
	if err == errOver {
		err = nil
	}
	if t.Failure == nil && t.FailFast && t.failures.Load() > 0 {
		t.LeftOut, t.Output = "-failfast has ended the search", ""
	}
	return err
}

// errOver says that the time is over, or that another test has failed and ended the search.
var errOver = errors.New("the search is over")

// deadline returns when the time is over, if it is limited. The last quarter is kept for parallel tests together.
func (s *Search) deadline() time.Time {
	if s.parallel.Load() < 2 || s.Until.IsZero() {
		return s.Until
	}
	return s.Until.Add(-s.Until.Sub(s.began) / 4)
}

// run runs a process when a slot is free. One that only looks for failures is not begun when the time is over.
func (s *Search) run(ctx context.Context, r request, looks bool) (*result, error) {
	if r.changes {
		s.changing.Lock()
		defer s.changing.Unlock()
	}
	select {
	case s.slots <- struct{}{}:
		defer func() { <-s.slots }()
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	if looks && !s.Until.IsZero() && time.Now().After(s.deadline()) || s.FailFast && s.failures.Load() > 0 {
		return nil, errOver
	}
	return s.Binary.run(ctx, r)
}

// runAll runs several processes at the same time.
func (s *Search) runAll(ctx context.Context, requests []request, looks bool) ([]*result, error) {
	results, errs := make([]*result, len(requests)), make([]error, len(requests))
	var running sync.WaitGroup
	for i, r := range requests {
		running.Go(func() { results[i], errs[i] = s.run(ctx, r, looks) })
	}
	running.Wait()
	if i := slices.IndexFunc(errs, func(err error) bool { return err != nil }); i >= 0 {
		return results[:i], errs[i]
	}
	return results, nil
}

// width returns how many processes one test should run at a time.
func (s *Search) width() int { return max(1, s.Workers/int(max(1, s.tests.Load()-s.done.Load()))) }
