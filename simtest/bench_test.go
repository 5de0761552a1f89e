package simtest

import (
	"fmt"
	"os"
	"testing"
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

// toyBenchmarks are run by testdata/script/bench.txt.
var toyBenchmarks = []testing.InternalBenchmark{
	{Name: "BenchmarkEcho", F: func(b *testing.B) { Bench(b, 5, echoWorld) }},
	{Name: "BenchmarkSeeds", F: func(b *testing.B) { Bench(b, 3, seedWorld) }},
	{Name: "BenchmarkCoin", F: func(b *testing.B) { Bench(b, 1000, coinWorld) }},
	{Name: "BenchmarkNeverAnswered", F: func(b *testing.B) { Bench(b, 2, neverAnsweredWorld) }},
	{Name: "BenchmarkLoop", F: func(b *testing.B) {
		for b.Loop() {
			Bench(b, 1, echoWorld)
		}
	}},
}

type (
	ping      struct{}
	heartbeat struct{}
)

// An echo answers each ping. It sends two heartbeats a second to its peer and, if that is its bug, many after a restart.
type echo struct {
	env    sim.Env
	peer   sim.NodeID
	starts *int
}

func (e *echo) Start(env sim.Env) {
	e.env = env
	*e.starts++
	for i := 0; i < 500 && *e.starts > 1 && os.Getenv("FIXED") == ""; i++ { //seedbed:allow it stands for a change of the code
		env.Send(e.peer, heartbeat{})
	}
	e.tick()
}

func (e *echo) tick() {
	e.env.Send(e.peer, heartbeat{})
	e.env.After(500*time.Millisecond, e.tick)
}

func (e *echo) Receive(from sim.NodeID, m sim.Message) {
	if m == (ping{}) {
		fmt.Println("this must not get into the line of a result")
		e.env.Send(from, m)
	}
}

func echoWorld(w *sim.World) scenarios.Setup {
	for i, name := range []string{"a", "b"} {
		starts := 0
		w.AddNode(name, func() sim.Node { return &echo{peer: sim.NodeID(2 - i), starts: &starts} })
	}
	return scenarios.Setup{Faults: "crash", Core: 2, Workload: scenarios.Workload{Operations: 30, Client: func(c *scenarios.Client) {
		c.Each(func(int) {
			op := c.Invoke("ping")
			for {
				if _, err := c.Call(1, ping{}, time.Second); err == nil {
					break
				}
			}
			op.OK("pong")
		})
	}}}
}

func echoWith(figure string, limit int) World {
	return func(w *sim.World) scenarios.Setup {
		scenarios.Budget(w, figure, limit)
		return echoWorld(w)
	}
}

// seedWorld has a figure that differs for each seed, and no operation.
func seedWorld(w *sim.World) scenarios.Setup {
	w.Go("client", func(p *sim.Process) { scenarios.Measure(w, "drawn", p.Rand("number").N(1_000_000)) })
	return scenarios.Setup{Faults: "calm"}
}
