package simtest

import (
	"errors"
	"fmt"
	"testing"

	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
)

// This file deals with worlds that call t.Error, t.Fatal or t.Skip, directly or through a library of assertions.

// watch returns a function that says what has happened to a test so far. As in its result, a failure goes before a skip.
// Any goroutine may call it, also while machines run.
func watch(t testing.TB) func() executor.TestState {
	failed := withoutLock(t, "failed", t.Failed)
	skipped := withoutLock(t, "skipped", t.Skipped)
	return func() executor.TestState {
		switch {
		case failed():
			return executor.TestFailed
		case skipped():
			return executor.TestSkipped
		}
		return ""
	}
}

// testError returns an error if a run has changed the state of the test from what it was before, and has no violation
// to report instead.
func (p *property) testError(before executor.TestState, r *runner.Result) error {
	after := p.state()
	if after == before || executor.Stands(r.Violations, after) {
		return nil
	}
	return &executor.TestError{Seed: r.Config.Seed}
}

// runAlone makes a run that is no part of a hunt. If it is recorded, what it prints goes to the terminal.
func (p *property) runAlone(t testing.TB, config runner.Config) (*runner.Result, error) {
	before := p.state()
	result, err := executor.Executor{Scenario: p.scenario, Echo: echoOfOneRun}.Run(t.Context(), config)
	if err != nil {
		return nil, err
	}
	return result, p.testError(before, result)
}

// shrinkAdvice follows the report of a run that has failed its test directly.
const shrinkAdvice = "The log of the test has its message. To have such a run shrunk, explained and saved, " +
	"report the failure only with Always or World.Violate."

// endWithError ends t after a run that had no verdict. Command repeats that run.
func (p *property) endWithError(t testing.TB, err error, command string) {
	t.Helper()
	text := readable(withKnownNames(err).Error())
	byWorld, ok := errors.AsType[*executor.TestError](err)
	if !ok {
		p.fatal(t, text)
	}
	if p.state() == executor.TestSkipped && byWorld.Violation == "" {
		p.note(t, fmt.Sprintf("not tested: a run of seed %d has skipped the test", byWorld.Seed))
		t.SkipNow()
	}
	p.fatal(t, fmt.Sprintf("%s\n%s\n\nRun again: %s", text, shrinkAdvice, command))
}

// serve makes runs for the hunt of another process, which sees neither the log nor the result of this test.
func (p *property) serve(t *testing.T) {
	t.Helper()
	// A world may use the t of an enclosing test. No other tests run in this process, so any failure is that of a run.
	top := topLevel(t)
	state := func() executor.TestState {
		if top.Failed() {
			return executor.TestFailed
		}
		return p.state()
	}

	// Cleanups run in reverse order, so these two enclose those that the runs register.
	var failedBefore bool
	t.Cleanup(func() {
		if top.Failed() && !failedBefore {
			fmt.Println(executor.CleanupFailed)
		}
	})
	err := executor.Executor{Scenario: p.scenario, Test: state}.Serve(t.Context())
	t.Cleanup(func() { failedBefore = top.Failed() })
	if err != nil {
		t.Fatal(err)
	}
}
