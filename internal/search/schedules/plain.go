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

// Plain completes the report of a search. It runs all that the arguments select once, as go test does:
// in one process, with real time, with examples and with the seeds of fuzz targets. A bubble can hide a
// failure, and a test that fails in every bubble may be correct. A timeout of 0 means none.
func (b *Binary) Plain(ctx context.Context, report *Report, saved *Saved, timeout time.Duration) error {
	// Without the timer of package testing, the runtime notices when all goroutines are blocked.
	flags := []string{"-test.v=test2json", "-test.timeout=0"}
	if f := report.Failure; f != nil {
		flags = append(flags, "-test.skip="+strings.TrimPrefix(b.Flag("skip")+"|^"+f.Test+"$", "|"))
	}
	limited, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	if timeout > 0 {
		defer time.AfterFunc(timeout, func() { stop(fmt.Errorf("the tests timed out after %v", timeout)) }).Stop()
	}
	enough := errors.New("the tests were stopped, since the search has found a failure")
	if report.Failure != nil {
		defer time.AfterFunc(afterFailure, func() { stop(enough) }).Stop()
	}
	t := &transcript{running: watch(report.deadlocked, stop)}
	cmd := b.command(limited, flags...)
	cmd.Env, cmd.Stdout, cmd.Stderr = saved.environment(), t, t
	cmd.Cancel = func() error { return cmd.Process.Signal(syscall.SIGQUIT) } // it prints the goroutines
	err := cmd.Run()
	var exit *exec.ExitError
	switch cause := context.Cause(limited); {
	case ctx.Err() != nil:
		return ctx.Err()
	case cause == enough:
		report.exclude("the rest of the plain run", cause.Error(), "")
		return nil
	case err != nil && cause != nil:
		report.Plain = fmt.Sprintf("%s%v\n", t.failures(), cause)
	case errors.As(err, &exit):
		report.Plain = fmt.Sprintf("%s%v\n", t.failures(), exit)
	case err != nil && !errors.Is(err, exec.ErrWaitDelay):
		return err
	case slices.ContainsFunc(t.tests, func(e *entry) bool { return e.verdict == "FAIL" }):
		report.Plain = t.failures() + "exit status 0, although tests have failed\n"
	case !t.ended && len(report.Excluded) == 0:
		report.exclude(AllTests, "the test binary exits with code 0 before its tests have run", t.failures())
	}
	report.add(t)
	return nil
}

// watch returns a function for [transcript.running] that stops the run if one of the tests that deadlock
// in every bubble hangs outside of it too. A ticker or C code hides that from the runtime.
func watch(deadlocked []string, stop context.CancelCauseFunc) func(string, bool) {
	const patience = 2 * stuckAfter
	timers := make(map[string]*time.Timer)
	return func(name string, running bool) {
		if timer := timers[name]; timer != nil {
			timer.Stop()
		}
		if running && slices.Contains(deadlocked, name) {
			timers[name] = time.AfterFunc(patience, func() {
				stop(fmt.Errorf("%s deadlocks in a bubble, and has not ended after %v without one", name, patience))
			})
		}
	}
}

// add notes what has run only in the plain run. What has failed there needs no other explanation.
func (r *Report) add(t *transcript) {
	for _, e := range t.tests {
		switch {
		case e.verdict == "FAIL" || e == t.current && e.verdict == "" && r.Plain != "":
			delete(r.Excluded, e.name)
			delete(r.Outputs, e.name)
		case strings.Contains(e.name, "/"):
		case strings.HasPrefix(e.name, "Example"):
			r.exclude(e.name, "it is an example", "")
		case strings.HasPrefix(e.name, "Fuzz"):
			r.exclude(e.name, "it is a fuzz target", "")
		case !slices.Contains(r.listed, e.name) && r.Excluded[AllTests] == "":
			r.exclude(e.name, "its name is not in the list that the test binary prints with -test.list", "")
		}
	}
}
