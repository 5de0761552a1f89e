package cas

import (
	"slices"
	"testing"
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
	"seedbed.example/simtest"
)

func TestCAS(t *testing.T) { simtest.Run(t, 500, casWorld) }

type client struct {
	p       *sim.Process
	servers []sim.NodeID
	seq     uint64
}

func (c *client) Do(in history.Input) (out history.Output, err error) {
	c.seq++
	for range 3 {
		var answer sim.Message
		server := c.servers[c.p.Rand("server").N(uint64(len(c.servers)))]
		if answer, err = c.p.Call(server, Request{c.p.ID().Node(), c.seq, in}, 250*time.Millisecond); err == nil {
			return answer.(history.Output), nil
		}
	}
	return out, err
}

func casWorld(w *sim.World) scenarios.Setup {
	for _, name := range []string{"a", "b", "c", "d", "e"} {
		w.AddNode(name, func() sim.Node { return &Server{Initial: w.Servers()[:3]} })
	}
	servers := w.Servers()
	w.Go("operator", func(p *sim.Process) {
		for range 10 {
			p.Sleep(p.Rand("pause").Shrinkable().Between(0, 800*time.Millisecond))
			first, size := p.Rand("first").N(5), 3+p.Rand("size").N(2)
			server := servers[p.Rand("server").N(5)]
			if p.Rand("operation").N(4) > 0 {
				p.Call(server, Replace{slices.Concat(servers, servers)[first : first+size]}, 250*time.Millisecond)
			}
		}
	})
	declareInvariants(w)
	var core []sim.NodeID
	return scenarios.Setup{
		Workload: scenarios.Workload{
			Store:     func(p *sim.Process) scenarios.Store { return &client{p: p, servers: servers} },
			Keys:      3,
			Functions: []history.Function{history.Read, history.Write, history.Append, history.CAS, history.Delete},
		},
		Groups: func() [][]sim.NodeID { return acceptors(w) },
		Heal:   func(healed []sim.NodeID) { core = healed },
		Check:  scenarios.Linearizable(w, "kv"),
		Done: func() bool {
			return !slices.ContainsFunc(core, func(id sim.NodeID) bool {
				s, ok := w.Node(id).(*Server)
				return !ok || s.Config().Old != nil
			})
		},
	}
}

// acceptors returns those of each config that a server believes in.
func acceptors(w *sim.World) (groups [][]sim.NodeID) {
	if w.Now() == 0 {
		return [][]sim.NodeID{w.Servers()[:3]}
	}
	for _, id := range w.Servers() {
		s, up := w.Node(id).(*Server)
		if up {
			groups = append(groups, s.Config().New, s.Config().Old)
		}
	}
	return groups
}
