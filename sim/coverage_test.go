package sim_test

import (
	"slices"
	"testing"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/record"
	"seedbed.example/sim"
)

// stated is a node whose state is the last one that it has received.
type stated struct{ state sim.State }

func (n *stated) Start(sim.Env)                       {}
func (n *stated) Receive(_ sim.NodeID, m sim.Message) { n.state = m.(sim.State) }
func (n *stated) State() sim.State                    { return n.state }
func own(n uint64) sim.State                          { return sim.State{Own: n} }
func compared(own, a, b, c uint64) sim.State {
	return sim.State{Own: own, Compared: [3]uint64{a, b, c}}
}

// A change sets the state of a node.
type change struct {
	node  int
	state sim.State
}

// covered runs three nodes whose states change as given. It returns World.States
// and the hash of the run.
func covered(t *testing.T, cover bool, changes ...change) ([]uint64, sim.Hash) {
	t.Helper()
	w := sim.NewWorld(sim.Options{Cover: cover})
	defer w.Close()
	nodes := make([]sim.NodeID, 3)
	for i := range nodes {
		nodes[i] = w.AddNode("node", func() sim.Node { return &stated{} })
	}
	w.Go("client", func(p *sim.Process) {
		for _, c := range changes {
			p.Sleep(time.Millisecond)
			p.Send(nodes[c.node-1], c.state)
		}
	})
	if !w.RunFor(time.Second) {
		t.Fatal(w.Violations())
	}
	return record.States((*engine.World)(w)), w.Hash()
}

func TestStatesAreCollectedOnlyWithCover(t *testing.T) {
	with, hash := covered(t, true, change{1, own(1)})
	without, plain := covered(t, false, change{1, own(1)})
	if len(with) == 0 || without != nil {
		t.Errorf("states %v with Cover, %v without", with, without)
	}
	if hash != plain {
		t.Errorf("hash %v with Cover, %v without", hash, plain)
	}
}

func TestStatesDoNotDistinguishNodes(t *testing.T) {
	one, _ := covered(t, true, change{1, own(1)}, change{2, compared(2, 5, 0, 7)})
	other, _ := covered(t, true, change{3, own(1)}, change{1, compared(2, 5, 0, 7)})
	if !slices.Equal(one, other) {
		t.Errorf("states %v, with other nodes %v", one, other)
	}
}

func TestOnlyOrderOfComparedQuantitiesMatters(t *testing.T) {
	one, _ := covered(t, true, change{1, compared(1, 5, 9, 2)}, change{2, compared(2, 6, 8, 2)})
	other, _ := covered(t, true, change{1, compared(1, 50, 9, 2)}, change{2, compared(2, 60, 1, 2)})
	if !slices.Equal(one, other) {
		t.Errorf("states %v, with other quantities in the same order %v", one, other)
	}
	reversed, _ := covered(t, true, change{1, compared(1, 6, 9, 2)}, change{2, compared(2, 5, 8, 2)})
	if slices.Equal(one, reversed) {
		t.Error("the states are the same with another order")
	}
}

func TestDownIsAStateOfItsOwn(t *testing.T) {
	states := func(crash bool) int {
		w := sim.NewWorld(sim.Options{Cover: true})
		defer w.Close()
		one := w.AddNode("one", func() sim.Node { return &stated{} })
		other := w.AddNode("other", func() sim.Node { return &stated{} })
		w.Go("client", func(p *sim.Process) {
			p.Send(one, own(1))
			p.Sleep(time.Millisecond)
			p.Send(one, own(2))
			p.Sleep(time.Millisecond)
			p.Send(one, own(1))
		})
		if crash {
			w.At(2*time.Millisecond, func() { w.Crash(other) })
		}
		w.RunFor(time.Second)
		return len(record.States((*engine.World)(w)))
	}
	if up, down := states(false), states(true); down != up+1 {
		t.Errorf("%d states, %d if a node goes down, want %d", up, down, up+1)
	}
}
