package scenarios_test

import (
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/network"
	"seedbed.example/protocols/wal"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/storage"
)

type (
	put  struct{ Value string }
	done struct{}
)

// meteredWorld has a server that syncs each of ten puts. A put takes two messages of 10 ms, and a sync of 3 ms.
func meteredWorld(w *sim.World) scenarios.Setup {
	w.Network().SetLatency(network.Constant(10 * time.Millisecond))
	w.SetBaseDisk(storage.Conditions{SyncLatency: storage.Latency{Min: 3 * time.Millisecond}})
	server := w.Serve("server", func(p *sim.Process) {
		log, _, _ := wal.Open(p.Disk(), "wal")
		for {
			from, m, _ := p.Receive(time.Hour)
			log.Append([]byte(m.(put).Value))
			p.Always("the sync succeeds", log.Sync() == nil)
			scenarios.Measure(w, "appends/op", 2)
			scenarios.Measure(w, "length", len(m.(put).Value))
			p.Send(from, done{})
		}
	})
	ready := func(p *sim.Process) error { // which does not count
		_, err := p.Call(server, put{}, time.Second)
		return err
	}
	return scenarios.Setup{Faults: "calm", Ready: ready, Workload: scenarios.Workload{Clients: 1, Client: func(c *scenarios.Client) {
		for i := range 10 {
			op := c.Invoke("put")
			for {
				if _, err := c.Call(server, put{strings.Repeat("x", i+1)}, 100*time.Millisecond); err == nil {
					break
				}
			}
			op.OK("done")
		}
	}}}
}

func runWithBudget(t *testing.T, world func(*sim.World) scenarios.Setup, figure string, limit float64) *scenarios.Result {
	t.Helper()
	r, err := scenarios.New("budget", func(w *sim.World) scenarios.Setup {
		scenarios.Budget(w, figure, limit)
		return world(w)
	}).Run(t.Context(), scenarios.Config{})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func TestBudgetsAreExact(t *testing.T) {
	const ms = float64(time.Millisecond)
	lossy := func(w *sim.World) scenarios.Setup {
		w.At(time.Second+time.Millisecond, func() { // the first answer is lost
			cut := w.Network().Impose(network.Condition{From: []int{1}, Cut: true})
			w.At(w.Now()+50*time.Millisecond, func() { w.Network().Remove(cut) })
		})
		return meteredWorld(w)
	}
	for _, test := range []struct {
		world  func(*sim.World) scenarios.Setup
		figure string
		value  float64
		parts  string
	}{
		{meteredWorld, "msgs/op", 2, "20 in all, for 10 answered operations: done (10), put (10)\nby node: client 1 (10), server (10)"},
		{meteredWorld, "msgs/run", 20, "put (10)"},
		{meteredWorld, "net-B/op", 5.5, ": put (55)\n"},
		{meteredWorld, "fsyncs/op", 1, " (10)\nby node: server (10)"},
		{meteredWorld, "p50-latency-ns", 23 * ms, "is 23ms, and"},
		{meteredWorld, "max-length", 10, "the highest of 11 values:\n  10 at "},
		{lossy, "max-latency-ns", 123 * ms, "123ms from 1s on, for client 1: put"},
		{lossy, "max-recovery-ns", 122 * ms, "122ms from 1.001s on, in which clients waited"},
		{meteredWorld, "appends/op", 2.2, "22 in all"},
	} {
		within := runWithBudget(t, test.world, test.figure, test.value)
		if within.Verdict != checkers.Holds {
			t.Errorf("%s of %v: %s %v", test.figure, test.value, within.Verdict, within.Violations)
		}
		beyond := runWithBudget(t, test.world, test.figure, test.value*0.999)
		if beyond.Verdict != checkers.Violated || !strings.Contains(beyond.Violations[0].Message, test.parts) {
			t.Errorf("%s below %v: %s %v, want a violation with %q", test.figure, test.value, beyond.Verdict, beyond.Violations, test.parts)
		}
		if within.Hash != beyond.Hash {
			t.Errorf("the budget of %s changes the run", test.figure)
		}
	}
}

func TestBudgetStopsAStorm(t *testing.T) {
	r := runWithBudget(t, func(w *sim.World) scenarios.Setup {
		for _, peer := range []sim.NodeID{2, 1} {
			w.Serve("server", func(p *sim.Process) {
				for range 10 {
					p.Send(peer, done{})
				}
				for {
					p.Receive(time.Hour)
					p.Send(peer, done{})
				}
			})
		}
		return scenarios.Setup{Faults: "calm"}
	}, "msgs/op", 5)
	if r.Verdict != checkers.Violated || r.Counts.Messages != 20_000 || r.Violations[0].Excess == 0 {
		t.Errorf("%s after %d messages: %+v", r.Verdict, r.Counts.Messages, r.Violations)
	}
}

func TestWrongFigures(t *testing.T) {
	for want, misuse := range map[string]func(*sim.World){
		`Budget("latency", 1): want a figure such as`: func(w *sim.World) { scenarios.Budget(w, "latency", 1) },
		`Budget("msgs/op", -1): want`:                 func(w *sim.World) { scenarios.Budget(w, "msgs/op", -1) },
		`Measure("msgs/op"): want a name of your own`: func(w *sim.World) { scenarios.Measure(w, "msgs/op", 1) },
		`Measure("batch size"): want`:                 func(w *sim.World) { scenarios.Measure(w, "batch size", 1) },
	} {
		r := runWithBudget(t, func(w *sim.World) scenarios.Setup {
			misuse(w)
			return scenarios.Setup{}
		}, "msgs/op", 1)
		if len(r.Violations) == 0 || !strings.Contains(r.Violations[0].Message, want) {
			t.Errorf("got %v, want %q", r.Violations, want)
		}
	}
}
