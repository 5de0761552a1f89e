package kv

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
	"seedbed.example/simtest"
)

func TestGroup(t *testing.T)  { simtest.Run(t, 500, groupWorld) }
func TestShards(t *testing.T) { simtest.Run(t, 500, shardsWorld) }

var functions = []history.Function{history.Read, history.Write, history.Append, history.CAS, history.Delete}

func hooks(log *scenarios.Replicas, name string) Hooks {
	return Hooks{
		Applied:  func(slot uint64, cmd string) { log.Applied(name, slot, cmd) },
		Restored: func(slot uint64) { log.Restored(name, slot) },
	}
}

func groupWorld(w *sim.World) scenarios.Setup {
	log := scenarios.NewReplicas(w, "the log")
	every := sim.Choose[uint64](w, "snapshot every", 0, 2, 5, 20)
	leases := sim.Choose(w, "leases", false, true)
	topology := Topology{Groups: map[int][]sim.NodeID{}}
	for i := range sim.Choose(w, "members", 3, 3, 5) {
		name := fmt.Sprint("a", i+1)
		topology.Groups[1] = append(topology.Groups[1], w.AddNode(name, func() sim.Node {
			return &Server{Topology: topology, Group: 1, SnapshotEvery: every, Leases: leases, Hooks: hooks(log, name)}
		}))
	}
	declareInvariants(w, topology, leases)
	return scenarios.Setup{
		Workload: scenarios.Workload{
			Store:     func(p *sim.Process) scenarios.Store { return NewClient(p, topology) },
			Keys:      3,
			Functions: functions,
		},
		Check:   scenarios.Linearizable(w, "kv"),
		CatchUp: []*scenarios.Replicas{log},
	}
}

func shardsWorld(w *sim.World) scenarios.Setup {
	every := sim.Choose[uint64](w, "snapshot every", 0, 2, 5, 20)
	leases := sim.Choose(w, "leases", false, true)
	groups := sim.Choose(w, "groups", 2, 3)
	topology := Topology{Groups: map[int][]sim.NodeID{}}
	var logs []*scenarios.Replicas
	addGroup := func(prefix string, node func(Hooks) sim.Node) (ids []sim.NodeID) {
		names := []string{prefix + "1", prefix + "2", prefix + "3"}
		log := scenarios.NewReplicas(w, "the log of "+prefix, names...)
		logs = append(logs, log)
		for _, name := range names {
			ids = append(ids, w.AddNode(name, func() sim.Node { return node(hooks(log, name)) }))
		}
		return ids
	}
	topology.Controllers = addGroup("ctl", func(h Hooks) sim.Node {
		return &Controller{Members: topology.Controllers, SnapshotEvery: every, Hooks: h}
	})
	for g := 1; g <= groups; g++ {
		topology.Groups[g] = addGroup(string(rune('a'+g-1)), func(h Hooks) sim.Node {
			return &Server{Topology: topology, Group: g, SnapshotEvery: every, Leases: leases, Hooks: h}
		})
	}
	w.Go("operator", func(p *sim.Process) {
		c := NewClient(p, topology)
		c.Change("join", 2, 0)
		for range 16 {
			p.Sleep(p.Rand("pause").Shrinkable().Between(0, 500*time.Millisecond))
			group, shard := 1+int(p.Rand("group").N(uint64(groups))), int(p.Rand("shard").N(Shards))
			if op := []string{"", "move", "move", "move", "join", "leave"}[p.Rand("operation").N(6)]; op != "" {
				c.Change(op, group, shard)
			}
		}
	})
	declareInvariants(w, topology, leases)
	return scenarios.Setup{
		Workload: scenarios.Workload{
			Store:     func(p *sim.Process) scenarios.Store { return NewClient(p, topology) },
			Keys:      3,
			Functions: functions,
		},
		Groups:   func() [][]sim.NodeID { return slices.Collect(slices.Chunk(w.Servers(), 3)) },
		RestDown: true, // followers forward no handoff, so two leaders that can't reach each other would wait forever
		Check:    scenarios.Linearizable(w, "kv"),
		CatchUp:  logs,
	}
}
