package schedules

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"runtime"
	"slices"
	"sync"
	"time"

	"seedbed.example/internal/base/delta"
)

// A Search runs the tests of a binary with one seed after another until one fails.
type Search struct {
	Binary   *Binary
	From     uint64
	Seeds    uint64
	Workers  int               // processes at the same time; 0 means one per core
	Progress func(runs uint64) // called now and then, if not nil

	until   time.Time // no more seeds are begun after it, unless it is zero
	pauses  bool      // delays may take time
	failing []test    // the test whose schedule is shrunk
}

// A Report is the result of a search.
type Report struct {
	Tests    int               // that were searched
	Excluded map[string]string // tests that were left out, and why
	Outputs  map[string]string // of those that were left out because of a failure that does not repeat
	Runs     uint64            // of each test
	Took     time.Duration     // to find the failure
	Failure  *Failure          // nil if there is none
	Plain    string            // what failed when the tests ran as with go test: see [Binary.Plain]

	listed     []string // the tests that the search knew of
	deadlocked []string // tests that deadlock in a bubble, in every order that was tried
}

// AllTests stands for the tests of a binary in [Report.Excluded], if their names are not known.
const AllTests = "every test"

// exclude leaves a test out.
func (r *Report) exclude(name, reason, output string) {
	r.Excluded[name] = reason
	if output != "" {
		r.Outputs[name] = output
	}
}

// A Failure is a test that fails.
type Failure struct {
	Test     string
	Seed     uint64
	Output   string        // of the test
	Schedule *Schedule     // the order with which it fails
	Before   int           // choices before the schedule was shrunk
	Took     time.Duration // to shrink it
}

// Run searches until a test fails.
func (s *Search) Run(ctx context.Context) (*Report, error) {
	if s.Workers == 0 {
		s.Workers = runtime.GOMAXPROCS(0)
	}
	report := &Report{Excluded: make(map[string]string), Outputs: make(map[string]string)}
	names, err := s.Binary.list(ctx)
	if err != nil {
		report.exclude(AllTests, err.Error(), "")
		return report, ctx.Err()
	}
	report.listed = names
	all, err := s.tests(ctx, names)
	if err != nil {
		return nil, err
	}
	var tests []test
	for _, t := range all {
		maps.Copy(report.Excluded, t.skipped)
		if t.deadlocks {
			report.deadlocked = append(report.deadlocked, t.name)
		}
		if t.reason != "" {
			report.exclude(t.name, t.reason, t.output)
		} else {
			tests = append(tests, t)
		}
	}
	report.Tests = len(tests)
	if err := s.search(ctx, slices.Clone(tests), report); err != nil {
		return report, err
	}
	for _, t := range tests { // no seed has to give the natural order
		if t.natural != nil && report.Failure == nil && report.Excluded[t.name] == "" {
			s.failing = []test{t}
			f := &Failure{Test: t.name}
			if err := s.shrink(ctx, t.natural, f); err != nil {
				return report, err
			}
			if report.Failure = f; f.Schedule == nil {
				report.exclude(t.name, "it failed, but not again in the same order", t.natural.failures())
				report.Failure, report.Tests = nil, report.Tests-1
			}
		}
	}
	return report, nil
}

// search runs tests with all seeds, until one has a failure that repeats.
func (s *Search) search(ctx context.Context, tests []test, report *Report) error {
	start := time.Now()
	for next := uint64(0); ; {
		found, runs, err := s.find(ctx, tests, report, &next)
		if err != nil {
			return err
		}
		if found == nil && !s.pauses {
			// In tests that were not written for a bubble, goroutines may also be slow.
			s.pauses, next = true, 0
			tests = slices.DeleteFunc(tests, func(t test) bool { return !t.bubble })
			continue
		}
		report.Took = time.Since(start)
		if found == nil {
			return nil
		}
		i := slices.IndexFunc(tests, func(t test) bool { return t.name == found.test })
		if i < 0 {
			report.exclude(AllTests, "the test binary failed outside of its tests in the search", found.output)
			report.Tests = 0
			return nil
		}
		reason, output := found.obstacle(), ""
		if reason != "" {
			reason = fmt.Sprintf("with seed %d %s", found.seed, reason)
		} else {
			s.failing = []test{tests[i]}
			if report.Failure, err = s.explain(ctx, found); err != nil || report.Failure != nil {
				report.Runs += runs
				return err
			}
			reason = fmt.Sprintf("it failed with seed %d, but not again in the same order", found.seed)
			output = found.output
		}
		report.exclude(found.test, reason, output)
		tests = slices.Delete(tests, i, i+1)
		report.Tests--
	}
}

