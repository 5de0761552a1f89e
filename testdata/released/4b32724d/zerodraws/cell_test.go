package learner

import (
	"os"
	"slices"
	"testing"
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
	"seedbed.example/simtest"
)

// A Cell is a register that gives a random ticket for each write, and accepts each ticket once. Its bug is that it
// remembers only the last ticket that was used, so a late duplicate is written again. FIXED=1 corrects that.
//
// The saved failure does not show this bug. Shrinking has made all tickets 0, so that the second write is taken for a
// duplicate of the first, with or without the fix. Real tickets have 63 random bits.
type Cell struct {
	env   sim.Env
	value history.Output
	used  []uint64
}

type (
	Queue  struct{}
	Ticket struct{ Number uint64 }
	Get    struct{}
	Put    struct {
		Ticket Ticket
		Value  string
	}
)

func (c *Cell) Start(env sim.Env) { c.env = env }

func (c *Cell) Receive(from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case Queue:
		c.env.Send(from, Ticket{c.env.Rand("ticket").N(1 << 63)})
	case Get:
		c.env.Send(from, c.value)
	case Put:
		c.put(m)
		c.env.Send(from, history.Output{})
	}
}

func (c *Cell) put(p Put) {
	if slices.Contains(c.used, p.Ticket.Number) {
		return
	}
	if os.Getenv("FIXED") == "" {
		c.used = nil
	}
	c.used = append(c.used, p.Ticket.Number)
	c.value = history.Output{Value: p.Value, Found: true}
}

type client struct {
	process *sim.Process
	cell    sim.NodeID
}

func (c client) Do(in history.Input) (history.Output, error) {
	const timeout = 50 * time.Millisecond
	var request sim.Message = Get{}
	if in.F == history.Write {
		ticket, err := c.process.Call(c.cell, Queue{}, timeout)
		if err != nil {
			return history.Output{}, err
		}
		request = Put{ticket.(Ticket), in.Value}
	}
	answer, err := c.process.Call(c.cell, request, timeout)
	if err != nil {
		return history.Output{}, err
	}
	return answer.(history.Output), nil
}

func TestCell(t *testing.T) {
	simtest.Run(t, 500, func(w *sim.World) scenarios.Setup {
		cell := w.AddNode("cell", func() sim.Node { return &Cell{} })
		connect := func(p *sim.Process) scenarios.Store { return client{p, cell} }
		return scenarios.Setup{
			Workload: scenarios.Workload{Store: connect},
			Faults:   "network",
			Check:    scenarios.Linearizable(w, "register"),
		}
	})
}
