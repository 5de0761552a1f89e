package shrinker_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/history"
)

// journal is a world whose server syncs a file for each request. A request from the 15th on that has no answer is a
// violation, so that neither a smaller workload nor an earlier fault gives a shortcut.
func journal() *runner.Scenario {
	s := runner.New("journal", func(w *sim.World) runner.Setup {
		server := w.Serve("server", func(p *sim.Process) {
			file, _ := p.Disk().Create("journal")
			for {
				from, m, _ := p.Receive(sim.MaxTime)
				_, _ = file.Write([]byte("x"))
				if file.Sync() == nil {
					p.Send(from, m)
				}
			}
		})
		return runner.Setup{Workload: runner.Workload{Clients: 1, Operations: 30, Client: func(c *runner.Client) {
			c.Each(func(i int) {
				op := c.Invoke(i)
				_, err := c.Call(server, i, 20*time.Millisecond) // which no latency reaches without a fault
				op.OK(nil)
				c.Never("a late request has no answer", err != nil && i >= 15)
			})
		}}}
	})
	return s
}

// failingSeed returns the first seed with which a plan gives a violation.
func failingSeed(t *testing.T, s *runner.Scenario, plan faults.Plan) runner.Config {
	t.Helper()
	for seed := range uint64(100) {
		config := runner.Config{Seed: seed, Plan: plan}
		if r, err := s.Run(t.Context(), config); err != nil {
			t.Fatal(err)
		} else if r.Verdict == checkers.Violated {
			return config
		}
	}
	t.Fatalf("no run fails with %v", plan)
	return runner.Config{}
}

func TestShrinkEndsWithASingleEffectAndItsOperation(t *testing.T) {
	const often = 10 * choice.Percent
	every := faults.Duration(20 * time.Millisecond)
	for want, fault := range map[string]faults.Fault{
		"fail node 1's 1st sync":   faults.SyncFailure{Node: 1, Rate: often},
		"drop node 1's 1st":        faults.Loss{Rate: often},
		"delay node 1's 1st":       faults.Delay{Rate: often, By: faults.Duration(300 * time.Millisecond)},
		": crash node 1":           faults.CrashLoop{Node: 1, Up: 5 * every, Down: every},
		"before its 1st sync":      faults.Place{Node: 1, Operation: "sync", Times: 21, Then: "crash", Lasts: every},
		"node 1 sends its 1st int": faults.Point{Node: 1, Sends: "int", Times: 21, Then: "crash", Nodes: []sim.NodeID{1}, Lasts: 50 * every},
	} {
		t.Run(string(faults.KindOf(fault)), func(t *testing.T) {
			t.Parallel()
			s := shrunk(t, shrinker.Shrink{Scenario: journal(), Workers: 1}, failingSeed(t, journal(), faults.Plan{{Fault: fault}}))
			plan, operations := s.Result.Plan.String(), 1
			if _, afterAnswer := fault.(faults.Point); afterAnswer {
				operations = 2
			}
			if s.After.Faults != 1 || s.After.Operations != operations || !strings.Contains(plan, want) || strings.Contains(plan, "repeatedly") {
				t.Errorf("got %v:\n%s\nwant %d operations, and only %q", s.After, plan, operations, want)
			}
		})
	}
}

// The register answers its 40th request wrongly, of 200.
func TestShrinkCutsTheHistoryAfterTheViolationInOneRun(t *testing.T) {
	s := runner.New("register", func(w *sim.World) runner.Setup {
		w.Go("client", func(p *sim.Process) {
			for i := range 200 {
				p.Sleep(time.Millisecond)
				if p.Rand("operation").N(1<<62) == 0 {
					continue
				}
				p.Invoke(history.Input{}).OK(history.Output{Found: w.History().Len() == 40 && i < 50})
			}
		})
		return runner.Setup{Faults: "calm", Check: runner.Linearizable(w, "register")}
	})
	s.Parameters = nil
	var sizes []int
	shrunk(t, shrinker.Shrink{Scenario: s, Runs: 10, Smaller: func(r *runner.Result) { sizes = append(sizes, r.Operations) }}, runner.Config{})
	if len(sizes) == 0 || sizes[0] != 41 {
		t.Errorf("the smaller runs have %v operations, want 41 at once", sizes)
	}
}

// A shrink tries other seeds, whose runs are larger at first.
func TestInterruptedShrinkReturnsTheSmallestRunSoFar(t *testing.T) {
	config := violating(t, counters(), "few", 150)[0]
	for _, steps := range []int{1, 5, 20, 40, 80} {
		ctx, stop := context.WithCancel(t.Context())
		weight := func(r *runner.Result) int { return 4*len(r.Plan) + r.Operations }
		lightest, left := 1<<30, steps
		s, err := shrinker.Shrink{Scenario: counters(), Workers: 1, Progress: func(s *shrinker.Shrunk) {
			lightest = min(lightest, weight(s.Result))
			if left--; left == 0 {
				stop()
			}
		}}.Run(ctx, config)
		stop()
		if err != nil || weight(s.Result) > lightest || s.After.Operations != s.Result.Operations {
			t.Errorf("after %d steps: %v, %v; an earlier run had the weight %d", steps, s.After, err, lightest)
		}
	}
}

func TestShrinkSaysThatItsBudgetIsSpent(t *testing.T) {
	config := violating(t, counters(), "few", 150)[0]
	if s := shrunk(t, shrinker.Shrink{Scenario: counters(), Runs: 5}, config); !s.Spent || s.Late || s.Runs != 5 {
		t.Errorf("got %+v, want 5 runs and a spent budget", s)
	}
}
