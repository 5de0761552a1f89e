package backup

import (
	"testing"
	"time"

	"seedbed.example/network"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/faults"
	"seedbed.example/simtest"
)

func TestWorlds(t *testing.T) {
	for _, world := range []struct {
		name   string
		crash  bool     // of the primary
		faults []string // of the profile "chaos"
	}{
		{"no fault", false, nil},
		{"the primary crashes", true, nil},
		{"a server is paused", false, []string{"pause"}},
		{"a server is cut off", false, []string{"isolate", "oneway", "partition"}},
		{"messages are lost or late", false, []string{"loss", "delay", "reorder", "clog"}},
		{"everything", false, []string{"pause", "slow", "isolate", "oneway", "partition", "loss", "delay", "reorder", "clog"}},
	} {
		t.Run(world.name, func(t *testing.T) {
			simtest.Run(t, 1000, func(w *sim.World) scenarios.Setup { return setup(w, world.crash, world.faults) })
		})
	}
}

func setup(w *sim.World, crash bool, kinds []string) scenarios.Setup {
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
	if crash {
		w.At(time.Second, func() { w.Crash(a) })
		s.Heal = func([]sim.NodeID) { w.Crash(a) } // it stays down
	}
	return s
}
