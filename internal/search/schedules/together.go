package schedules

import (
	"context"
	"regexp"
	"slices"
	"strings"
)

// This file searches the tests that call Parallel once more, all in one run, as go test has them.

// Together is what that search has found, besides failures.
type Together struct {
	Tests   int // that have not failed; 0 if there was no such search
	Runs    uint64
	LeftOut string // why it has not come to its end; "" if it has
	Apart   int    // parallel tests that were no part of it, because they have bubbles of their own
	Output  string // that shows why, if any
}

// seedsTogether returns how many seeds that search gets. Each test has had all of them alone, and a failure that needs
// two tests rarely needs more than one delay.
func seedsTogether(seeds uint64) uint64 {
	half := seeds - seeds/2
	return max(seeds/4, min(half, 250))
}

func (t *testSearch) together() bool { return len(t.base.parallel) > 0 }

// isParallel reports whether the test calls Parallel, and has passed alone.
func (t *testSearch) isParallel() bool {
	return t.callsParallel && t.passing != nil && !t.nested && t.Failure == nil && t.LeftOut == "" &&
		t.Skipped[t.Name] == "" && len(t.base.specs) == 0
}

// searchTogether searches those of some finished searches whose tests are parallel. When one fails, the others go on.
func (s *Search) searchTogether(ctx context.Context, searches []*testSearch) error {
	group := slices.DeleteFunc(slices.Clone(searches), func(t *testSearch) bool { return !t.isParallel() })
	apart := 0
	for _, t := range searches {
		if t.nested && t.callsParallel && t.Failure == nil {
			apart++
		}
	}
	if apart+len(group) >= 2 {
		s.Together.Apart = apart
	}
	for len(group) >= 2 {
		all := s.join(group)
		s.tests.Add(1)
		err := all.complete(ctx)
		s.tests.Add(-1)
		s.withdraw(all.Test)
		if err != nil {
			return err
		}
		if all.Failure == nil {
			s.Together.Tests, s.Together.Runs = len(group), all.Runs
			s.Together.LeftOut, s.Together.Output = all.LeftOut, all.Output
			return nil
		}
		i := slices.IndexFunc(group, func(t *testSearch) bool { return t.Name == all.Failure.test })
		failed := group[i].Test
		failed.Failure, failed.Runs, failed.Took = all.Failure, all.Runs, all.Took
		s.settle(failed)
		group = slices.Delete(group, i, i+1)
	}
	return nil
}

// join returns the search of several tests together.
func (s *Search) join(group []*testSearch) *testSearch {
	first := group[0]
	all := &testSearch{Search: s, Test: &Test{Name: first.Name}, seeds: seedsTogether(s.Seeds)}
	all.base = Schedule{Bubble: first.base.Bubble, start: first.base.start, timeout: first.base.timeout, limit: leastWork}
	for _, t := range group {
		all.base.parallel = append(all.base.parallel, t.Name)
		all.base.subtests = append(all.base.subtests, t.base.subtests...)
		all.base.limit += t.base.limit - leastWork
		all.each += t.each
	}
	return all
}

// blamed returns the test to which a failed run belongs. Among parallel tests, that is the first to report a failure.
// After a deadlock, or a panic in another goroutine, none does.
func (r *result) blamed() string {
	tests := r.schedule.parallel
	for _, found := range reported.FindAllStringSubmatch(r.output, -1) {
		if slices.Contains(tests, found[1]) {
			return found[1]
		}
	}
	if len(tests) == 0 || slices.Contains(tests, r.test) {
		return r.test
	}
	return tests[0]
}

var (
	reported = regexp.MustCompile(`(?m)^--- FAIL: (\S+) \(`)
	// To package testing, parallel tests that run together are subtests of the one that the search has asked for.
	parent = regexp.MustCompile(`(?m)^--- FAIL: .*\n(    --- FAIL: .*\n(?:    .*\n)*)`)
)

// withoutParent returns the output of such a run as go test would print it.
func withoutParent(output string) string {
	return parent.ReplaceAllStringFunc(output, func(report string) string {
		_, children, _ := strings.Cut(report, "\n")
		return strings.ReplaceAll("\n"+children, "\n    ", "\n")[1:]
	})
}
