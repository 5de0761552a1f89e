package runner_test

import (
	"slices"
	"testing"
	"time"

	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/history"
)

func pivots(nodes ...sim.NodeID) faults.Plan {
	return faults.Plan{{Fault: faults.Steady{Cued: true}}, {Fault: faults.React{
		Then: "pivot", On: "all", Share: choice.Always, Rate: choice.Always, Pick: 1, Nodes: nodes,
		Lately: faults.Duration(100 * time.Millisecond), Lasts: faults.Duration(2 * time.Second),
	}}}
}

func TestPivotsHoldManyMessagesWithFewFaults(t *testing.T) {
	for _, ordered := range []bool{false, true} {
		cuts, missed := 0, 0
		for seed := range uint64(20) {
			s := elections(3, runner.Setup{Ordered: ordered})
			r := mustRun(t, s, runner.Config{Seed: seed, Plan: pivots(1, 2, 3), Record: true})
			for _, e := range r.PlainPlan() {
				kind := faults.KindOf(e.Fault)
				if kind == "hold" && ordered || kind == "partition" && !ordered {
					t.Fatalf("ordered %v: the strikes have %v", ordered, e)
				}
				if kind == "hold" || kind == "partition" {
					cuts++
				}
			}
			events := r.World.Trace().Events
			for _, e := range events {
				if e.Kind == sim.DeliverEvent && e.At-events[e.Cause-1].At > 10*time.Millisecond {
					missed++
				}
			}
			missed += int(r.Counts.Dropped)
		}
		if cuts < 100 || missed < 3*cuts/2 {
			t.Errorf("ordered %v: %d cuts have kept back %d messages", ordered, cuts, missed)
		}
	}
}

func TestPivotsStayInOneGroup(t *testing.T) {
	groups := [][]sim.NodeID{{1, 2, 3}, {4, 5, 6}}
	s := elections(7, runner.Setup{Groups: func() [][]sim.NodeID { return groups }})
	for seed := range uint64(20) {
		struck := []int{0, 0}
		holds := 0
		for _, e := range mustRun(t, s, runner.Config{Seed: seed, Plan: pivots(1, 2, 3, 4, 5, 6, 7)}).PlainPlan() {
			hold, ok := e.Fault.(faults.Hold)
			if !ok {
				continue
			}
			holds++
			for i, group := range groups {
				if slices.Contains(group, hold.From) || slices.Contains(group, hold.To) {
					struck[i]++
				}
			}
		}
		if holds == 0 || slices.Max(struck) < holds {
			t.Errorf("seed %d: of %d held links, the groups have %v", seed, holds, struck)
		}
	}
}

// An echoStore answers every operation at once.
type echoStore struct{ env sim.Env }

func (e *echoStore) Start(env sim.Env)                      { e.env = env }
func (e *echoStore) Receive(from sim.NodeID, _ sim.Message) { e.env.Send(from, history.Output{}) }

func TestCueSendsAnOperationEarlyAsARead(t *testing.T) {
	s := runner.New("store", func(w *sim.World) runner.Setup {
		server := w.AddNode("server", func() sim.Node { return &echoStore{} })
		writes := append(slices.Repeat([]history.Function{history.Write}, 1000), history.Read)
		return runner.Setup{Workload: runner.Workload{
			Store: runner.Server(server, time.Second), Clients: 1, Operations: 4, Keys: 50, Functions: writes,
		}}
	})
	plan := faults.Plan{{Fault: faults.Steady{}}}
	plain := mustRun(t, s, runner.Config{Plan: plan}).World.History().Operations()
	at := (plain[0].Return + plain[1].Call) / 2
	plan = append(plan, faults.Entry{At: at, Fault: faults.Cue{Client: "client 1", Operation: 2, Read: true}})
	cued := mustRun(t, s, runner.Config{Plan: plan}).World.History().Operations()

	want := history.Input{F: history.Read, Key: plain[0].Input.(history.Input).Key}
	if cued[1].Call != at || cued[1].Input != want || len(cued) != len(plain) || cued[2].Call != plain[2].Call {
		t.Errorf("with a cue at %v the operations are %v, and without it %v", at, cued[:3], plain[:3])
	}
}

func TestPartitionKeepsClientsOnTheirSides(t *testing.T) {
	reached := make(map[string][]sim.NodeID)
	s := runner.New("sides", func(w *sim.World) runner.Setup {
		for _, name := range []string{"a", "b", "c"} {
			w.AddNode(name, func() sim.Node { return &echoStore{} })
		}
		for _, name := range []string{"near", "far"} {
			w.Go(name, func(p *sim.Process) {
				for _, id := range w.Servers() {
					if _, err := p.Call(id, "ask", 100*time.Millisecond); err == nil {
						reached[name] = append(reached[name], id)
					}
				}
			})
		}
		return runner.Setup{}
	})
	mustRun(t, s, runner.Config{Plan: faults.Plan{{Fault: faults.Partition{Groups: [][]sim.NodeID{{1}, {2, 3}}, Clients: []string{"near"}}}}})
	if !slices.Equal(reached["near"], []sim.NodeID{1}) || !slices.Equal(reached["far"], []sim.NodeID{2, 3}) {
		t.Errorf("the clients reach %v", reached)
	}
}
