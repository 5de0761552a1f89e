package runner_test

import (
	"cmp"
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

type (
	beat      struct{}
	candidacy struct{}
	ballot    struct{}
)

// An elector has the traffic of a protocol with a leader, and promises nothing.
type elector struct {
	servers int
	slower  time.Duration // by this factor, unless it is 0
	env     sim.Env
	timer   sim.Timer
	leads   bool
}

func (e *elector) Start(env sim.Env) {
	e.env, e.timer = env, env.NewTimer(e.timeout)
	e.wait()
}

func (e *elector) wait() {
	e.timer.Reset(e.env.Rand("timeout").Between(50*time.Millisecond, 90*time.Millisecond) * max(e.slower, 1))
}

func (e *elector) broadcast(m sim.Message) {
	for id := sim.NodeID(1); int(id) <= e.servers; id++ {
		if id != e.env.ID() {
			e.env.Send(id, m)
		}
	}
}

func (e *elector) timeout() {
	if e.leads {
		e.broadcast(beat{})
		e.timer.Reset(20 * time.Millisecond * max(e.slower, 1))
		return
	}
	e.broadcast(candidacy{})
	e.wait()
}

func (e *elector) Receive(from sim.NodeID, m sim.Message) {
	switch m.(type) {
	case beat:
		e.leads = false
		e.wait()
	case candidacy:
		e.env.Point("votes")
		e.env.Send(from, ballot{})
	case ballot:
		if !e.leads && !e.env.Buggify("decline") {
			e.leads = true
			e.timeout()
		}
	default:
		e.env.Send(from, m)
	}
}

func elections(servers int, setup runner.Setup) *runner.Scenario {
	return slowElections(servers, 1, setup)
}

func slowElections(servers int, slower time.Duration, setup runner.Setup) *runner.Scenario {
	return runner.New("elections", func(w *sim.World) runner.Setup {
		for _, name := range strings.Fields("a b c d e f g h i")[:servers] {
			w.AddNode(name, func() sim.Node { return &elector{servers: servers, slower: slower} })
		}
		setup.Span = cmp.Or(setup.Span, 2*time.Second)
		setup.Workload = runner.Workload{Operations: 20, Client: func(c *runner.Client) {
			c.Each(func(i int) { _, _ = c.Call(sim.NodeID(1+i%servers), i, 10*time.Millisecond) })
		}}
		return setup
	})
}

// effectOf returns the kind of a fault, or that which a place aims.
func effectOf(e faults.Entry) string {
	if place, ok := e.Fault.(faults.Place); ok {
		return place.Then
	}
	return string(faults.KindOf(e.Fault))
}

// exceededLimit looks at what has really happened, and not at the plan.
func exceededLimit(r *runner.Result, setup runner.Setup) string {
	events := r.World.Trace().Events
	down, paused := make(map[sim.NodeID]bool), make(map[sim.NodeID]bool)
	for _, e := range events {
		switch {
		case e.Kind == sim.CrashEvent && slices.Contains(setup.Reliable, e.Node):
			return "a reliable server crashes: " + e.String()
		case e.Kind == sim.CrashEvent:
			down[e.Node] = true
		case e.Kind == sim.BootEvent:
			delete(down, e.Node)
		case e.Kind == sim.FaultEvent && e.Name == "pause":
			paused[e.Node] = true
		case e.Kind == sim.DeliverEvent && setup.MaxDelay > 0 && !paused[e.Node] && e.At-events[e.Cause-1].At > setup.MaxDelay:
			return "a message is too late: " + e.String()
		}
		if setup.MaxDown > 0 && len(down) > setup.MaxDown {
			return "too many servers are down: " + e.String()
		}
	}
	return ""
}

func TestProfileCrashInterruptsBroadcastsWithoutNames(t *testing.T) {
	for seed := range uint64(100) {
		r := mustRun(t, elections(3, runner.Setup{Faults: "crash"}), runner.Config{Seed: seed})
		if sent := r.World.Network().Sent(); sent["beat"]%2 == 1 || sent["candidacy"]%2 == 1 {
			return
		}
	}
	t.Error("each broadcast went to both other servers")
}

func TestNegativeMaxDelayIsRefused(t *testing.T) {
	_, err := elections(3, runner.Setup{MaxDelay: -time.Second}).Run(t.Context(), runner.Config{})
	if err == nil || !strings.Contains(err.Error(), "MaxDelay is -1s") {
		t.Errorf("got %v", err)
	}
}
