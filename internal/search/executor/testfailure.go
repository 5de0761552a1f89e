package executor

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/run/surroundings"
	"seedbed.example/internal/search/runspec"
)

// A world can call t.Error, t.Fatal or t.Skip of its Go test. Package testing tells only that this has happened, and not
// in which run, and it can't be undone. So each process can notice it once, and such a run can't be shrunk. This file
// finds out which run it was.

// A TestState is what has happened to a Go test so far. It is "" while the test passes.
type TestState string

// The states of a test that does not pass.
const (
	TestFailed  TestState = "failed"
	TestSkipped TestState = "skipped"
)

func (e Executor) testState() TestState {
	if e.Test == nil {
		return ""
	}
	return e.Test()
}

// A TestError is the error of a run that has failed or skipped its Go test, or has ended its goroutine.
type TestError struct {
	Seed   uint64
	Others int    // the number of following runs that may have done it instead
	Exited bool   // the run has ended its goroutine
	Output string // of a worker process, if it has happened only there

	Violation string // that the run had before it ended its goroutine, or ""
}

func exitError(seed uint64, watch *surroundings.Watch) *TestError {
	err := &TestError{Seed: seed, Exited: true}
	violation := watch.Violation.Load()
	if violation != nil {
		err.Violation = *violation
	}
	return err
}

// Error implements error.
func (e *TestError) Error() string {
	switch {
	case e.Violation != "":
		return fmt.Sprintf("seed %d: a run ended its goroutine, as t.Fatal and t.Skip do, after this violation: %s", e.Seed, e.Violation)
	case e.Exited:
		return fmt.Sprintf("seed %d: a run ended its goroutine, as t.Fatal and t.FailNow do", e.Seed)
	case e.Output != "":
		return fmt.Sprintf("seed %d: the run has failed or skipped the test in a worker process:\n%s", e.Seed, e.Output)
	case e.Others > 0:
		return fmt.Sprintf("seed %d, or one of the %d runs after it, has failed the test, as t.Error does", e.Seed, e.Others)
	}
	return fmt.Sprintf("seed %d: the run has failed the test, as t.Error does", e.Seed)
}

// Stands reports whether a run that has put its test into a state is still reported by its violations, which can be shrunk
// and explained. On a machine, t.Skip ends only one goroutine, and what merely follows from that is no finding.
func Stands(violations []checkers.Violation, state TestState) bool {
	if len(violations) == 0 {
		return false
	}
	return state != TestSkipped || !IsExit(violations[0]) && !checkname.Is(violations[0].Checker, checkname.Liveness)
}

// IsExit reports whether a violation says that a function passed to Process.Run has ended its goroutine. A real panic has
// a function as its kind.
func IsExit(v checkers.Violation) bool {
	return checkname.Is(v.Checker, checkname.Panic) && v.Kind == ""
}

// blame makes an outcome that of a run which has put the test into a state.
func (o *Outcome) blame(state TestState, err *TestError) {
	_, exited := errors.AsType[*TestError](o.Err)
	if !exited && !Stands(o.Violations, state) {
		*o = Outcome{Config: o.Config, Err: err}
	}
	o.blamed = true
}

// repeatForTest makes a run again that has failed or skipped the test of the worker process, so that it does the same to
// the test of this one.
func (w *worker) repeatForTest(config runner.Config, sent *Outcome) *Outcome {
	process := w.process
	w.dropProcess() // its test would show nothing about further runs
	o := w.runHere(config, sent.Violations)
	err := &TestError{Seed: config.Seed}
	if w.pool.executor.testState() == "" {
		err.Output = strings.TrimSpace(process.output.String())
	}
	o.blame(sent.Test, err)
	return o
}