// explain returns the failure that a run has found, with the shortest schedule. It returns nil if
// the test does not fail each time with the same order: then it also depends on something else.
func (s *Search) explain(ctx context.Context, found *result) (*Failure, error) {
	again, err := s.alone(ctx, found.seed)
	if err != nil || again == nil {
		return nil, err
	}
	f := &Failure{Test: found.test, Seed: again.seed}
	if err := s.shrink(ctx, again, f); err != nil || f.Schedule == nil {
		return nil, err
	}
	return f, nil
}

// alone returns a run in which the failing test is the only one of a new process. If it does not
// fail there with its seed, other seeds are tried: what tests leave behind may change a run.
func (s *Search) alone(ctx context.Context, seed uint64) (*result, error) {
	const most = 1000
	for tried := uint64(0); tried < min(most, s.Seeds); {
		var runs []run
		for range s.Workers {
			runs = append(runs, run{tests: s.failing, seed: seed + tried, count: 1, pauses: s.pauses, events: mostEvents})
			tried++
		}
		results, err := s.runAll(ctx, runs)
		if err != nil {
			return nil, err
		}
		if i := slices.IndexFunc(results, (*result).testFailed); i >= 0 {
			return results[i], nil
		}
	}
	return nil, nil
}

// mostEvents is how many events a recording can have.
const mostEvents = 1 << 20

// find returns the failure of the first seed that fails, and how many runs its process has made. It
// adds those of the processes before it to the report. It begins at the next seed, and sets the first
// of the process that failed. Processes run more and more seeds each, since starting one takes much
// longer than a short test.
func (s *Search) find(ctx context.Context, tests []test, report *Report, at *uint64) (*result, uint64, error) {
	each := stuckAfter // for one seed of all tests
	for _, t := range tests {
		each += 2 * t.took
	}
	const slice = 300 * time.Millisecond // for one process
	next := *at
	defer func() { *at = next }()
	for size := 1; next < s.Seeds && len(tests) > 0; {
		if !s.until.IsZero() && time.Now().After(s.until) {
			break
		}
		var runs []run
		for len(runs) < s.Workers && next < s.Seeds {
			count := int(min(uint64(size), s.Seeds-next))
			limit := time.Duration(1+count) * each
			runs = append(runs, run{tests: tests, seed: s.From + next, count: count, pauses: s.pauses, limit: limit})
			next += uint64(count)
		}
		start := time.Now()
		results, err := s.runAll(ctx, runs)
		if err != nil {
			return nil, 0, err
		}
		for i, r := range results {
			if r.failed {
				next = runs[i].seed - s.From
				return r, min(r.seed-runs[i].seed, uint64(runs[i].count-1)) + 1, nil
			}
			report.Runs += uint64(runs[i].count)
		}
		if s.Progress != nil {
			s.Progress(report.Runs)
		}
		if time.Since(start) < slice {
			size = min(2*size, 1000)
		}
	}
	return nil, 0, nil
}

// runAll runs several processes at the same time.
func (s *Search) runAll(ctx context.Context, runs []run) ([]*result, error) {
	results, errs := make([]*result, len(runs)), make([]error, len(runs))
	var running sync.WaitGroup
	for i, r := range runs {
		running.Go(func() { results[i], errs[i] = s.Binary.run(ctx, r) })
	}
	running.Wait()
	return results, errors.Join(errs...)
}

