package paxos

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/internal/teach/course/outage"
	"seedbed.example/internal/teach/course/wrongclocks"
	"seedbed.example/network"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	worldchoice "seedbed.example/sim/choice"
	"seedbed.example/sim/faults"
	"seedbed.example/sim/history"
	"seedbed.example/simtest"
)

func TestWorlds(t *testing.T) {
	everything := []string{"loss", "duplicate", "delay", "reorder", "clog", "isolate", "oneway", "partition", "pause", "slow", "crash", "point", "crashloop"}
	for _, world := range []struct {
		name      string
		proposers int
		faults    []string // of the profile "chaos"
	}{
		{"one proposer", 1, nil},
		{"two proposers", 2, nil},
		{"messages are lost or late", 3, []string{"loss", "delay", "reorder", "clog"}},
		{"acceptors are cut off", 3, []string{"isolate", "oneway", "partition"}},
		{"an acceptor is gone", 2, nil},
		{"acceptors crash", 3, []string{"point"}},
		{"everything", 3, everything},
	} {
		t.Run(world.name, func(t *testing.T) {
			simtest.Run(t, 2000, func(w *sim.World) scenarios.Setup {
				s := setup(w, world.proposers, world.faults)
				if world.name == "an acceptor is gone" {
					s.Span, s.Core, s.RestDown = time.Millisecond, 2, true // any of them, from the beginning
				}
				return s
			})
		})
	}
	t.Run("prompt answers when nothing fails", func(t *testing.T) { // so that waiting out the faults is no solution
		simtest.Run(t, 50, func(w *sim.World) scenarios.Setup {
			s := setup(w, 1, nil)
			w.Network().SetLatency(network.Constant(time.Millisecond))
			s.Span, s.Bound = time.Millisecond, 250*time.Millisecond
			return s
		})
	})
	t.Run("a long outage", func(t *testing.T) {
		simtest.Run(t, 1, func(w *sim.World) scenarios.Setup { return outageWorld(w, "Propose") })
	})
	t.Run("a long outage at any moment", func(t *testing.T) {
		simtest.Run(t, 100, func(w *sim.World) scenarios.Setup { return outageWorld(w, "") })
	})
	t.Run("most proposals are lost", func(t *testing.T) { simtest.Run(t, 2000, lostProposalsWorld) })
	t.Run("faults at the worst moments", func(t *testing.T) {
		simtest.Run(t, 500, func(w *sim.World) scenarios.Setup {
			s := setup(w, 3, everything)
			s.Faults = "mix"
			return s
		})
	})
	t.Run("all wall clocks are wrong", func(t *testing.T) {
		simtest.Run(t, 200, func(w *sim.World) scenarios.Setup {
			return wrongclocks.WithWrongClocks(w, setup(w, 2, nil))
		})
	})
}

func setup(w *sim.World, proposers int, kinds []string) scenarios.Setup {
	var acceptors []sim.NodeID
	r := &record{world: w, accepted: make(map[proposal][]int)}
	for i := range 3 {
		acceptors = append(acceptors, w.AddNode(fmt.Sprint("acceptor ", i+1), func() sim.Node {
			return &observed{acceptor: &Acceptor{}, record: r, number: i + 1}
		}))
	}
	w.Network().SetLatency(network.Exponential(time.Millisecond, 20*time.Millisecond))
	s := scenarios.Setup{
		Faults: "chaos", Without: faults.KindsExcept(kinds...), Kinds: []string{"promise", "accepted"},
		Span: 300 * time.Millisecond,
		Workload: scenarios.Workload{Clients: proposers, Operations: 2 * proposers, Contend: true, Client: func(c *scenarios.Client) {
			p := &Proposer{Process: c.Process, Number: 3 - proposers + c.Number, Acceptors: acceptors}
			value := string(rune('A' - 1 + c.Number + 3*int(c.Rand("value").N(8))))
			propose := func(int) {
				op := c.Invoke(history.Input{F: history.Propose, Value: value})
				op.OK(history.Output{Value: p.Propose(value), Found: true})
			}
			allowBackoff(w, c)
			c.Each(propose)
			c.AwaitHeal()
			propose(0)
		}},
		Check: scenarios.Linearizable(w, "consensus"),
	}
	if kinds == nil {
		// No fault aims at a message here, and a solution that is only begun need not send both kinds.
		s.Faults, s.Kinds = "calm", nil
	}
	return s
}

