package triage_test

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/triage"
	"seedbed.example/sim"
)

// A witness expects that one of the other nodes has answered by the time of its check.
type witness struct {
	env   sim.Env
	heard bool
}

func (n *witness) Start(env sim.Env) {
	n.env = env
	if env.ID() == 1 {
		env.After(time.Second, func() { env.Always("somebody is left", n.heard) })
		return
	}
	env.After(500*time.Millisecond, func() { env.Send(1, heartbeat{}) })
}

func (n *witness) Receive(sim.NodeID, sim.Message) { n.heard = true }

func TestFaultThatCannotBeRemovedWholeKeepsOnlyATestedPart(t *testing.T) {
	s := runner.New("witnesses", func(w *sim.World) runner.Setup {
		for _, name := range []string{"a", "b", "c", "d"} {
			w.AddNode(name, func() sim.Node { return new(witness) })
		}
		return runner.Setup{Faults: "crash"}
	})
	plan := faults.Plan{{At: time.Millisecond, For: 2 * time.Second, Fault: faults.Crash{Nodes: []sim.NodeID{2, 3, 4}}}}
	r, err := s.Run(t.Context(), runner.Config{Plan: plan, Record: true})
	if err != nil {
		t.Fatal(err)
	}
	neighbors := triage.Neighbors(t.Context(), s, r)
	needs := explain.Run(r, neighbors...).Needs
	if len(needs.Faults) != 1 || len(needs.Faults[0].Events) != 3 {
		t.Fatalf("want one fault with three parts:\n%v", needs)
	}

	interrupted := func(runner.Config) (*runner.Result, error) { return nil, context.Canceled }
	needs = explain.Run(r, triage.ConfirmWith(r, slices.Clone(neighbors), interrupted)...).Needs
	if len(needs.Faults) != 1 || len(needs.Faults[0].Events) != 1 || !strings.Contains(needs.Faults[0].Text, "b crashes") {
		t.Errorf("want only the crash of b, which was removed by itself:\n%v", needs)
	}
}
