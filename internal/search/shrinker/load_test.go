package shrinker_test

import (
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

// Each restart of a server costs many messages, and so would fewer operations exceed the budget.
func TestBudgetKeepsItsOperations(t *testing.T) {
	const operations = 12
	s := runner.Unwrap(scenarios.New("restarts", func(w *sim.World) scenarios.Setup {
		for _, peer := range []sim.NodeID{2, 1} {
			starts := 0
			w.Serve("server", func(p *sim.Process) {
				starts++
				for i := 0; i < 1+100*min(starts-1, 1); i++ {
					p.Send(peer, 1)
				}
				for {
					from, m, _ := p.Receive(time.Hour)
					if m == "ping" {
						p.Send(from, m)
					}
				}
			})
		}
		scenarios.Budget(w, "msgs/op", 8)
		return scenarios.Setup{Core: 2, Without: []string{"clientcrash"}, Workload: scenarios.Workload{Client: func(c *scenarios.Client) {
			c.Each(func(int) {
				op := c.Invoke("ping")
				for {
					if _, err := c.Call(1, "ping", time.Second); err == nil {
						break
					}
					c.Sleep(time.Second)
				}
				op.OK("pong")
			})
		}}}
	}))
	failures := 0
	for seed := range uint64(30) {
		r, err := s.Run(t.Context(), runner.Config{Seed: seed, Mixed: true, Parameters: map[string]string{"operations": "12"}})
		if err != nil {
			t.Fatal(err)
		}
		if r.Verdict != checkers.Violated {
			continue
		}
		failures++
		shrunk, err := shrinker.Shrink{Scenario: s, Runs: 300}.From(t.Context(), r)
		if err != nil {
			t.Fatal(err)
		}
		if got := shrunk.Result; got.Answered != operations || len(got.Plan) == 0 {
			t.Errorf("seed %d is shrunk to %d operations and %d faults, want all operations and a fault", seed, got.Answered, len(got.Plan))
		}
	}
	if failures < 5 {
		t.Errorf("only %d runs exceed the budget", failures)
	}
}
