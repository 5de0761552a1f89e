package runner_test

import (
	"slices"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

// An orderChecker answers each number, and asserts that they do not decrease.
type orderChecker struct {
	env  sim.Env
	last int
}

func (n *orderChecker) Start(env sim.Env) { n.env = env }

func (n *orderChecker) Receive(from sim.NodeID, m sim.Message) {
	n.env.Always("no number is late", m.(int) >= n.last)
	n.last = m.(int)
	n.env.Send(from, m)
}

func TestOrderedKeepsOnlyTheOrderOfAConnection(t *testing.T) {
	for name, c := range map[string]struct {
		send      func(p *sim.Process, to sim.NodeID, number int)
		restarts  bool // the sender
		overtakes bool
	}{
		"messages":               {func(p *sim.Process, to sim.NodeID, n int) { p.Send(to, n) }, false, false},
		"patient calls":          {func(p *sim.Process, to sim.NodeID, n int) { p.Call(to, n, time.Minute) }, false, false},
		"calls that time out":    {func(p *sim.Process, to sim.NodeID, n int) { p.Call(to, n, 20*time.Millisecond) }, false, true},
		"a sender that restarts": {func(p *sim.Process, to sim.NodeID, n int) { p.Send(to, n) }, true, true},
		"messages among calls that time out": {func(p *sim.Process, to sim.NodeID, n int) {
			p.Send(to, n)
			p.Call(to+1, n, time.Millisecond)
		}, false, false},
	} {
		t.Run(name, func(t *testing.T) {
			s := runner.New("numbers", func(w *sim.World) runner.Setup {
				receiver := w.AddNode("receiver", func() sim.Node { return new(orderChecker) })
				w.Serve("bystander", func(p *sim.Process) { p.Sleep(sim.MaxTime) })
				next := 0
				sender := w.Serve("sender", func(p *sim.Process) {
					for next < 50 {
						next++
						c.send(p, receiver, next)
						p.Sleep(10 * time.Millisecond)
					}
				})
				setup := runner.Setup{Ordered: true, Span: time.Second, Reliable: []sim.NodeID{receiver}}
				if !c.restarts {
					setup.Reliable = append(setup.Reliable, sender)
				}
				return setup
			})
			var failed *runner.Result
			for seed := uint64(0); seed < 300 && failed == nil; seed++ {
				r := mustRun(t, s, runner.Config{Seed: seed, Mixed: true, Steps: &steplist.List{Observe: true}})
				if r.Verdict != checkers.Holds {
					failed = r
				}
			}
			if (failed != nil) != c.overtakes {
				t.Fatalf("a number is late: %v", failed != nil)
			}
			if failed == nil {
				return
			}

			// A list of steps must be able to make that run too, or it could not be shrunk.
			steps := &steplist.List{Steps: steplist.Timed(conduct.Of(failed.World).Taken())}
			listed := mustRun(t, s, runner.Config{Seed: failed.Config.Seed, Mixed: true, Plan: failed.Plan, Steps: steps})
			if !slices.ContainsFunc(listed.Violations, func(v checkers.Violation) bool { return v.Kind == failed.Violations[0].Kind }) {
				t.Errorf("the list of steps has %v, want %v", listed.Violations, failed.Violations)
			}
		})
	}
}
