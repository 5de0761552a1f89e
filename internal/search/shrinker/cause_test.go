package shrinker_test

import (
	"slices"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/sim"
)

type heartbeat struct{}

type sender struct{ env sim.Env }

func (s *sender) Start(env sim.Env) {
	s.env = env
	s.beat()
}

func (s *sender) beat() {
	s.env.Send(2, heartbeat{})
	s.env.After(100*time.Millisecond, s.beat)
}

func (*sender) Receive(sim.NodeID, sim.Message) {}

// A watcher fails after a silence, whichever fault has caused that. If it is fragile, it fails in the same way at a restart.
type watcher struct {
	env     sim.Env
	heard   time.Duration
	fragile bool
}

func (w *watcher) Start(env sim.Env) {
	w.env, w.heard = env, env.Elapsed()
	env.Always("the watcher works", !w.fragile || env.Elapsed() == 0)
}

func (w *watcher) Receive(sim.NodeID, sim.Message) {
	w.env.Always("the watcher works", w.env.Elapsed()-w.heard < 500*time.Millisecond)
	w.heard = w.env.Elapsed()
}

func TestFailuresAreGroupedByCause(t *testing.T) {
	for fragile, bugs := range map[bool]int{false: 1, true: 2} {
		s := runner.New("watch", func(w *sim.World) runner.Setup {
			w.AddNode("sender", func() sim.Node { return &sender{} })
			w.AddNode("watcher", func() sim.Node { return &watcher{fragile: fragile} })
			return runner.Setup{Without: []string{"clockjump", "clockstep", "clockoffset", "clockdrift", "clockfreeze"}}
		})
		report, err := explore.Hunt{Scenario: s, Seeds: 100, KeepGoing: true}.Run(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		groups, _, err := shrinker.Grouping{Shrink: shrinker.Shrink{Scenario: s}}.Groups(t.Context(), report.Failures)
		if err != nil {
			t.Fatal(err)
		}
		if len(groups) != bugs {
			for _, g := range groups {
				t.Log(g.Count, g.Smallest.Result.Plan)
			}
			t.Errorf("%d bugs are in %d groups", bugs, len(groups))
		}
	}
}

func TestViolationsOfOneMinimalRunAreOneGroup(t *testing.T) {
	// The damage is always noticed by both checks, and either may be the first.
	s := runner.New("damage", func(w *sim.World) runner.Setup {
		w.AddNode("server", func() sim.Node { return idle{} })
		kinds := []string{"lost", "stale"}
		w.Go("client", func(p *sim.Process) {
			if p.Rand("order").N(2) == 1 {
				slices.Reverse(kinds)
			}
		})
		check := func() (checkers.Verdict, []checkers.Violation) {
			return checkers.Violated, []checkers.Violation{{Checker: "data", Kind: kinds[0]}, {Checker: "data", Kind: kinds[1]}}
		}
		return runner.Setup{Faults: "calm", Check: check}
	})
	report, err := explore.Hunt{Scenario: s, Seeds: 8, KeepGoing: true}.Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	groups, _, err := shrinker.Grouping{Shrink: shrinker.Shrink{Scenario: s}}.Groups(t.Context(), report.Failures)
	symptoms := len(shrinker.BySymptom(report.Failures))
	if err != nil || symptoms != 2 || len(groups) != 1 {
		t.Errorf("%d symptoms are in %d groups, want 2 in 1: %v", symptoms, len(groups), err)
	}
}
