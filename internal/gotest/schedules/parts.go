package schedules

import (
	"context"
	"regexp"
	"slices"
	"strings"
)

// This file leaves out single subtests, or specs of Ginkgo, so that the rest of their test can be searched.

// Each part that is left out costs a run of all those before it.
const (
	mostParts     = 200
	mostSlowParts = 3 // whose runs had to be stopped
)

// completeInParts searches a test, without those of its parts that can't be searched.
func (t *testSearch) completeInParts(ctx context.Context) error {
	whole, slow := Test{}, 0
	reasons := make(map[string]string)
	for {
		if err := t.complete(ctx); err != nil {
			return err
		}
		if !t.hasPartsLeftOut() {
			whole = *t.Test
		}
		if t.blocked == nil || t.Failure != nil {
			break
		}
		if t.blocked.stopped != nil {
			slow++
		}
		if len(reasons) == mostParts || slow > mostSlowParts {
			break
		}
		part, err := t.leaveOutPart(ctx)
		if err != nil && err != errOver { // with -failfast, another test may have ended the search meanwhile
			return err
		}
		if part == "" {
			break
		}
		reasons[part] = t.LeftOut
		if t.blocked.obstacle() == "" {
			reasons[part] += " (" + t.blocked.headline() + ")"
		}

		t.runs.Add(-int64(t.Runs))
		*t.Test = Test{Name: t.Name, Took: t.Took, Pace: t.Pace, Interrupted: t.Interrupted}
		*t = testSearch{Search: t.Search, Test: t.Test, base: t.base, seeds: t.seeds, changes: t.changes, leak: t.leak}
	}

	// If the rest can't be searched either, that may be because it needs those parts.
	if t.LeftOut != "" && t.Failure == nil {
		whole.Interrupted = t.Interrupted
		*t.Test = whole
		return nil
	}
	t.Unconfirmed, t.ways = whole.Unconfirmed, whole.ways
	for part, reason := range reasons {
		if t.Skipped == nil {
			t.Skipped = make(map[string]string)
		}
		t.Skipped[part] = reason
	}
	return nil
}

func (t *testSearch) hasPartsLeftOut() bool { return len(t.base.subtests)+len(t.base.specs) > 0 }

// leaveOutPart adds the part to the schedule in which the test was blocked. It returns its name, or "" if there is none.
func (t *testSearch) leaveOutPart(ctx context.Context) (string, error) {
	blocked := t.blocked
	if blocked.transcript == nil {
		r := blocked.request
		r.verbose, r.keep = true, 0
		var err error
		blocked, err = t.attempt(ctx, r)
		if err != nil || blocked.passed() {
			return "", err
		}
	}
	subtest := blocked.lastSubtest()
	if subtest != "" && !slices.Contains(t.base.subtests, subtest) {
		t.base.subtests = append(t.base.subtests, subtest)
		return subtest, nil
	}
	spec := lastSpec(blocked.output)
	if spec != "" && !slices.Contains(t.base.specs, spec) {
		t.base.specs = append(t.base.specs, spec)
		return t.Name + "/" + spec, nil
	}
	return "", nil
}

// within matches what the runtime says about the goroutine that has met an obstacle.
var within = regexp.MustCompile(`seedbed: within (\S+/\S*)\n`)

// lastSubtest returns the innermost subtest that has ended a verbose run, or "".
func (r *result) lastSubtest() string {
	unfinished := func(e *entry) bool { return e != nil && e.verdict == "" && strings.Contains(e.name, "/") }

	// Among parallel subtests, the one that has begun last need not be at fault. But the goroutine may also be a
	// worker that the parent or an earlier subtest has started.
	found := within.FindStringSubmatch(r.output)
	if found != nil && unfinished(r.latest[found[1]]) && !r.hasUnfinishedChild(found[1]) {
		return found[1]
	}
	if r.obstacle() == "" {
		failed := ""
		for _, e := range r.tests { // a parent precedes its children
			deeper := failed == "" || strings.HasPrefix(e.name, failed+"/")
			if e.verdict == "FAIL" && strings.Contains(e.name, "/") && deeper {
				failed = e.name
			}
		}
		if failed != "" {
			return failed
		}
	}
	if unfinished(r.current) {
		return r.current.name
	}
	return ""
}

func (t *transcript) hasUnfinishedChild(parent string) bool {
	return slices.ContainsFunc(t.tests, func(e *entry) bool {
		return e.verdict == "" && strings.HasPrefix(e.name, parent+"/")
	})
}

// ranAPart reports whether a verbose run that has passed had a subtest or a spec.
func (r *result) ranAPart() bool {
	isSubtest := func(e *entry) bool { return e.verdict == "PASS" && strings.Contains(e.name, "/") }
	return slices.ContainsFunc(r.tests, isSubtest) || ranSpecs.MatchString(r.output)
}
