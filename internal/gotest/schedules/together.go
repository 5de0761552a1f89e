package schedules

import (
	"context"
	"regexp"
	"slices"
	"strings"
	"time"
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

// seedsTogether returns how many seeds that search gets. Each test gets all of them alone, and a failure that needs
// two tests rarely needs more than one delay.
func seedsTogether(seeds uint64) uint64 {
	half := seeds - seeds/2
	return max(seeds/4, min(half, 250))
}

func (t *testSearch) together() bool { return len(t.base.parallel) > 0 }

// canJoin reports whether the test has passed alone, and can be in one run with others. A pace would slow those down
// too, until their timeouts expire.
func (t *testSearch) canJoin() bool {
	return t.passing != nil && !t.nested && t.Failure == nil && t.LeftOut == "" && t.Skipped[t.Name] == "" &&
		len(t.base.specs) == 0 && t.Pace == 0
}

// parallelApart returns how many parallel tests could not meet others, because they have bubbles of their own.
func parallelApart(searches []*testSearch) (apart int) {
	parallel := 0
	for _, t := range searches {
		if t.callsParallel {
			parallel++
		}
		if t.callsParallel && t.nested && t.Failure == nil {
			apart++
		}
	}
	if parallel < 2 {
		return 0
	}
	return apart
}

// searchTogether searches the parallel tests of finished searches together. When one fails, the others go on.
func (s *Search) searchTogether(ctx context.Context, searches []*testSearch) error {
	group := slices.DeleteFunc(slices.Clone(searches), func(t *testSearch) bool { return !t.callsParallel || !t.canJoin() })
	if len(group) < 2 || s.failedFast() {
		return nil
	}
	all := s.join(group)
	all.seeds = seedsTogether(s.Seeds)
	if err := all.searchGroup(ctx, group); err != nil {
		return err
	}
	if all.Failure != nil {
		return s.searchTogether(ctx, group)
	}
	s.Together.add(all.Test, len(group))
	return nil
}

// searchGroup completes the joined search of a group, and hands a failure to its test.
func (t *testSearch) searchGroup(ctx context.Context, group []*testSearch) error {
	err := t.complete(ctx)
	t.withdraw(t.Test)
	if t.Failure == nil {
		return err
	}
	i := slices.IndexFunc(group, func(member *testSearch) bool { return member.Name == t.Failure.Test })
	failed := group[i].Test
	failed.Failure = t.Failure
	if t.Failure.NeedsOthers() {
		failed.Runs, failed.Took, failed.Undecided = t.Runs, t.Took, t.Undecided
	}
	t.settle(failed)
	return err
}

// join returns the search of several tests together.
func (s *Search) join(group []*testSearch) *testSearch {
	first := group[0]
	all := &testSearch{Search: s, Test: &Test{Name: first.Name}}
	all.base = Schedule{Bubble: first.base.Bubble, start: first.base.start, timeout: first.base.timeout, limit: leastWork}
	all.costAlone = make(map[string]time.Duration)
	for _, t := range group {
		all.costAlone[t.Name] = t.passing.cost()
		all.base.parallel = append(all.base.parallel, t.Name)
		all.base.subtests = append(all.base.subtests, t.base.subtests...)
		all.base.limit += t.base.limit - leastWork
		all.each += t.each
		all.changes = all.changes || t.changes
	}
	return all
}

// blamed returns the test to which a failed run belongs. Among parallel tests, that is the first to report a failure.
// After a deadlock, or a panic in another goroutine, none does. In a sequence it is then the one that has begun last.
func (r *result) blamed() string {
	tests := r.schedule.parallel
	for _, found := range reported.FindAllStringSubmatch(r.output, -1) {
		if slices.Contains(tests, found[1]) {
			return found[1]
		}
	}
	for _, note := range slices.Backward(r.notes) {
		if r.schedule.ordered && note[0] == "name" && len(note) > 2 && slices.Contains(tests, note[2]) {
			return note[2]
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
