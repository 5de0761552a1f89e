package runner_test

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"seedbed.example/checkers"
	"seedbed.example/internal/dev/spectest"
	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/network"
	"seedbed.example/sim"
)

// An audit is a cluster that checks from the inside that nothing happens to it which its setup rules out. It knows nothing
// of how lists are played.
type audit struct {
	setup   runner.Setup
	ordered bool

	world           *sim.World
	letters         []*letter
	starts          map[sim.NodeID]int
	lastUp          [4]time.Duration   // of each server
	lastSeen        map[connection]int // the number of the last letter
	healed, checked bool
	seen            map[string]bool // the faults that it has noticed
}

// A connection lasts as long as the process of its sender.
type connection struct {
	from, to sim.NodeID
	start    int // of the sender
}

type letter struct {
	number, copies int
	connection
	sent time.Duration
	hops int
	left bool // no crash has come before its send
}

// The latencies of the audit's network.
const fastest, slowest = time.Millisecond, 3 * time.Millisecond

func (a *audit) allows(kind string) bool {
	return a.setup.Faults != "calm" && !slices.Contains(a.setup.Without, kind)
}

func (a *audit) mayPause() bool { return a.allows("pause") && a.setup.MaxDown == 0 }

func (a *audit) fault(kind string, happened, allowed bool) {
	a.seen[kind] = a.seen[kind] || happened
	a.world.Never("a "+kind+" that the setup rules out", happened && !allowed)
}

func (a *audit) build(w *sim.World) runner.Setup {
	a.world, a.starts, a.lastSeen = w, make(map[sim.NodeID]int), make(map[connection]int)
	w.Network().SetLatency(network.Uniform(fastest, slowest))
	if a.ordered {
		w.Network().Impose(network.Condition{Ordered: true})
	}
	for _, name := range []string{"a", "b", "c"} {
		w.AddNode(name, func() sim.Node { return &auditor{audit: a} })
	}
	w.AfterEach(a.checkDown)

	setup := a.setup
	setup.Span, setup.Core = 300*time.Millisecond, 3
	setup.Heal = func([]sim.NodeID) { a.healed = true }
	setup.Check = a.check
	setup.Workload = runner.Workload{Clients: 1, Operations: 4, Client: func(c *runner.Client) {
		c.Each(func(int) { a.post(c.Send, c.ID(), 1, 1) })
		c.AwaitHeal()
		c.Sleep(50 * time.Millisecond)
	}}
	return setup
}

func (a *audit) checkDown() {
	down := 0
	for _, id := range a.world.Servers() {
		if a.world.Up(id) {
			a.lastUp[id] = a.world.Now()
		} else if a.starts[id] > 0 {
			down++
			a.fault("crash", true, a.allows("crash") && !slices.Contains(a.setup.Reliable, id))
		}
	}
	a.world.Always("at most MaxDown servers are down", down <= cmp.Or(a.setup.MaxDown, 3))
}

func (a *audit) check() (checkers.Verdict, []checkers.Violation) {
	a.checked = true
	for _, l := range a.letters {
		lost := l.left && l.copies == 0 && l.sent+slowest < a.world.Now() && a.starts[l.to] == 1
		a.fault("loss", lost, a.allows("loss"))
	}
	for _, id := range a.world.Servers() {
		n, up := a.world.Node(id).(*auditor)
		a.world.Always("each server is up, and has had its timers", up && slices.Min(n.deadlines) >= a.world.Now())
	}
	return checkers.Holds, nil
}

func (a *audit) post(send func(sim.NodeID, sim.Message), from, to sim.NodeID, hops int) {
	l := &letter{number: len(a.letters), connection: connection{from, to, a.starts[from]}, sent: a.world.Now(), hops: hops}
	a.letters = append(a.letters, l)
	send(to, l.number) // and not the letter, which changes
	l.left = true
}

type auditor struct {
	*audit
	env       sim.Env
	deadlines []time.Duration // of its two timers
	timers    []sim.Timer
	reached   time.Duration // the deadline of the timer that has fired last
}

