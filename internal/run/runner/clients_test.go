package runner_test

import (
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

func TestClientThatKeepsFinishingOperationsIsNotStuck(t *testing.T) {
	for name, test := range map[string]struct {
		operation func(*runner.Client)
		want      checkers.Verdict
	}{
		"slow":       {func(c *runner.Client) { c.Sleep(10 * time.Second) }, checkers.Holds},
		"endless":    {func(c *runner.Client) { c.Sleep(sim.MaxTime) }, checkers.Violated},
		"unanswered": {func(c *runner.Client) { c.Invoke("question").Unknown(); c.Sleep(10 * time.Second) }, checkers.Violated},
	} {
		s := parrots(func(_ *sim.World, s *runner.Setup) {
			s.Workload.Client = func(c *runner.Client) { c.Each(func(int) { test.operation(c) }) }
		})
		r := mustRun(t, s, runner.Config{Plan: faults.Plan{}})
		if r.Verdict != test.want {
			t.Errorf("%s: got %s %v, want %s", name, r.Verdict, r.Violations, test.want)
		}
	}
}

func TestCrashedClientIsAwaitedOnlyIfItIsRestarted(t *testing.T) {
	for _, restarts := range []bool{false, true} {
		finished := false
		s := parrots(func(w *sim.World, s *runner.Setup) {
			client := w.Go("client", func(p *sim.Process) {
				op := p.Invoke("question")
				p.Sleep(2 * time.Second)
				op.OK("answer")
				finished = true
			})
			w.At(time.Second, func() { w.Crash(client) })
			if restarts {
				s.Heal = func([]sim.NodeID) { w.Restart(client) }
			}
		})
		r := mustRun(t, s, runner.Config{Plan: faults.Plan{}})
		open := r.World.History().Operations()[0]
		if r.Verdict != checkers.Holds || finished != restarts || open.Outcome != history.Unknown {
			t.Errorf("restarts %v: got %s %v, finished %v, and the first operation is %v",
				restarts, r.Verdict, r.Violations, finished, open.Outcome)
		}
	}
}

// A sink acknowledges each operation.
type sink struct{}

func (sink) Do(history.Input) (history.Output, error) { return history.Output{}, nil }

func TestRestartedClientOfAStoreWritesNewValues(t *testing.T) {
	s := parrots(func(w *sim.World, s *runner.Setup) {
		s.Workload.Store = func(*sim.Process) runner.Store { return sink{} }
		w.At(4*time.Second, func() {
			w.Crash(w.Clients()[0])
			w.Restart(w.Clients()[0])
		})
	})
	written := make(map[string]bool)
	for _, op := range mustRun(t, s, runner.Config{Plan: faults.Plan{}}).World.History().Operations() {
		in := op.Input.(history.Input)
		if in.F == history.Write && written[in.Value] {
			t.Errorf("%q is written twice", in.Value)
		}
		written[in.Value] = true
	}
}
