package runner_test

import (
	"cmp"
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/internal/dev/slow"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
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
	return faults.KindOf(e.Fault)
}

func TestStrikesGiveTheSameRunAsAPlan(t *testing.T) {
	s := elections(3, runner.Setup{})
	deliveries := func(r *runner.Result) (times []time.Duration) {
		for _, e := range r.World.Trace().Events {
			if e.Kind == sim.DeliverEvent {
				times = append(times, e.At)
			}
		}
		return times
	}
	struck, different := make(map[string]bool), 0
	var latest faults.Duration
	const runs = 1000
	for seed := range uint64(runs) {
		reacting := mustRun(t, s, runner.Config{Seed: seed, Mixed: true, Record: true})
		config := reacting.Config
		config.Plan = reacting.PlainPlan()
		if !slices.Equal(deliveries(reacting), deliveries(mustRun(t, s, config))) {
			different++
		}
		for _, e := range config.Plan {
			place, aimed := e.Fault.(faults.Place)
			latest = max(latest, place.By)
			if aimed || strings.HasPrefix(effectOf(e), "client") || reacting.Injected[effectOf(e)] == 0 {
				struck[effectOf(e)] = true
			}
			if effectOf(e) == "react" {
				t.Fatalf("seed %d: the plain plan has %v", seed, e)
			}
		}
	}
	if different > runs/100 { // a strike may coincide with another event
		t.Errorf("%d of %d runs differ", different, runs)
	}
	for _, kind := range strings.Fields("loss delay duplicate crash pause partition oneway bridge clog clientpause clientcut buggify hold cue") {
		if !struck[kind] {
			t.Errorf("no strike was a %s", kind)
		}
	}
	if time.Duration(latest) < 1500*time.Millisecond {
		t.Errorf("no message was later than %v, want most of the span", latest)
	}
}

func TestEveryLimitHoldsInEveryStyle(t *testing.T) {
	excludable := strings.Fields("loss delay duplicate crash pause partition oneway bridge clog clientpause clientcut buggify")
	for _, seed := range slow.Seeds(800, 20_000) {
		d := choice.NewStream(choice.Seed(seed), "test", "limits")
		servers := 1 + int(d.N(7))
		setup := runner.Setup{
			MaxDown: int(d.N(4)), MaxDrift: 1000 * int(d.N(3)), MaxOffset: time.Duration(d.N(3)) * time.Second,
			Reliable: []sim.NodeID{1}[:d.N(2)],
			Without:  slices.DeleteFunc(slices.Clone(excludable), func(string) bool { return d.N(8) > 0 }),
		}
		if d.N(2) == 1 { // a server that is paused or slow handles a message later than it arrives
			setup.MaxDelay = 20 * time.Millisecond << d.N(4)
			setup.Without = append(setup.Without, "slow")
		}
		r := mustRun(t, elections(servers, setup), runner.Config{Seed: seed, Mixed: true, Record: true})

		plan := r.PlainPlan()
		shape := faults.Shape{
			Nodes: servers, Span: 2 * time.Second, Reliable: setup.Reliable,
			MaxDown: setup.MaxDown, MaxDrift: setup.MaxDrift, MaxOffset: setup.MaxOffset, MaxDelay: setup.MaxDelay,
		}
		if err := plan.Check(shape); err != nil {
			t.Fatalf("seed %d: %v\n%v", seed, err, plan)
		}
		for _, e := range plan {
			if slices.Contains(setup.Without, effectOf(e)) {
				t.Fatalf("seed %d: without %v, it has %v", seed, setup.Without, e)
			}
		}
		if problem := exceededLimit(r, setup); problem != "" {
			t.Fatalf("seed %d: %s\n%v", seed, problem, r.Plan)
		}
	}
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
