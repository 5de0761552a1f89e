package triage_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/examples/flaws"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/internal/search/store"
	"seedbed.example/internal/search/triage"
	"seedbed.example/network"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

// A watcher gives up on its peer if it has heard nothing for a while, even if it has been paused itself.
type watcher struct {
	env   sim.Env
	heard time.Duration
}

type heartbeat struct{}

func (n *watcher) Start(env sim.Env) {
	n.env = env
	env.After(50*time.Millisecond, n.tick)
}

func (n *watcher) tick() {
	n.env.Always("the peer is not suspected", n.env.Elapsed()-n.heard < 200*time.Millisecond)
	n.env.Send(3-n.env.ID(), heartbeat{})
	n.env.After(50*time.Millisecond, n.tick)
}

func (n *watcher) Receive(sim.NodeID, sim.Message) { n.heard = n.env.Elapsed() }

// watchersFailure returns the recorded list of a failure, and its story.
func watchersFailure(t *testing.T, plan faults.Plan, own network.Condition) (*runner.Result, string) {
	s := runner.New("watchers", func(w *sim.World) runner.Setup {
		w.Network().Impose(own)
		for _, name := range []string{"a", "b"} {
			w.AddNode(name, func() sim.Node { return new(watcher) })
		}
		return runner.Setup{Faults: "crash"}
	})
	return listedStory(t, s, runner.Config{Plan: plan})
}

func listedStory(t *testing.T, s *runner.Scenario, config runner.Config) (*runner.Result, string) {
	failed, err := s.Run(t.Context(), config)
	if err != nil {
		t.Fatal(err)
	}
	shrinker.Shrink{Scenario: s}.List(t.Context(), failed)
	told, err := triage.Record(t.Context(), s, failed)
	if err != nil {
		t.Fatal(err)
	}
	e := explain.Run(told, triage.Neighbors(t.Context(), s, told)...)
	return told, e.Needs.String() + "\n" + e.Story()
}

func TestPausesOfAListAreTold(t *testing.T) {
	pause := faults.Entry{At: time.Second, For: time.Second, Fault: faults.Pause{Node: 2}}
	_, story := watchersFailure(t, faults.Plan{pause}, network.Condition{})
	for _, want := range []string{
		"The failure needs this fault.", "b is paused, which holds up 3 messages", "to b (which is paused)", "[needed fault F1]",
		"Still paused, with a timer or a message waiting since: b (50ms).",
	} {
		if !strings.Contains(story, want) || strings.Contains(story, "delay") {
			t.Errorf("want %q and no delay in\n%s", want, story)
		}
	}
}

func TestNetworkWithACutOfTheTestIsNotHealthy(t *testing.T) {
	told, story := watchersFailure(t, faults.Plan{}, network.Condition{Cut: true})
	if explain.Healthy(told) {
		t.Errorf("it is said to need no fault:\n%s", story)
	}
}

func TestListWithALateWriteNamesMaxDelay(t *testing.T) {
	const name = "redlock-late-write"
	repro, err := store.OpenRepro("../../../examples/flaws/testdata/" + name + store.ReproSuffix)
	if err != nil {
		t.Fatal(err)
	}
	flaw := flaws.All[slices.IndexFunc(flaws.All, func(f flaws.Flaw) bool { return f.Name == name })]
	_, story := listedStory(t, runner.Unwrap(scenarios.New(name, flaw.Flawed)), repro.Config())
	for _, want := range []string{"the network delays Put from client 1 to store", "[needed fault F1]", "set Setup.MaxDelay"} {
		if !strings.Contains(story, want) {
			t.Errorf("want %q in\n%s", want, story)
		}
	}
}

// A proxy passes each request on to two backends, and never frees the slot of one that gets no answer.
type proxy struct {
	env     sim.Env
	client  sim.NodeID
	pending map[int]bool
}

type backend struct{ env sim.Env }

func (n *proxy) Start(env sim.Env) { n.env, n.pending = env, make(map[int]bool) }

func (n *proxy) Receive(from sim.NodeID, m sim.Message) {
	const slots = 2
	request := m.(int)
	switch {
	case from == 2 || from == 3:
		delete(n.pending, request)
		n.env.Send(n.client, "done")
	case len(n.pending) < slots:
		n.client, n.pending[request] = from, true
		n.env.Send(2, request)
		n.env.Send(3, request)
	}
}

func (n *backend) Start(env sim.Env) { n.env = env }

func (n *backend) Receive(from sim.NodeID, m sim.Message) { n.env.Send(from, m) }

// Lost messages leak one slot, and a partition that never ends leaks the other.
func TestLossesThatAStallNeedsTogetherAreListed(t *testing.T) {
	s := runner.New("proxy", func(w *sim.World) runner.Setup {
		server := w.AddNode("proxy", func() sim.Node { return new(proxy) })
		w.AddNode("a", func() sim.Node { return new(backend) })
		w.AddNode("b", func() sim.Node { return new(backend) })
		w.Go("client", func(p *sim.Process) {
			for request := 0; ; request++ {
				if _, err := p.Call(server, request, 100*time.Millisecond); err == nil && request > 1 {
					return
				}
			}
		})
		return runner.Setup{Faults: "network", Span: 150 * time.Millisecond}
	})
	cut := func(to sim.NodeID) faults.Fault { return faults.OneWay{From: []sim.NodeID{1}, To: []sim.NodeID{to}} }
	_, story := listedStory(t, s, runner.Config{Plan: faults.Plan{
		{For: 50 * time.Millisecond, Fault: cut(2)},
		{For: 140 * time.Millisecond, Fault: cut(3)},
		{At: 60 * time.Millisecond, Fault: cut(2)},
	}})
	if !strings.Contains(story, "sends 0 to a (lost), b (lost)") || !strings.Contains(story, "needs these 3 faults") {
		t.Errorf("the first request is not marked:\n%s", story)
	}
}
