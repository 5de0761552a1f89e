package schedules

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"
)

// A test is a test function of a binary.
type test struct {
	name   string
	bubble bool   // it was not written for a bubble, but runs in one
	reason string // why it can't be searched; "" if it can

	output     string            // of a failure that does not repeat
	unselected bool              // -run or -skip leaves nothing of it
	skipped    map[string]string // its subtests that skip themselves, with the reason
	natural    *result           // its failure if no goroutine is delayed; nil if it passes then
	deadlocks  bool              // in a bubble, with every order that was tried
	took       time.Duration     // two runs
}

// tests finds out which of the tests can run in a bubble.
func (s *Search) tests(ctx context.Context, names []string) ([]test, error) {
	tests, errs := make([]test, len(names)), make([]error, len(names))
	limit := make(chan struct{}, s.Workers)
	var running sync.WaitGroup
	for i, name := range names {
		limit <- struct{}{}
		running.Go(func() {
			tests[i], errs[i] = s.Binary.examine(ctx, name)
			<-limit
		})
	}
	running.Wait()
	if i := slices.IndexFunc(errs, func(err error) bool { return err != nil }); i >= 0 {
		return nil, errs[i]
	}
	return slices.DeleteFunc(tests, func(t test) bool { return t.unselected }), nil
}

var outside = regexp.MustCompile(`(?m)^(?:fatal error|panic): seedbed: the test (.*)$`)

// obstacle returns why a failed run says nothing about the test; "" if the test itself has failed.
func (r *result) obstacle() string {
	if found := outside.FindStringSubmatch(r.output); found != nil {
		return "it " + found[1]
	}
	switch {
	case strings.Contains(r.output, "synctest channel from outside bubble"):
		return "it shares a channel with goroutines that were started before it"
	case r.stuck:
		return fmt.Sprintf("it does not end in a bubble within %v of real time", stuckAfter/2)
	case r.exited:
		return "the process exits with code 0 before the test has ended"
	default:
		return ""
	}
}

// testFailed reports whether the run failed because the test did.
func (r *result) testFailed() bool { return r.failed && r.obstacle() == "" }

// brief returns the failure in parentheses after a space; "" if it has no message.
func (r *result) brief() string {
	if r.failure == "" {
		return ""
	}
	return " (" + r.failure + ")"
}

// examine runs a test in a bubble twice, with goroutines in their natural order.
func (b *Binary) examine(ctx context.Context, name string) (test, error) {
	t := test{name: name, bubble: true}
	start := time.Now()
	natural := func(count int) (*result, error) {
		return b.run(ctx, run{tests: []test{t}, count: count, schedule: new(Schedule), verbose: true})
	}
	twice, err := natural(2)
	const nested = "synctest.Run called from within a synctest bubble"
	if err == nil && twice.failed && strings.Contains(twice.output, nested) {
		t.bubble = false // it has its own
		twice, err = natural(2)
	}
	if err != nil {
		return t, err
	}
	t.took, t.skipped = time.Since(start), twice.skips()
	if !twice.failed {
		t.reason, t.unselected = t.skipped[name], strings.Contains(twice.rest.String(), "testing: warning: no tests to run")
		return t, nil
	}
	if t.reason = twice.obstacle(); t.reason != "" {
		return t, nil
	}
	once, err := natural(1)
	switch {
	case err != nil:
		return t, err
	case once.failed:
		return b.examineFailing(ctx, t, once)
	case twice.passed(name):
		t.reason = "it fails when it runs twice in a process" + twice.brief()
	default:
		t.reason, t.output = "it failed once, but not again in the same order", twice.failures()
	}
	return t, nil
}

// examineFailing finds out whether the failure of a test in the natural order depends on that order. If
// not, the bubble or the absence of other tests may be the cause, and only a run without both can tell.
func (b *Binary) examineFailing(ctx context.Context, t test, natural *result) (test, error) {
	const others = 10
	t.natural = natural
	if strings.Contains(natural.output, "WARNING: DATA RACE") {
		return t, nil
	}
	for seed := range uint64(others) {
		other, err := b.run(ctx, run{tests: []test{t}, count: 1, seed: seed})
		if err != nil || !other.failed {
			return t, err
		}
		if t.reason = other.obstacle(); t.reason != "" {
			return t, nil
		}
	}
	t.deadlocks = strings.HasPrefix(natural.failure, "panic: deadlock: all goroutines in bubble are blocked")
	t.reason = fmt.Sprintf("alone in a bubble it fails in each of the %d orders tried%s", 1+others, natural.brief())
	return t, nil
}