// lostProposalsWorld lets most proposals reach one acceptor at most. So the acceptors come to have different values from
// many ballots before one is chosen.
func lostProposalsWorld(w *sim.World) scenarios.Setup {
	s := setup(w, 3, nil)
	s.Span = time.Second
	w.Network().SetLatency(network.Exponential(time.Millisecond, 3*time.Millisecond))
	loss := faults.Loss{Rate: 60 * worldchoice.Percent, Kinds: []string{"accept"}}
	faults.Inject(w, w.Servers(), faults.Plan{{For: s.Span, Fault: loss}})
	return s
}

// allowBackoff gives a proposer more time while it sleeps for seconds and has tried few ballots. Ten of them can fail
// by chance, and if each doubles the wait, they take longer than clients are usually given.
func allowBackoff(w *sim.World, c *scenarios.Client) {
	const period, fewMessages = 2 * time.Second, 600
	var sentBefore uint64
	var look func()
	look = func() {
		kinds := w.Network().Sent(int(c.ID()))
		sent := kinds["prepare"] + kinds["accept"]
		if w.Now() >= 24*time.Hour || sent >= fewMessages {
			return
		}
		if sent == sentBefore && strings.Contains(w.Waiting(c.ID()), "Sleep") {
			c.Progressed()
		}
		sentBefore = sent
		w.At(w.Now()+period, look)
	}
	w.At(w.Now()+period, look)
}

// A record has what the acceptors have promised and accepted.
type record struct {
	world    *sim.World
	did      [3][]string        // by each acceptor
	accepted map[proposal][]int // by which acceptors
	chosen   string
}

func (r *record) add(acceptor int, format string, args ...any) {
	r.did[acceptor-1] = append(r.did[acceptor-1], fmt.Sprintf(format, args...))
}

// accept records that an acceptor has accepted a proposal. It is a violation if another value was chosen before.
func (r *record) accept(acceptor int, p proposal) {
	r.add(acceptor, "accepted %q in %d", p.Value, p.Ballot)
	if !slices.Contains(r.accepted[p], acceptor) {
		r.accepted[p] = append(r.accepted[p], acceptor)
	}
	if len(r.accepted[p]) < 2 || p.Value == r.chosen {
		return
	}
	if r.chosen == "" {
		r.chosen = p.Value
		return
	}
	text := fmt.Sprintf("two values are chosen, first %q and then %q", r.chosen, p.Value)
	for i, did := range r.did {
		text += fmt.Sprintf("\nacceptor %d: %s", i+1, strings.Join(did, ", "))
	}
	r.world.Violate("agreement", "two values are chosen", "%s", text)
}

// An observed acceptor is the learner's. What it answers is recorded.
type observed struct {
	sim.Env
	acceptor *Acceptor
	record   *record
	number   int
	request  sim.Message // that it is handling
}

// Start implements [sim.Node].
func (o *observed) Start(env sim.Env) {
	o.Env = env
	if env.Elapsed() > 0 {
		o.record.add(o.number, "crashed")
	}
	o.acceptor.Start(o)
}

// Status returns what the acceptor did last, for reports.
func (o *observed) Status() string {
	did := o.record.did[o.number-1]
	return strings.Join(did[max(0, len(did)-1):], "")
}

// Receive implements [sim.Node].
func (o *observed) Receive(from sim.NodeID, m sim.Message) {
	o.request = m
	o.acceptor.Receive(from, m)
}

// Send implements [sim.Env] for the acceptor.
func (o *observed) Send(to sim.NodeID, m sim.Message) {
	switch answer := m.(type) {
	case promise:
		o.record.add(o.number, "promised %d", answer.Ballot)
	case accepted:
		if request, ok := o.request.(accept); ok {
			o.Log("accepts %v", request.Proposal)
			o.record.accept(o.number, request.Proposal)
		}
	}
	o.Env.Send(to, m)
}

// outageWorld cuts a client off for a long time: before its first call, which has a name, or else at any moment.
func outageWorld(w *sim.World, first string) scenarios.Setup {
	check := setup(w, 2, nil).Check
	connect := func(c *scenarios.Client) (change, read func()) {
		p := &Proposer{Process: c.Process, Number: c.Number, Acceptors: w.Servers()}
		value := string(rune('A' - 1 + c.Number))
		propose := func() {
			op := c.Invoke(history.Input{F: history.Propose, Value: value})
			op.OK(history.Output{Value: p.Propose(value), Found: true})
		}
		return propose, propose
	}
	o := &outage.Outage{World: w}
	var s scenarios.Setup
	if first == "" {
		s = o.AtAnyMoment(connect)
	} else {
		s = o.FromTheStart(first, false, connect)
	}
	s.Check = check
	return s
}