func (n *auditor) Start(env sim.Env) {
	n.env, n.deadlines = env, make([]time.Duration, 2)
	n.world.Always("a restart takes time", n.starts[env.ID()] == 0 || n.world.Now() >= n.lastUp[env.ID()]+time.Millisecond)
	n.starts[env.ID()]++
	n.timers = []sim.Timer{env.NewTimer(n.heartbeat), env.NewTimer(n.timeout)}
	n.set(0)
	n.set(1)
}

func (n *auditor) set(timer int) {
	wait := n.env.Rand("wait").Between(20*time.Millisecond, 80*time.Millisecond)
	n.deadlines[timer] = n.world.Now() + wait
	n.timers[timer].Reset(wait)
}

func (n *auditor) heartbeat() { n.expire(0) }
func (n *auditor) timeout()   { n.expire(1) }

func (n *auditor) expire(timer int) {
	n.reached = n.deadlines[timer]
	n.world.Always("no timer is early", n.world.Now() >= n.reached)
	n.world.Always("timers fire in their order", n.reached == slices.Min(n.deadlines))
	n.fault("pause", n.world.Now() > n.reached, n.mayPause())
	n.set(timer)
	for _, to := range n.world.Servers() {
		n.post(n.env.Send, n.env.ID(), to, timer)
	}
}

func (n *auditor) Receive(from sim.NodeID, m sim.Message) {
	l, w := n.letters[m.(int)], n.world
	l.copies++
	if from == l.to {
		w.Always("a message to oneself arrives once", l.copies == 1)
		n.fault("pause", w.Now() > l.sent, n.mayPause())
		return
	}
	w.Always("a message takes time", w.Now() >= l.sent+fastest)
	w.Always("a message waits for the timers that were due before it", slices.Min(n.deadlines) >= l.sent+fastest)
	n.fault("duplicate", l.copies > 1, n.allows("duplicate") && l.copies == 2)

	// Of a node that may be paused, only the order of its inbox tells when the message has arrived.
	took := w.Now() - l.sent
	if n.mayPause() {
		took = n.reached - l.sent
	}
	n.fault("delay", took > slowest, n.allows("delay") && took <= cmp.Or(n.setup.MaxDelay, time.Hour))

	n.fault("reordering", l.number < n.lastSeen[l.connection], !n.ordered)
	n.lastSeen[l.connection] = l.number
	if l.hops > 0 {
		n.set(1)
		n.post(n.env.Send, n.env.ID(), l.to%3+1, 0)
	}
}

func drawSetup(t *rapid.T) runner.Setup {
	setup := runner.Setup{
		Faults:   rapid.SampledFrom([]string{"mix", "swarm", "mix", "calm"}).Draw(t, "profile"),
		MaxDown:  rapid.IntRange(0, 1).Draw(t, "MaxDown"),
		MaxDelay: rapid.SampledFrom([]time.Duration{0, 10 * time.Millisecond}).Draw(t, "MaxDelay"),
		Reliable: rapid.SampledFrom([][]sim.NodeID{nil, {2}}).Draw(t, "Reliable"),
	}
	for _, kind := range []string{"loss", "duplicate", "delay", "pause", "crash"} {
		if rapid.Bool().Draw(t, "without "+kind) {
			setup.Without = append(setup.Without, kind)
		}
	}
	if rapid.Bool().Draw(t, "Ready") {
		setup.Ready = func(*sim.Process) error { return nil }
	}
	return setup
}

func (a audit) run(t *rapid.T, seed uint64, list *steplist.List) *runner.Result {
	r, err := runner.New("audit", a.build).Run(t.Context(), runner.Config{Seed: seed, Plan: faults.Plan{}, Steps: list})
	if err != nil {
		t.Fatal(err)
	}
	if r.Verdict != checkers.Holds || !a.healed || !a.checked {
		t.Fatalf("%s %v; healed: %v, checked: %v", r.Verdict, r.Violations, a.healed, a.checked)
	}
	return r
}

