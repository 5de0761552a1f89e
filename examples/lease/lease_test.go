package lease

import (
	"testing"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/simtest"
)

func TestLease(t *testing.T) { simtest.Run(t, 1000, leaseWorld) }

func leaseWorld(w *sim.World) scenarios.Setup {
	for _, name := range []string{"a", "b", "c"} {
		w.AddNode(name, func() sim.Node { return &Server{all: w.Servers()} })
	}
	leaders := 0
	w.AfterEach(func() {
		leaders = 0
		for _, id := range w.Servers() {
			if s, ok := w.Node(id).(*Server); ok && s.Leads() {
				leaders++
			}
		}
		w.Always("at most one server leads", leaders <= 1)
		w.Sometimes("a server leads", leaders == 1)
	})
	return scenarios.Setup{
		Core: 3,                                   // fault injection stops for all three servers,
		Done: func() bool { return leaders == 1 }, // and then one of them must lead
	}
}
