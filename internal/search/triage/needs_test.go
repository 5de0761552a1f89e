package triage_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/examples/flaws"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/triage"
	"seedbed.example/network"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// A listener gives up on its peer unless it has had three heartbeats by the time of its check.
type listener struct {
	env   sim.Env
	heard int
}

func (n *listener) Start(env sim.Env) {
	n.env = env
	if env.ID() == 2 {
		env.After(time.Second, func() { env.Always("the peer is not suspected", n.heard >= 3) })
		return
	}
	for i := range time.Duration(5) {
		env.After((i+1)*100*time.Millisecond, func() { env.Send(2, heartbeat{}) })
	}
}

func (n *listener) Receive(sim.NodeID, sim.Message) { n.heard++ }

func TestLossesThatAreOnlyNeededTogetherAreOneFault(t *testing.T) {
	s := runner.New("listeners", func(w *sim.World) runner.Setup {
		w.AddNode("a", func() sim.Node { return new(listener) })
		w.AddNode("b", func() sim.Node { return new(listener) })
		return runner.Setup{Faults: "network"}
	})
	plan := faults.Plan{{Fault: faults.Steady{}}, {For: 2 * time.Second, Fault: faults.Isolate{Node: 2}}}
	_, story := listedStory(t, s, runner.Config{Plan: plan})
	want := regexp.MustCompile(`^The failure needs this fault\. If it is removed, the test passes\.\n` +
		`  F1  from 100ms to 500ms: a is cut off from b, and 5 messages are lost \(`)
	if !want.MatchString(story) || !strings.Contains(story, "to b (lost)") || strings.Contains(story, "steady") {
		t.Errorf("got\n%s", story)
	}
}

func TestRuleAndTheMessagesThatItStrikesAreOneFault(t *testing.T) {
	s := runner.New("listeners", func(w *sim.World) runner.Setup {
		w.AddNode("a", func() sim.Node { return new(listener) })
		w.AddNode("b", func() sim.Node { return new(listener) })
		return runner.Setup{Faults: "network"}
	})
	config := runner.Config{Choices: choice.Mode{Benign: true}, Record: true}
	config.Plan = faults.Plan{{For: time.Second, Fault: faults.Loss{Rate: choice.Always / 2}}}
	for index := range uint64(3) {
		key := choice.Key{Domain: "network loss", Subject: "1->2 heartbeat", Index: index}
		config.Overrides = append(config.Overrides, choice.Override{Key: key, Value: uint64(choice.Always) - 1})
	}
	r, err := s.Run(t.Context(), config)
	if err != nil {
		t.Fatal(err)
	}
	needs := explain.Run(r, triage.Neighbors(t.Context(), s, r)...).Needs
	if len(needs.Faults) != 1 || !strings.Contains(needs.Faults[0].Text, "of messages") || len(needs.Faults[0].Events) != 4 {
		t.Errorf("want one fault with the rule and three losses:\n%v", needs)
	}
}

func TestFaultsOfTheTestAreSaidToBeUntested(t *testing.T) {
	for _, crashesBystander := range []bool{false, true} {
		s := runner.New("listeners", func(w *sim.World) runner.Setup {
			w.AddNode("a", func() sim.Node { return new(listener) })
			w.AddNode("b", func() sim.Node { return new(listener) })
			bystander := w.Serve("c", func(p *sim.Process) { p.Sleep(sim.MaxTime) })
			if crashesBystander {
				w.At(time.Millisecond, func() { w.Crash(bystander) })
			}
			return runner.Setup{Faults: "network"}
		})
		plan := faults.Plan{{For: 2 * time.Second, Fault: faults.Isolate{Node: 2}}}
		r, err := s.Run(t.Context(), runner.Config{Plan: plan, Record: true})
		if err != nil {
			t.Fatal(err)
		}
		needs := explain.Run(r, triage.Neighbors(t.Context(), s, r)...).Needs.String()
		warns := strings.Contains(needs, "The faults that the test injects itself may be needed too.")
		if !strings.Contains(needs, "The failure needs this fault.") || warns != crashesBystander {
			t.Errorf("with a crash by the test (%v):\n%s", crashesBystander, needs)
		}
	}
}

// A relay sends an order to b, and a cancellation that takes a detour over c. The order must come first.
type relay struct {
	env     sim.Env
	ordered bool
}

type (
	order        struct{}
	cancellation struct{}
)

func (n *relay) Start(env sim.Env) {
	n.env = env
	if env.ID() == 1 {
		env.After(time.Millisecond, func() {
			env.Send(2, order{})
			env.Send(3, cancellation{})
		})
	}
}

func (n *relay) Receive(_ sim.NodeID, m sim.Message) {
	switch {
	case m == order{}:
		n.ordered = true
	case n.env.ID() == 3:
		n.env.Send(2, m)
	default:
		n.env.Always("the order is known", n.ordered)
	}
}

func TestOvertakenMessageIsACause(t *testing.T) {
	s := runner.New("relays", func(w *sim.World) runner.Setup {
		w.Network().Impose(network.Condition{Latency: new(network.Uniform(time.Millisecond, 9*time.Millisecond))})
		for _, name := range []string{"a", "b", "c"} {
			w.AddNode(name, func() sim.Node { return new(relay) })
		}
		return runner.Setup{Faults: "none"}
	})
	for seed := range uint64(200) {
		config := runner.Config{Seed: seed, Plan: faults.Plan{}}
		r, err := s.Run(t.Context(), config)
		if err != nil {
			t.Fatal(err)
		}
		if len(r.Violations) == 0 {
			continue
		}
		_, story := listedStory(t, s, config)
		if !strings.Contains(story, "F1  at 1ms: the network delays order from a to b") || strings.Contains(story, "No fault") {
			t.Errorf("got\n%s", story)
		}
		return
	}
	t.Error("no seed fails")
}

func TestLossesToSeveralPeersAreTestedTogether(t *testing.T) {
	i := slices.IndexFunc(flaws.All, func(f flaws.Flaw) bool { return f.Name == "threepc-timeout" })
	s := runner.Unwrap(scenarios.New("threepc", flaws.All[i].Flawed))
	plan := faults.Plan{{For: time.Second, Fault: faults.Loss{Rate: choice.Always, Kinds: []string{"PreCommit", "Outcome"}}}}
	_, story := listedStory(t, s, runner.Config{Plan: plan})
	if !strings.Contains(story, "the network loses PreCommit from coordinator to a and b") {
		t.Errorf("got\n%s", story)
	}
}
