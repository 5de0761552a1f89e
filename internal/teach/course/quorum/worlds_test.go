package quorum

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"seedbed.example/network"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/faults"
	"seedbed.example/sim/history"
	"seedbed.example/simtest"
)

func TestWorlds(t *testing.T) {
	for _, world := range []struct {
		name    string
		clients int
		faults  []string // of the profile "network"
	}{
		{"one client and a perfect network", 1, nil},
		{"two clients and lost messages", 2, []string{"loss"}},
		{"two clients and late messages", 2, []string{"delay", "reorder", "clog"}},
		{"replicas are cut off", 2, []string{"isolate", "oneway", "partition"}},
		{"a replica is gone", 2, []string{"crash"}},
		{"everything", 3, []string{"loss", "duplicate", "delay", "reorder", "clog", "isolate", "oneway", "partition"}},
	} {
		t.Run(world.name, func(t *testing.T) {
			simtest.Run(t, 3000, func(w *sim.World) scenarios.Setup { return setup(w, world.clients, world.faults) })
		})
	}
	t.Run("prompt answers when nothing fails", func(t *testing.T) { // so that waiting out the faults is no solution
		simtest.Run(t, 50, func(w *sim.World) scenarios.Setup {
			s := setup(w, 2, nil)
			s.Span, s.Bound = time.Millisecond, time.Second
			return s
		})
	})
}

func setup(w *sim.World, clients int, kinds []string) scenarios.Setup {
	var replicas []sim.NodeID
	for i := range 3 {
		replicas = append(replicas, w.AddNode(fmt.Sprint("replica ", i+1), func() sim.Node { return &Replica{} }))
	}
	s := scenarios.Setup{
		Faults: "network", Without: faults.KindsExcept(kinds...), Span: 2 * time.Second,
		Workload: scenarios.Workload{Clients: clients, Operations: 40, Store: func(p *sim.Process) scenarios.Store { return store{&Client{Process: p, Replicas: replicas}} }},
		Check:    scenarios.Linearizable(w, "register"),
	}
	if kinds == nil {
		s.Faults = "calm"
		w.Network().SetLatency(network.Constant(time.Millisecond))
	} else {
		w.Network().SetLatency(network.Exponential(time.Millisecond, 5*time.Millisecond))
	}
	if slices.Equal(kinds, []string{"crash"}) {
		s.Faults, s.Span, s.Core, s.RestDown = "calm", time.Millisecond, 2, true // any of them, from the beginning
	}
	return s
}

// A store is the learner's client as the workload uses it.
type store struct{ client *Client }

// Do implements [scenarios.Store].
func (s store) Do(in history.Input) (out history.Output, err error) {
	if in.F == history.Write {
		s.client.Write(in.Value)
		return out, nil
	}
	out.Value = s.client.Read()
	out.Found = out.Value != ""
	return out, nil
}
