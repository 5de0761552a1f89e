package backup

import (
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/network"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/faults"
	"seedbed.example/simtest"
)

func TestWorlds(t *testing.T) {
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
		{"everything", 0, []string{"pause", "slow", "isolate", "oneway", "partition", "loss", "delay", "reorder", "clog"}},
	} {
		t.Run(world.name, func(t *testing.T) {
			simtest.Run(t, 1000, func(w *sim.World) scenarios.Setup { return setup(w, world.crash, world.faults) })
		})
	}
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
