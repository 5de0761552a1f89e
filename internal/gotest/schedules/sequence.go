package schedules

import (
	"context"
	"slices"
	"strconv"
	"strings"
	"time"
)

// This file searches tests one after the other in one run, as go test has them. A test then meets the goroutines and the
// state that earlier ones have left.

// sequenceShare is the part of the seeds and of the time that sequences get at least: one of this many.
const sequenceShare = 20

// A sequence has the orders of some tests that the flags of go test allow.
type sequence struct {
	tests    []string
	shuffled bool     // any order is possible
	repeated []string // with -count, the tests that are not parallel; the others would overlap with themselves
}

// order returns the tests of a seed.
func (q *sequence) order(seed uint64) []string {
	tests := slices.Clone(q.tests)
	repeats := len(q.repeated) > 0 && (seed%2 == 0 || len(q.repeated) == len(q.tests))
	if repeats {
		tests = slices.Clone(q.repeated)
	}
	if q.shuffled {
		randomOf(seed, forOrder).Shuffle(len(tests), func(i, j int) { tests[i], tests[j] = tests[j], tests[i] })
	}
	if repeats {
		return slices.Repeat(tests, 2)
	}
	return tests
}

// stretches returns the runs of neighbours among the tests that have passed alone. A sequence has no gap, since the
// missing test might clean up for the next one. Parallel tests go on after all others, so they are in the last stretch.
func (s *Search) stretches(searches []*testSearch) (all [][]*testSearch) {
	var current []*testSearch
	isParallel := func(t *testSearch) bool { return t.callsParallel }
	isSerial := func(t *testSearch) bool { return !t.callsParallel }
	for _, t := range searches {
		switch {
		case !strings.HasPrefix(t.Name, "Test"): // examples and fuzz targets follow all tests
		case t.canJoin() && !t.hasPartsLeftOut():
			current = append(current, t)
		case !t.callsParallel && !strings.HasPrefix(t.LeftOut, skipsItself) && s.Binary.Flag("shuffle") != "on":
			all = append(all, slices.DeleteFunc(slices.Clone(current), isParallel))
			current = slices.DeleteFunc(current, isSerial)
		}
	}
	all = append(all, current)

	// Parallel tests have met each other already.
	return slices.DeleteFunc(all, func(group []*testSearch) bool { return !slices.ContainsFunc(group, isSerial) })
}

// searchSequences searches the tests of finished searches in sequence. When one fails, the others go on.
func (s *Search) searchSequences(ctx context.Context, searches []*testSearch) error {
	for _, group := range s.stretches(searches) {
		all := s.joinInSequence(group)
		if all.seeds == 0 || len(all.sequence.order(0)) < 2 || s.failedFast() {
			continue
		}
		if err := all.searchGroup(ctx, group); err != nil {
			return err
		}
		if all.Failure == nil {
			s.InSequence.add(all.Test, len(group))
		} else if err := s.searchSequences(ctx, group); err != nil {
			return err
		}
	}
	return nil
}

// add counts the search of a further group of tests. Runs remain those that each test has had.
func (t *Together) add(group *Test, tests int) {
	if t.Tests == 0 || group.Runs < t.Runs {
		t.Runs = group.Runs
	}
	t.Tests += tests
	if t.LeftOut == "" {
		t.LeftOut, t.Output = group.LeftOut, group.Output
	}
}

// joinInSequence returns the search of some tests in sequence.
func (s *Search) joinInSequence(group []*testSearch) *testSearch {
	const leastCost = time.Millisecond // of a test, so that a large suite of small ones is not taken for free
	all := s.join(group)
	q := &sequence{tests: all.base.parallel, shuffled: s.Binary.Flag("shuffle") == "on"}
	count, _ := strconv.Atoi(s.Binary.Flag("count")) // 0 if it is not set
	runs, cost := s.Seeds, time.Duration(0)
	for _, t := range group {
		runs = min(runs, t.Runs)
		cost += max(t.passing.cost(), leastCost)
		all.apart = all.apart || t.apart
		if count > 1 && !t.callsParallel {
			q.repeated = append(q.repeated, t.Name)
		}
	}
	if len(s.recorded) > 0 {
		absent := func(name string) bool { return !slices.Contains(all.base.parallel, name) }
		q = &sequence{tests: slices.DeleteFunc(slices.Clone(s.recorded), absent)}
	}
	all.sequence, all.base.ordered = q, true
	all.seeds = affordable(sequenceBudget, cost, runs/sequenceShare, (runs+3)/4)
	if s.SkipPlain {
		// Nothing else would run these tests in one process, so a suite that always fails with go test could pass.
		all.seeds = max(all.seeds, 1)
	}
	all.apart = all.apart || q.shuffled || len(q.repeated) > 0 // a process has one order
	all.base.timeout *= time.Duration(min(len(group)+len(q.repeated), 100))
	return all
}

// examineSequence is examine for tests that are known alone. One run in the natural order takes the place of a seed.
func (t *testSearch) examineSequence(ctx context.Context) (bool, error) {
	r := t.request(0, listed)
	r.keep = 1
	natural, err := t.attempt(ctx, r)
	if err == nil && !natural.passed() {
		natural, err = t.again(ctx, 0, listed)
	}
	if err != nil {
		return false, err
	}
	if !natural.passed() {
		return t.examineFailing(ctx, natural)
	}
	t.Skipped, t.Runs = make(map[string]string), 1
	t.learn(natural)
	return true, nil
}
