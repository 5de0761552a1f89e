package promise

import (
	"slices"
	"strconv"
	"testing"
	"time"

	"seedbed.example/internal/teach/course/outage"
	"seedbed.example/internal/teach/course/wrongclocks"
	"seedbed.example/network"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/faults"
	"seedbed.example/sim/history"
	"seedbed.example/simtest"
)

func TestWorlds(t *testing.T) {
	for _, world := range []struct {
		name   string
		faults []string // of the profile "network"
	}{
		{"a perfect network", nil},
		{"lost messages", []string{"loss"}},
		{"duplicate messages", []string{"duplicate"}},
		{"late messages", []string{"delay", "reorder", "clog"}},
		{"everything", []string{"loss", "duplicate", "delay", "reorder", "clog", "isolate", "oneway"}},
	} {
		t.Run(world.name, func(t *testing.T) {
			simtest.Run(t, 500, func(w *sim.World) scenarios.Setup { return setup(w, world.faults) })
		})
	}
	t.Run("prompt answers when nothing fails", func(t *testing.T) { // so that waiting out the faults is no solution
		simtest.Run(t, 50, func(w *sim.World) scenarios.Setup {
			s := setup(w, nil)
			s.Span, s.Bound = time.Millisecond, time.Second
			return s
		})
	})
	t.Run("a long outage", func(t *testing.T) {
		simtest.Run(t, 1, func(w *sim.World) scenarios.Setup { return outageWorld(w, "Add") })
		simtest.Run(t, 1, func(w *sim.World) scenarios.Setup { return outageWorld(w, "Total") })
	})
	t.Run("a long outage at any moment", func(t *testing.T) {
		simtest.Run(t, 100, func(w *sim.World) scenarios.Setup { return outageWorld(w, "") })
	})
	t.Run("a very late request", func(t *testing.T) {
		// Many later requests push it out of a window, and a silence lets the server forget the whole client.
		for _, further := range []int{1200, 0} {
			simtest.Run(t, 1, func(w *sim.World) scenarios.Setup { return lateRequestWorld(w, further) })
			if t.Failed() { // one report is enough
				return
			}
		}
	})
	t.Run("all wall clocks are wrong", func(t *testing.T) {
		simtest.Run(t, 200, func(w *sim.World) scenarios.Setup {
			return wrongclocks.WithWrongClocks(w, setup(w, []string{"loss", "duplicate"}))
		})
	})
}

func setup(w *sim.World, kinds []string) scenarios.Setup {
	server := w.AddNode("counter", func() sim.Node { return &Counter{} })
	s := scenarios.Setup{
		Faults: "network", Without: faults.KindsExcept(kinds...),
		Workload: scenarios.Workload{Clients: 2, Operations: 12, Client: func(c *scenarios.Client) { use(c, server) }},
		Check:    scenarios.Linearizable(w, "counter"),
	}
	if kinds == nil {
		s.Faults = "calm"
	}
	if !slices.Contains(kinds, "delay") {
		w.Network().SetLatency(network.Constant(time.Millisecond)) // nothing overtakes
	}
	return s
}

// use adds numbers, often equal ones. It reads the total sometimes, and when the faults have ended.
func use(c *scenarios.Client, server sim.NodeID) {
	client := &Client{Process: c.Process, Server: server}
	c.Each(func(i int) {
		if i%4 == 3 {
			op := c.Invoke(history.Input{F: history.Read})
			op.OK(history.Output{Value: strconv.Itoa(client.Total()), Found: true})
			return
		}
		number := 1 + int(c.Rand("number").N(3))
		op := c.Invoke(history.Input{F: history.Add, Amount: int64(number)})
		client.Add(number)
		op.OK(history.Output{})
	})
	c.AwaitHeal()
	op := c.Invoke(history.Input{F: history.Read})
	op.OK(history.Output{Value: strconv.Itoa(client.Total()), Found: true})
}

// outageWorld cuts a client off for a long time: before its first call, which has a name, or else at any moment.
func outageWorld(w *sim.World, first string) scenarios.Setup {
	check := setup(w, nil).Check
	connect := func(c *scenarios.Client) (change, read func()) {
		add, total := worldCalls(c, w.Servers()[0])
		return func() { add(1) }, func() { total() }
	}
	o := &outage.Outage{World: w}
	var s scenarios.Setup
	if first == "" {
		s = o.AtAnyMoment(connect)
	} else {
		s = o.FromTheStart(first, first == "Total", connect)
	}
	s.Check = check
	return s
}

// lateRequestWorld holds one request back while the client makes a number of further ones.
func lateRequestWorld(w *sim.World, further int) scenarios.Setup {
	check := setup(w, nil).Check
	o := &outage.Outage{World: w}
	s := o.LateRequest(further, func(c *scenarios.Client) (add func(times int), total func() int) {
		return worldCalls(c, w.Servers()[0])
	})
	s.Check = check
	return s
}

// worldCalls returns the methods of a new client, which record their operations.
func worldCalls(c *scenarios.Client, server sim.NodeID) (add func(times int), total func() int) {
	client := &Client{Process: c.Process, Server: server}
	add = func(times int) {
		// They are one operation, because a history of a thousand is slow to shrink and hard to read.
		op := c.Invoke(history.Input{F: history.Add, Amount: int64(times)})
		for range times {
			client.Add(1)
		}
		op.OK(history.Output{})
	}
	total = func() int {
		op := c.Invoke(history.Input{F: history.Read})
		number := client.Total()
		op.OK(history.Output{Value: strconv.Itoa(number), Found: true})
		return number
	}
	return add, total
}
