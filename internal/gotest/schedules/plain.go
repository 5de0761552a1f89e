package schedules

import (
	"context"
	"errors"
	"fmt"
	"os/exec"
	"slices"
	"strings"
	"syscall"
	"time"
)

// afterFailure limits a plain run if the search has found a failure, and so the verdict is known.
const afterFailure = 30 * time.Second

// A Plain is what has happened when the tests ran as with go test.
type Plain struct {
	Failed     []string // the names of tests
	Output     string   // of what has failed; "" if nothing has
	Partial    bool     // tests that had failed before were left out of that
	Unfinished string   // why not all tests have run, if none has failed

	Parts map[string][]Part // of the tests that have failed

	Coverage  string     // the line with the figure; "" without -cover
	Artifacts []Artifact // of all but the failures of the search

	ran map[string]bool // the tests of the processes that have come to their end
}

// Plain completes a search. It runs all that the arguments select once, as go test does: in one process and with real
// time. A bubble can hide a failure, and a test that fails in every bubble may be correct. If a test ends the process,
// the others run again without it.
func (s *Search) Plain(ctx context.Context, tests []*Test, saved *Saved) (*Plain, error) {
	const restarts = 20
	p := &Plain{Parts: make(map[string][]Part), ran: make(map[string]bool)}
	if saved.Only && len(saved.Paths) == 0 {
		return p, s.completeOutputs(ctx, tests, p)
	}
	defer s.realTime.Store(false)
	for range restarts {
		if s.FailFast && (s.failures.Load() > 0 || p.Output != "") {
			break
		}
		again, err := s.plainOnce(ctx, tests, saved, p)
		if err != nil {
			return nil, err
		}
		if !again {
			break
		}
	}
	for _, t := range tests {
		if slices.Contains(p.Failed, t.Name) || t.Name == AllTests && p.Output != "" {
			t.LeftOut, t.Output = "", "" // it needs no other explanation
		}
	}
	return p, s.completeOutputs(ctx, tests, p)
}

var errEnough = errors.New("the run as with go test was stopped, since the search has found a failure")

// errStuck stops a test that is stuck in every bubble, and outside too.
type errStuck struct{ *Test }

func (e errStuck) Error() string { return e.Name + " does not end" }

// plainOnce runs the tests that have not failed yet. It reports whether one of them has kept the others from running.
func (s *Search) plainOnce(ctx context.Context, tests []*Test, saved *Saved, p *Plain) (again bool, err error) {
	skip := slices.Clone(p.Failed)
	env := saved.environment()
	for _, t := range tests {
		if t.Failure != nil && t.Failure.Leak != "" { // it may have another failure, but need not repeat this one
			env = append(env, ignoreLeaks)
		} else if t.Failure != nil {
			skip = append(skip, t.Name)
		}
	}
	failedBefore := len(skip) > 0
	for _, t := range tests {
		if t.Interrupted != "" {
			skip = append(skip, t.Name)
		}
	}
	// Without the timer of package testing, the runtime notices when all goroutines are blocked.
	flags := []string{"-test.v=test2json", "-test.timeout=0"}
	limited, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	if s.Timeout > 0 {
		defer time.AfterFunc(s.Timeout, func() { stop(fmt.Errorf("the tests timed out after %v", s.Timeout)) }).Stop()
	}
	if len(skip) > 0 {
		pattern := s.Binary.Flag("skip") + "|^(" + strings.Join(skip, "|") + ")$"
		flags = append(flags, "-test.skip="+strings.TrimPrefix(pattern, "|"))
	}
	remains := func(t *Test) bool { return !slices.Contains(skip, t.Name) }
	if saved.Only {
		tests = nil // such a run confirms nothing
	} else if slices.ContainsFunc(tests, remains) {
		s.realTime.Store(true)
	}
	undecided := slices.ContainsFunc(tests, func(t *Test) bool { return t.Unconfirmed != nil && remains(t) })
	if (failedBefore || s.failures.Load() > 0) && !undecided && !saved.Only {
		defer time.AfterFunc(afterFailure, func() { stop(errEnough) }).Stop()
	}
	t := &transcript{running: s.watch(tests, stop), whole: s.Binary.WantsEvents()}
	cmd := s.Binary.command(limited, flags...)
	cmd.Env, cmd.Stdout, cmd.Stderr = env, t, t
	cmd.Cancel = func() error { return cmd.Process.Signal(syscall.SIGQUIT) } // it prints the goroutines
	err = cmd.Run()
	if ctx.Err() != nil {
		return false, ctx.Err()
	}
	p.noteOutputs(t)
	confirmed := s.confirmFailures(tests, t, limited.Err() != nil)
	failed, cause := t.failed(), context.Cause(limited)
	var exit *exec.ExitError
	var stuck errStuck
	ended := func(test *Test) bool { return test.stuck != nil && slices.Contains(failed, test.Name) } // the process
	if i := slices.IndexFunc(tests, ended); i >= 0 && !t.ended {
		stuck.Test = tests[i]
	}
	ending := ""
	switch {
	case cause == errEnough:
		p.Unfinished = cause.Error()
		return false, nil
	case errors.As(cause, &stuck) || stuck.Test != nil:
		stuck.Failure, stuck.LeftOut, stuck.Output, stuck.Runs = stuck.stuck, "", "", stuck.stuck.Count
		s.settle(stuck.Test)
		return true, nil
	case err != nil && cause != nil:
		ending = cause.Error()
	case errors.As(err, &exit) && confirmed && len(failed) == 0:
		return !t.ended, nil
	case errors.As(err, &exit):
		ending = exit.Error()
	case err != nil && !errors.Is(err, exec.ErrWaitDelay):
		return false, err
	case confirmed || slices.ContainsFunc(t.tests, func(e *entry) bool { return e.verdict == "FAIL" }):
		ending = "exit status 0, although tests have failed"
	default:
		return false, nil
	}
	p.Partial = p.Partial || failedBefore
	p.Failed = append(p.Failed, failed...)
	for _, name := range failed {
		p.Parts[name] = t.partsOf(name, "FAIL")
	}
	output := coverageLine.ReplaceAllString(t.failures(), "")
	p.Output += strings.TrimPrefix(s.stacks(output)+"\n", "\n") + ending + "\n"
	return !t.ended && cause == nil && len(failed) > 0, nil
}

