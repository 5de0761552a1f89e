package quorum

import (
	"fmt"
	worldreflect "reflect"
	"slices"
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
	everything := []string{"loss", "duplicate", "delay", "reorder", "clog", "isolate", "oneway", "partition"}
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
		{"everything", 3, everything},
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
	t.Run("a long outage", func(t *testing.T) {
		simtest.Run(t, 1, func(w *sim.World) scenarios.Setup { return outageWorld(w, "Write") })
		simtest.Run(t, 1, func(w *sim.World) scenarios.Setup { return outageWorld(w, "Read") })
	})
	t.Run("a long outage at any moment", func(t *testing.T) {
		simtest.Run(t, 100, func(w *sim.World) scenarios.Setup { return outageWorld(w, "") })
	})
	t.Run("a long outage while a read writes", func(t *testing.T) { simtest.Run(t, 1, halfWrittenWorld) })
	t.Run("a long outage of a writer and a replica", func(t *testing.T) { simtest.Run(t, 1, abandonedWorld) })
	t.Run("faults at the worst moments", func(t *testing.T) {
		simtest.Run(t, 500, func(w *sim.World) scenarios.Setup {
			s := setup(w, 3, everything)
			s.Faults = "mix"
			return s
		})
	})
	t.Run("all wall clocks are wrong", func(t *testing.T) {
		simtest.Run(t, 200, func(w *sim.World) scenarios.Setup {
			return wrongclocks.WithWrongClocks(w, setup(w, 2, nil))
		})
	})
}

func setup(w *sim.World, clients int, kinds []string) scenarios.Setup {
	var replicas []sim.NodeID
	for i := range 3 {
		id := w.AddNode(fmt.Sprint("replica ", i+1), func() sim.Node {
			return &worldReplica{Replica: &Replica{}, world: w}
		})
		replicas = append(replicas, id)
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

// A worldReplica is the learner's replica, with a line in the report when it goes back to an older version. That is no
// violation in itself, because the learner is free to give the fields another meaning.
type worldReplica struct {
	*Replica
	world *sim.World
	env   sim.Env
}

// Start implements [sim.Node].
func (r *worldReplica) Start(env sim.Env) {
	r.env = env
	r.Replica.Start(env)
}

// Receive implements [sim.Node].
func (r *worldReplica) Receive(from sim.NodeID, m sim.Message) {
	if r.world.Trace() == nil { // only a recorded run has a report
		r.Replica.Receive(from, m)
		return
	}
	before := r.versionNumber()
	r.Replica.Receive(from, m)
	after := r.versionNumber()
	if after < before {
		r.env.Log("overwrites version %d with the older version %d", before, after)
	}
}

// versionNumber returns the replica's version.Number, or 0 if it has none. It uses reflection so that the worlds still
// compile when the learner renames these fields.
func (r *worldReplica) versionNumber() int64 {
	field := worldreflect.ValueOf(r.Replica).Elem()
	for _, name := range []string{"version", "Number"} {
		if field.Kind() != worldreflect.Struct {
			return 0
		}
		found, ok := field.Type().FieldByName(name)
		if !ok || len(found.Index) > 1 { // an embedded pointer may be nil
			return 0
		}
		field = field.Field(found.Index[0])
	}
	if !field.CanInt() {
		return 0
	}
	return field.Int()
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

// outageWorld cuts a client off for a long time: before its first call, which has a name, or else at any moment.
func outageWorld(w *sim.World, first string) scenarios.Setup {
	check := setup(w, 2, nil).Check
	connect := func(c *scenarios.Client) (change, read func()) {
		return recordedCalls(c, w.Servers())
	}
	o := &outage.Outage{World: w}
	var s scenarios.Setup
	if first == "" {
		s = o.AtAnyMoment(connect)
	} else {
		s = o.FromTheStart(first, first == "Read", connect)
	}
	s.Check = check
	return s
}

// recordedCalls returns the methods of a new client, which record their operations.
func recordedCalls(c *scenarios.Client, replicas []sim.NodeID) (write, read func()) {
	s := store{&Client{Process: c.Process, Replicas: replicas}}
	do := func(in history.Input) {
		op := c.Invoke(in)
		out, _ := s.Do(in) // it never fails
		op.OK(out)
	}
	writes := 0
	write = func() {
		writes++
		do(history.Input{F: history.Write, Value: fmt.Sprintf("%d.%d", c.Number, writes)})
	}
	read = func() { do(history.Input{F: history.Read}) }
	return write, read
}

// halfWrittenWorld lets a write reach only the first replica. A read sees it there, and is cut off before it can pass
// it on. When that read returns, another one asks the other two replicas.
func halfWrittenWorld(w *sim.World) scenarios.Setup {
	const writer, firstReader = 1, 2
	check := setup(w, 3, nil).Check
	replicas := w.Servers()
	cutOff := func(c *scenarios.Client, after time.Duration, from []sim.NodeID) {
		o := &outage.Outage{World: w, Node: c.ID(), Peers: from, Events: 30_000}
		w.At(w.Now()+after, o.Begin)
	}
	const firstAnswers = 2500 * time.Microsecond // have arrived by then, and the next requests have not
	s := (&outage.Outage{World: w}).Setup(3, func(c *scenarios.Client) {
		write, read := recordedCalls(c, replicas)
		switch c.Number {
		case writer:
			cutOff(c, firstAnswers, replicas[1:])
			write()
		case firstReader:
			c.Sleep(10 * time.Millisecond)
			cutOff(c, firstAnswers, replicas[1:])
			read()
			c.Send(w.Clients()[2], "your turn")
		default:
			_, _, _ = c.Receive(sim.MaxTime) // until it is its turn
			cutOff(c, 0, replicas[:1])
			c.Sleep(time.Millisecond)
			read()
		}
	})
	s.Check = check
	return s
}

// abandonedWorld lets a write reach only the first replica, and keeps its client from finishing it. A reader reaches only
// the first two replicas, so it waits in vain if it waits for them to agree.
func abandonedWorld(w *sim.World) scenarios.Setup {
	const writer, patience = 1, 10 * time.Second
	const firstAnswers = 2500 * time.Microsecond // have arrived by then, and the next requests have not
	check := setup(w, 2, nil).Check
	replicas := w.Servers()
	s := (&outage.Outage{World: w}).Setup(2, func(c *scenarios.Client) {
		write, read := recordedCalls(c, replicas)
		o := &outage.Outage{World: w, Node: c.ID(), Events: 100_000}
		if c.Number == writer {
			o.Peers = replicas[1:]
			w.At(w.Now()+firstAnswers, o.Begin)
			write()
			return
		}
		c.Sleep(10 * time.Millisecond)
		o.Peers = replicas[2:]
		o.Begin()
		returned := false
		w.At(w.Now()+patience, func() {
			if !returned {
				w.Violate("liveness", "a read waits", "Read has not returned after %v, although two replicas answer.\n"+
					"A write has reached only one of them, and its client may never finish it.", patience)
			}
		})
		read()
		returned = true
	})
	s.Check = check
	return s
}
