package backup

import (
	"testing"
	"time"

	"seedbed.example/checkers"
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
	everything := []string{"pause", "slow", "isolate", "oneway", "partition", "loss", "delay", "reorder", "clog"}
	for _, world := range []struct {
		name   string
		crash  sim.NodeID // for good
		faults []string   // of the profile "chaos"
	}{
		{"no fault", 0, nil},
		{"the primary crashes", 2, nil},
		{"the backup crashes", 3, nil},
		{"a server is paused", 0, []string{"pause"}},
		{"a server is cut off", 0, []string{"isolate", "oneway", "partition"}},
		{"messages are lost or late", 0, []string{"loss", "delay", "reorder", "clog"}},
		{"everything", 0, everything},
	} {
		t.Run(world.name, func(t *testing.T) {
			simtest.Run(t, 1000, func(w *sim.World) scenarios.Setup { return setup(w, world.crash, world.faults) })
		})
	}
	t.Run("views are late", func(t *testing.T) {
		simtest.Run(t, 100, func(w *sim.World) scenarios.Setup {
			s := setup(w, 0, nil)
			s.Workload.Operations = 100
			// The view changes while the first primary is cut off, and the old one arrives after that.
			isolation := faults.Entry{
				At: 700 * time.Millisecond, For: 300 * time.Millisecond, Fault: faults.Isolate{Node: 2},
			}
			late := faults.Delay{
				Rate: 90 * worldchoice.Percent, By: faults.Duration(time.Second), Kinds: []string{"View"},
			}
			faults.Inject(w, w.Servers(), faults.Plan{{For: s.Span, Fault: late}, isolation})
			return s
		})
	})
	t.Run("prompt answers when nothing fails", func(t *testing.T) { // so that waiting out the faults is no solution
		simtest.Run(t, 50, func(w *sim.World) scenarios.Setup {
			s := setup(w, 0, nil)
			s.Check = func() (checkers.Verdict, []checkers.Violation) {
				promised := checkers.Objective{PerMille: 900, Within: time.Second}
				return checkers.VerdictOf(checkers.Objectives(w.History(), promised))
			}
			return s
		})
	})
	t.Run("the servers can't reach each other for long", func(t *testing.T) { simtest.Run(t, 1, apartWorld) })
	t.Run("there is no primary for long", func(t *testing.T) { simtest.Run(t, 1, noPrimaryWorld) })
	t.Run("the primary is replaced during a write", func(t *testing.T) { simtest.Run(t, 200, replacedWorld) })
	t.Run("faults at the worst moments", func(t *testing.T) {
		simtest.Run(t, 500, func(w *sim.World) scenarios.Setup {
			s := setup(w, 0, everything)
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

func setup(w *sim.World, crash sim.NodeID, kinds []string) scenarios.Setup {
	const service, a, b = 1, 2, 3
	first := View{Number: 1, Primary: a, Backup: b}
	w.AddNode("view service", func() sim.Node { return &ViewService{View: first} })
	w.AddNode("server A", func() sim.Node { return &Server{View: first, Service: service} })
	w.AddNode("server B", func() sim.Node { return &Server{View: first, Service: service} })
	s := scenarios.Setup{
		Faults: "chaos", Without: faults.KindsExcept(kinds...), Span: 2 * time.Second, Core: 3,
		Workload: scenarios.Workload{Clients: 2, Operations: 40, Store: func(p *sim.Process) scenarios.Store {
			return &Client{Process: p, Servers: []sim.NodeID{a, b}}
		}},
		Check: scenarios.Linearizable(w, "register"),
	}
	if kinds == nil {
		s.Faults = "calm"
		w.Network().SetLatency(network.Constant(time.Millisecond)) // nothing overtakes
	} else {
		w.Network().SetLatency(network.Exponential(time.Millisecond, 3*time.Millisecond))
	}
	if crash != 0 {
		w.At(time.Second, func() { w.Crash(crash) })
		s.Heal = func([]sim.NodeID) { w.Crash(crash) } // it stays down
	}
	return s
}

// replacedWorld lets the backup store a write and take over before the old primary gets the confirmation. Another client
// reads and overwrites the value. Only then does the old primary hear of the new view, while its client still waits.
func replacedWorld(w *sim.World) scenarios.Setup {
	const service, a, b = 1, 2, 3
	const ms = time.Millisecond
	s := setup(w, 0, nil)
	faults.Inject(w, w.Servers(), faults.Plan{
		{At: 700 * ms, For: 250 * ms, Fault: faults.OneWay{From: []sim.NodeID{a}, To: []sim.NodeID{service}}},
		{At: 800 * ms, For: 210 * ms, Fault: faults.Clog{From: service, To: b}},
		{At: 800 * ms, For: 280 * ms, Fault: faults.Clog{From: service, To: a}},
		{At: 990 * ms, For: 210 * ms, Fault: faults.Clog{From: b, To: a}},
	})
	s.Workload = scenarios.Workload{Clients: 2, Client: func(c *scenarios.Client) {
		client := &Client{Process: c.Process, Servers: []sim.NodeID{a, b}}
		doAt := func(at time.Duration, in history.Input) {
			c.Sleep(max(at-w.Now(), 0))
			op := c.Invoke(in)
			out, err := client.Do(in)
			if err != nil {
				op.Unknown()
				return
			}
			op.OK(out)
		}
		read := history.Input{F: history.Read}
		if c.Number == 1 {
			doAt(1000*ms, history.Input{F: history.Write, Value: "first"})
			return
		}
		doAt(1015*ms, read)
		doAt(1020*ms, history.Input{F: history.Write, Value: "second"})
		doAt(1500*ms, read)
	}}
	return s
}

// apartWorld cuts the primary off from its backup. Both still reach the view service, so the backup stays in the view.
func apartWorld(w *sim.World) scenarios.Setup {
	const service, a, b = 1, 2, 3
	setup(w, 0, nil)
	o := &outage.Outage{World: w, Node: a, Peers: []sim.NodeID{b}, Events: 100_000}
	return o.Setup(1, func(c *scenarios.Client) {
		client := &Client{Process: c.Process, Servers: []sim.NodeID{a, b}}
		o.Begin()
		for o.Lasts() {
			_, err := client.Do(history.Input{F: history.Write, Value: "new"})
			if err == nil && o.Lasts() && w.Node(service).(*ViewService).View.Backup != 0 {
				w.Violate("outage", "gave up", "a write has succeeded that the backup can't have: %v.\n"+
					"The backup is still in the view, so the value is lost if the primary crashes now. "+
					"The primary must not give up on it: only the view service can remove a server.", o)
				return
			}
			c.Sleep(100 * time.Millisecond)
		}
	})
}

// noPrimaryWorld removes the primary from the view, and doesn't let the backup hear of that. Both refuse a read.
func noPrimaryWorld(w *sim.World) scenarios.Setup {
	const service, a, b = 1, 2, 3
	check := setup(w, 0, nil).Check
	o := &outage.Outage{World: w, Node: b, Peers: []sim.NodeID{service}, Incoming: true, Events: 100_000}
	s := o.Setup(1, func(c *scenarios.Client) {
		client := &Client{Process: c.Process, Servers: []sim.NodeID{a, b}}
		insist := func(in history.Input) {
			op := c.Invoke(in)
			out, err := client.Do(in)
			for err != nil {
				c.Sleep(100 * time.Millisecond)
				out, err = client.Do(in)
			}
			if o.Lasts() && !out.Found {
				w.Violate("outage", "gave up", "Do gave up: it has returned neither the value nor an error.\n"+
					"No server knows that it is the primary, since %v. Try again, or return an error.", o)
			}
			op.OK(out)
		}
		insist(history.Input{F: history.Write, Value: "old"})
		o.Begin()
		isolation := faults.Plan{{At: w.Now(), For: 300 * time.Millisecond, Fault: faults.Isolate{Node: a}}}
		faults.Inject(w, w.Servers(), isolation)
		c.Sleep(500 * time.Millisecond)
		insist(history.Input{F: history.Read})
	})
	s.Check = check
	return s
}
