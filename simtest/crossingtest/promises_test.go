package crossingtest

import (
	"slices"
	"time"

	"seedbed.example/invariant"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

// These pairs are for the checks that a test states in a line: a Feed, Chosen and Missing.

// An entries message has those of a log that follow a position.
type entries struct {
	After  int64
	Values []string
}

// deafWatch is a broker that should also send new values to those who have subscribed.
func deafWatch(w *sim.World, v variant) scenarios.Setup {
	broker := w.Serve("broker", func(p *sim.Process) {
		var log []string
		var watchers []sim.NodeID
		for {
			from, m, _ := p.Receive(time.Hour)
			switch m := m.(type) {
			case int64:
				if !slices.Contains(watchers, from) && !v.broken {
					watchers = append(watchers, from)
				}
				p.Send(from, entries{m, slices.Clone(log[m:])})
			case string:
				if !slices.Contains(log, m) {
					for _, watcher := range watchers {
						p.Send(watcher, entries{int64(len(log)), []string{m}})
					}
					log = append(log, m)
				}
				p.Send(from, true)
			}
		}
	})
	feed := scenarios.Feed{ExactlyOnce: true, InOrder: true}
	feed.Publish = func(p *sim.Process, value string) error {
		_, err := p.Call(broker, value, 50*time.Millisecond)
		return err
	}
	feed.Subscribe = func(p *sim.Process, s *scenarios.Subscription) error {
		p.Send(broker, s.After)
		for last, end := s.After, p.Elapsed()+s.For; p.Elapsed() < end; {
			_, m, _ := p.Receive(end - p.Elapsed())
			news, _ := m.(entries)
			for i, value := range news.Values {
				if news.After+int64(i) == last {
					last++
					s.Receive(last, value)
				}
			}
		}
		return nil
	}
	setup := feed.Setup(w)
	setup.Reliable, setup.Workload.Operations = []sim.NodeID{broker}, toyRequests
	return setup
}

type (
	proposal struct{ Value int }
	ballot   struct{ Value int }
)

// A voter should vote only for the first value that it is offered.
type voter struct {
	env    sim.Env
	fickle bool
	voted  bool
}

func (a *voter) Start(env sim.Env) { a.env = env }

func (a *voter) Receive(from sim.NodeID, m sim.Message) {
	if !a.voted || a.fickle {
		a.voted = true
		a.env.Send(from, ballot(m.(proposal)))
	}
}

// A bystander is a server that does nothing.
type bystander struct{}

func (bystander) Start(sim.Env)                   {}
func (bystander) Receive(sim.NodeID, sim.Message) {}

// twoVotes has three voters, and a server with versions that is none and must not count towards their majority.
func twoVotes(w *sim.World, v variant) scenarios.Setup {
	for _, name := range []string{"a", "b", "c"} {
		w.AddNode(name, func() sim.Node { return &voter{fickle: v.broken && name == "b"} })
	}
	older := sim.Version{New: func() sim.Node { return bystander{} }, Messages: []any{proposal{}}}
	newer := sim.Version{New: func() sim.Node { return new(bystander) }, Messages: []any{proposal{}}}
	w.AddVersions("gateway", older, newer)
	invariant.Chosen(invariant.Of[*voter](w), "one value", func(m ballot, _ *voter, vote func(int, int, int)) { vote(0, m.Value, m.Value) })

	propose := func(c *scenarios.Client) {
		c.Each(func(int) {
			for id := range sim.NodeID(3) {
				c.Send(id+1, proposal{c.Number})
			}
		})
	}
	return scenarios.Setup{Faults: "network", Workload: scenarios.Workload{Clients: 2, Operations: 4, Contend: true, Client: propose}}
}

// A copier should send its entry until the other one has acknowledged it.
type copier struct {
	env     sim.Env
	givesUp bool
	has     bool
	acked   bool
}

func (c *copier) Start(env sim.Env) {
	c.env = env
	if env.ID() == 1 {
		env.After(time.Second, c.send)
	}
}

func (c *copier) send() {
	if c.acked {
		return
	}
	c.env.Send(2, "entry")
	if !c.givesUp {
		c.env.After(time.Second, c.send)
	}
}

func (c *copier) Receive(from sim.NodeID, m sim.Message) {
	if m == "entry" {
		c.has = true
		c.env.Send(from, "ack")
	} else {
		c.acked = true
	}
}

func forgottenCopy(w *sim.World, v variant) scenarios.Setup {
	backup := new(copier)
	w.AddNode("primary", func() sim.Node { return &copier{givesUp: v.broken} })
	w.AddNode("backup", func() sim.Node { return backup })
	missing := func() string {
		if backup.has {
			return ""
		}
		return "the backup lacks the entry"
	}
	return scenarios.Setup{Missing: missing}
}
