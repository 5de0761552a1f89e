package readindex

import (
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// A client sends each operation to a random member.
type client struct {
	process *sim.Process
	members []sim.NodeID
	sent    uint64
}

func (c *client) Do(in history.Input) (history.Output, error) {
	c.sent++
	request := &Request{ID: uint64(c.process.ID())<<32 | c.sent, Input: in}
	member := c.members[c.process.Rand("member").N(uint64(len(c.members)))]
	answer, err := c.process.Call(member, request, time.Second)
	if err != nil {
		return history.Output{}, err
	}
	return answer.(history.Output), nil
}

// World has three members, and clients that check linearizability.
func World(w *sim.World, flaws Flaws) scenarios.Setup {
	for _, name := range []string{"a", "b", "c"} {
		state := &State{Log: []Entry{{}}}
		w.AddNode(name, func() sim.Node { return &Member{State: state, Peers: w.Servers(), Flaws: flaws} })
	}
	connect := func(p *sim.Process) scenarios.Store { return &client{process: p, members: w.Servers()} }
	return scenarios.Setup{
		Span:     15 * time.Second, // ten election timeouts
		Workload: scenarios.Workload{Store: connect},
		Check:    scenarios.Linearizable(w, "register"),
	}
}