// TestOutput makes a run in a new worker process, and returns what that prints if the run fails its test.
func (e Executor) TestOutput(ctx context.Context, config runner.Config) string {
	if e.Process == nil {
		return ""
	}
	ctx, stop := context.WithTimeout(ctx, attributionTime)
	defer stop()
	pool := e.newPool(ctx)
	defer pool.Close()
	w := &worker{pool: pool, command: e.Process(ctx)}
	o, err := w.ask(job{RunSpec: runspec.Of(e.Scenario.ID, config), Trial: true})
	process := w.process
	w.dropProcess()
	if err != nil || o.Test != TestFailed || process == nil {
		return ""
	}
	return strings.TrimSpace(process.output.String())
}

// An attribution finds the first run of a pool that has changed the state of the test in this process. All runs that were
// in progress at that moment are suspects. They are repeated in order in a new process, until its test changes too.
type attribution struct {
	active   bool               // the test was passing when the pool began, and no run has been blamed
	skipped  bool               // the test was skipped already, by a run that no pool has blamed
	spare    *worker            // has the new process; nil if there can be none
	stop     context.CancelFunc // ends that process
	first    TestError          // names all suspects
	suspects int                // how many of them are left; 0 before the first
}

// attributionTime limits the wait for that process. The set-up of its test may wait for something that this one holds.
const attributionTime = time.Minute

func (p *Pool) newAttribution() attribution {
	e := p.executor
	a := attribution{active: e.Test != nil && e.Test() == "", skipped: e.testState() == TestSkipped}
	if a.active && e.Process != nil {
		ctx, stop := context.WithCancel(p.ctx)
		a.spare, a.stop = &worker{pool: p, command: e.Process(ctx)}, stop
	}
	return a
}

// screen is called with each outcome in order, and blames the right one. Later runs have begun besides it.
func (a *attribution) screen(o *Outcome, later int) {
	// The first such run may have ended with its pool, as that of a fleet's measurement can. It does the same again here.
	if a.skipped && len(o.Violations) > 0 && !Stands(o.Violations, TestSkipped) {
		o.blame(TestSkipped, &TestError{Seed: o.Config.Seed})
	}
	if o.blamed {
		a.active = false
	}
	if !a.active || o.Err != nil {
		return
	}
	if a.suspects == 0 {
		if o.Test == "" {
			return
		}
		a.first, a.suspects = TestError{Seed: o.Config.Seed, Others: later}, 1+later
	}
	a.suspects--
	state, err := a.repeat(o)
	switch {
	case state != "":
		o.blame(state, &TestError{Seed: o.Config.Seed})
	case err != nil || a.suspects == 0:
		o.blame(TestFailed, &a.first) // whatever the state is: the t.Skip of another run must not hide a violation
	}
	a.active = !o.blamed
}

// repeat returns the state in which a suspect alone leaves the test.
func (a *attribution) repeat(o *Outcome) (TestState, error) {
	if a.first.Others == 0 {
		return o.Test, nil
	}
	if a.spare == nil {
		return "", errors.ErrUnsupported
	}
	limit := time.AfterFunc(attributionTime, a.stop)
	defer limit.Stop()
	e := a.spare.pool.executor
	again, err := a.spare.ask(job{RunSpec: runspec.Of(e.Scenario.ID, o.Config), Trial: true, Sabotage: e.Sabotage})
	if err != nil {
		return "", err
	}
	return again.Test, nil
}

func (a *attribution) close() {
	if a.spare != nil {
		a.spare.dropProcess()
	}
}

// CleanupFailed is the line that a worker process prints if a cleanup that its runs have registered fails its test, as
// that of a mock may. The exit code can't say so: code that follows the hunt in the test may fail just because this
// process has made only some of the runs.
const CleanupFailed = "seedbed: a cleanup of a run has failed the test"

// CleanupError returns the output of a worker process that has printed [CleanupFailed], or nil. Call it after [Pool.Close].
func (p *Pool) CleanupError() error {
	for _, process := range p.ended {
		output := process.output.String()
		if strings.Contains(output, CleanupFailed) {
			return fmt.Errorf("in a worker process:\n%s", strings.TrimSpace(output))
		}
	}
	return nil
}