// outdated gives a list names that the code does not have, and some guess about those that it has.
func outdated(t *rapid.T, list *steplist.List) *steplist.List {
	renamed := rapid.SliceOfN(rapid.SampledFrom([]string{"letter", "heartbeat", "timeout"}), 1, 3).Draw(t, "renamed")
	removed := rapid.Bool().Draw(t, "removed")
	var steps []steplist.Step
	for _, s := range list.Steps {
		isRenamed := slices.ContainsFunc(renamed, func(name string) bool { return strings.Contains(s.Name, name) })
		if isRenamed {
			s.Name = "old " + s.Name
		}
		if !isRenamed || !removed {
			steps = append(steps, s)
		}
	}
	milliseconds := func(label string) time.Duration {
		return time.Duration(rapid.SampledFrom([]int{0, 1, 30, 64, 128}).Draw(t, label)) * time.Millisecond
	}
	return &steplist.List{Steps: steps, Guess: &steplist.Guess{
		Seed: rapid.Uint64().Draw(t, "seed of the guess"), Percent: rapid.Uint64Range(0, 2).Draw(t, "halves") * 50,
		Soon: milliseconds("soon"), Lag: milliseconds("lag"), Patient: rapid.Bool().Draw(t, "patient"),
	}}
}

func TestTheStepsOfARunRepeatIt(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		a := audit{setup: drawSetup(t), seen: make(map[string]bool)}
		seed := rapid.Uint64().Draw(t, "seed")
		observed := a.run(t, seed, &steplist.List{Observe: true})
		if observed.Hash != a.run(t, seed, nil).Hash {
			t.Fatal("observing has changed the run")
		}
		inRecovery := func(s steplist.Taken) bool { return s.Time > observed.Span() }
		want := slices.DeleteFunc(conduct.Of(observed.World).Taken(), inRecovery)
		listed := a.run(t, seed, &steplist.List{Steps: steplist.Timed(want)})

		describe := func(taken []steplist.Taken) (lines []string) {
			for _, s := range taken {
				lines = append(lines, fmt.Sprintln(s.ID, s.Time, s.Do, s.Node, s.From, s.Name))
			}
			return lines
		}
		spectest.Same(t, "the steps", describe(want), describe(conduct.Of(listed.World).Taken()))
	})
}

func TestListPausesNoClientIfDelaysAreLimited(t *testing.T) {
	for _, limit := range []time.Duration{0, 10 * time.Millisecond} {
		r := mustRun(t, elections(3, runner.Setup{MaxDelay: limit}), runner.Config{Mixed: true, Plan: faults.Plan{}})
		free, _ := r.Freedoms()
		if free.ClientPause != (limit == 0) {
			t.Errorf("with MaxDelay %v, a list may pause clients: %t", limit, free.ClientPause)
		}
	}
}

// An alarmed node calls a function once, some time after its start, and notes when it receives a message.
type alarmed struct {
	env      sim.Env
	after    time.Duration
	ring     func(sim.Env)
	received *[]time.Duration
}

func (n *alarmed) Start(env sim.Env) {
	n.env = env
	env.After(n.after, func() { n.ring(env) })
}

func (n *alarmed) Receive(sim.NodeID, sim.Message) {
	*n.received = append(*n.received, n.env.Elapsed())
}

// The list knows no message that the first node sends. A guess delivers it after the list's step, if it can be so late.
func TestNoGuessHasAMessageArriveAfterMaxDelay(t *testing.T) {
	for step, arrives := range map[time.Duration]bool{105 * time.Millisecond: true, 500 * time.Millisecond: false} {
		var received []time.Duration
		s := runner.New("alarms", func(w *sim.World) runner.Setup {
			received = nil
			send := func(env sim.Env) { env.Send(2, "news") }
			w.AddNode("a", func() sim.Node { return &alarmed{after: 100 * time.Millisecond, ring: send} })
			w.AddNode("b", func() sim.Node { return &alarmed{after: step, ring: func(sim.Env) {}, received: &received} })
			return runner.Setup{MaxDelay: 10 * time.Millisecond, Without: []string{"pause"}}
		})
		list := &steplist.List{Steps: []steplist.Step{{ID: 1, Do: steplist.Timer, Node: 2}}, Guess: &steplist.Guess{Percent: 100}}
		mustRun(t, s, runner.Config{Mixed: true, Plan: faults.Plan{}, Steps: list})
		if (len(received) > 0) != arrives {
			t.Errorf("with a step at %v, the message of 100ms arrives at %v; want that it arrives: %t", step, received, arrives)
		}
	}
}
