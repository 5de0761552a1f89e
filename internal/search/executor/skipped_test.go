package executor_test

import (
	"errors"
	"testing"

	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/sim"
)

func TestPoolThatBeginsAfterASkipDoesNotTakeItForAPanic(t *testing.T) {
	// On a machine, t.Skip ends a goroutine, which looks like this.
	exiting := runner.New("exiting", func(w *sim.World) runner.Setup {
		w.At(0, func() { w.Violate("panic", "", "a function has ended its goroutine") })
		return runner.Setup{Faults: "calm"}
	})
	for state, wantBlame := range map[executor.TestState]bool{"": false, executor.TestSkipped: true} {
		pool := executor.Executor{Scenario: exiting, Test: func() executor.TestState { return state }}.Start(t.Context())
		o := pool.RunOne(runner.Config{})
		pool.Close()
		_, blamed := errors.AsType[*executor.TestError](o.Err)
		if blamed != wantBlame || blamed == (len(o.Violations) > 0) {
			t.Errorf("in the state %q: got %v and %v", state, o.Violations, o.Err)
		}
	}
}