// shrink removes choices from the schedule of a failing run, and describes those that are left.
func (s *Search) shrink(ctx context.Context, failed *result, f *Failure) error {
	start := time.Now()
	f.Schedule, f.Output = failed.schedule(), failed.output
	f.Before = len(f.Schedule.Choices)
	with := func(choices []Choice, events int) run {
		return run{tests: s.failing, count: 1, schedule: &Schedule{Seed: failed.seed, Choices: choices}, events: events}
	}
	var err error
	try := func(candidates [][]Choice) (int, bool) {
		runs := make([]run, len(candidates))
		for i, choices := range candidates {
			runs[i] = with(choices, 0)
		}
		var results []*result
		if results, err = s.runAll(ctx, runs); err != nil {
			return 0, false
		}
		i := slices.IndexFunc(results, func(r *result) bool { return r.testFailed() && r.failure == failed.failure })
		return i, i >= 0
	}
	best := f.Schedule.Choices
	for _, k := range []kind{timer, choose, wake, last, delay} { // whole kinds first
		rest := slices.DeleteFunc(slices.Clone(best), func(c Choice) bool { return c.kind == k })
		if _, ok := try([][]Choice{rest}); ok {
			best = rest
		}
	}
	best, _ = delta.Minimize(best, s.Workers, func() bool { return err == nil }, try)
	if len(best) > 1 || len(best) == 1 && best[0].kind == last {
		if single, ok := s.single(ctx, best, try); ok && err == nil {
			best = single
		}
	}
	best = shorten(best, try)
	if err != nil {
		return err
	}
	// A test that also depends on something else may fail now and then with any schedule.
	const times = 4
	runs := slices.Repeat([]run{with(best, mostEvents)}, times)
	results, err := s.runAll(ctx, runs)
	if err != nil {
		return err
	}
	if slices.ContainsFunc(results, func(r *result) bool { return !r.failed }) {
		f.Schedule = nil
		return nil
	}
	last := results[0]
	f.Schedule, f.Output, f.Took = last.schedule(), last.output, time.Since(start)
	f.Schedule.Bubble = s.failing[0].bubble
	return s.Binary.describe(ctx, f.Schedule, last.events)
}

// single looks for one delay with which the test fails, since that is easiest to understand. It
// tries the scheduling points of the natural order for some time, those first whose goroutines
// have choices already. If it needs fewer choices, a goroutine that always runs last will do too.
func (s *Search) single(ctx context.Context, choices []Choice, try func([][]Choice) (int, bool)) ([]Choice, bool) {
	const long = 5 * time.Second
	natural, err := s.Binary.run(ctx, run{tests: s.failing, count: 1, schedule: new(Schedule), events: mostEvents, all: true})
	if err != nil {
		return nil, false
	}
	var candidates [3][][]Choice // the most likely first
	for _, e := range natural.events {
		c := Choice{goroutine: e.goroutine, index: e.index, kind: e.kind - zero, answer: 1}
		switch {
		case e.kind < zero:
		case c.kind == delay && slices.ContainsFunc(choices, func(other Choice) bool { return other.goroutine == c.goroutine }):
			candidates[0] = append(candidates[0], []Choice{c})
		case c.kind == delay:
			candidates[1] = append(candidates[1], []Choice{c})
		case c.kind == last && len(choices) > 1:
			candidates[2] = append(candidates[2], []Choice{c})
		}
	}
	start := time.Now()
	for some := range slices.Chunk(slices.Concat(candidates[:]...), s.Workers) {
		if i, ok := try(some); ok {
			return some[i], true
		}
		if time.Since(start) > long {
			break
		}
	}
	return nil, false
}

// shorten makes the delays shorter that take time.
func shorten(choices []Choice, try func([][]Choice) (int, bool)) []Choice {
	for i := range choices {
		for choices[i].kind == delay && choices[i].answer > 1 {
			shorter := slices.Clone(choices)
			shorter[i].answer = 1
			less := slices.Clone(choices)
			less[i].answer--
			which, ok := try([][]Choice{shorter, less})
			if !ok {
				break
			}
			choices = [][]Choice{shorter, less}[which]
		}
	}
	return choices
}