// confirmFailures settles the tests that have failed in real time as they have in every order, and removes them from the
// transcript. It reports whether there are any. Stopped says that the process was ended from outside.
func (s *Search) confirmFailures(tests []*Test, t *transcript, stopped bool) (confirmed bool) {
	failed := t.failed()
	for _, test := range tests {
		if test.Unconfirmed == nil || test.stuck != nil || test.Failure != nil || !slices.Contains(failed, test.Name) {
			continue
		}
		last := t.latest[test.Name] // its saved schedules have run before that
		if last == nil || last.verdict != "FAIL" && (last.verdict != "" || stopped) {
			continue
		}
		belongs := func(e *entry) bool { return strings.HasPrefix(e.name+"/", test.Name+"/") }
		var output strings.Builder
		for _, e := range t.tests[slices.Index(t.tests, last):] {
			if belongs(e) {
				output.WriteString(e.output.String())
			}
		}
		if !showsOneOf(output.String()+t.rest.String(), test.ways) {
			continue
		}
		t.tests = slices.DeleteFunc(t.tests, belongs)
		test.Failure, test.Runs, test.Skipped = test.Unconfirmed, test.Unconfirmed.Count, nil
		s.settle(test)
		confirmed = true
	}
	return confirmed
}

// showsOneOf reports whether some output has one of the ways to fail that [result.failure] returns.
func showsOneOf(output string, ways []string) bool {
	lines := position.FindAllStringSubmatch(output, -1)
	first := (&result{output: output}).failure()
	return slices.Contains(ways, first) ||
		slices.ContainsFunc(lines, func(found []string) bool { return slices.Contains(ways, found[1]) })
}

// watch returns a function for [transcript.running] that stops the run if one of the tests that are stuck in every
// bubble hangs outside of it too. A ticker or C code hides that from the runtime. A deadlock is proven, and only what
// other tests leave behind could avoid it, so it gets less time than a hang.
func (s *Search) watch(tests []*Test, stop context.CancelCauseFunc) func(string, bool) {
	timers := make(map[string]*time.Timer)
	return func(name string, running bool) {
		if timer := timers[name]; timer != nil {
			timer.Stop()
		}
		i := slices.IndexFunc(tests, func(t *Test) bool { return t.Name == name && t.stuck != nil })
		if !running || i < 0 {
			return
		}
		patience := 2 * stuckAfter
		if tests[i].stuck.Kind != Hang {
			patience = time.Second
		}
		if tests[i].long {
			return
		}
		timers[name] = time.AfterFunc(patience, func() { stop(errStuck{tests[i]}) })
	}
}
