//go:build long || slow

package bundled_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/dev/slow"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/teach/bundled"
	"seedbed.example/sim"
)

// names returns a shape with the names at which the worst faults are aimed.
func names(message, alternative string) faults.Shape {
	return faults.Shape{Kinds: []string{message}, Alternatives: []string{alternative}}
}

// lossless excludes the kinds of fault that lose messages or the memory of servers. All others only delay what servers do.
var lossless = faults.Profile{}.Allowance(faults.Shape{
	Without: []string{"loss", "crash", "syncfailure", "diskfull", "readerror", "writeerror"},
})

// Three seconds after the faults have ended, on up to all servers, nothing is left of what
// they did: all clients have finished.
func TestClustersRecoverFromTheWorstFaults(t *testing.T) {
	for _, kind := range faults.Kinds() {
		if faults.Worst(kind, 1, names("any", "any")) == nil {
			continue // package faults checks that each kind has one if it should
		}
		t.Run(kind.ID, func(t *testing.T) {
			t.Parallel()
			recovers(t, kind, bundled.Raft(), "AppendEntries", "one entry a message")
			recovers(t, kind, bundled.Quorum(), "Get", "ask a bare quorum")
			recovers(t, kind, pings(100*time.Millisecond), "forwarded", "none")
			if !lossless.Excludes(faultkind.ID(kind.ID)) {
				t.Log("these clients never retry; a kind of fault that loses messages needs loss among the effects in its row")
				recovers(t, kind, pings(sim.MaxTime), "forwarded", "none")
			}
		})
	}
}

// recovers tests a scenario of three servers with a kind of fault on one, two and three of them,
// for a moment, until fault injection stops, and for longer.
func recovers(t *testing.T, kind faults.Kind, s *runner.Scenario, message, alternative string) {
	config := runner.Config{Parameters: map[string]string{"bound": "10s"}}
	if slices.ContainsFunc(s.Parameters, func(p runner.Parameter) bool { return p.ID == "nodes" }) {
		config.Parameters["nodes"] = "3"
	}
	for _, length := range []time.Duration{100 * time.Millisecond, 4 * time.Second, sim.MaxTime} {
		config.Plan = nil
		for node := range sim.NodeID(3) {
			e := faults.Entry{At: time.Second, For: length, Fault: faults.Worst(kind, node+1, names(message, alternative))}
			if kind.ID == "clockoffset" {
				e.At = 0
			}
			config.Plan = append(config.Plan, e)
			for config.Seed = range slow.Or[uint64](1, 5) {
				if result := runScenario(t, s, config); result.Verdict != checkers.Holds || result.Simulated > 8*time.Second {
					t.Errorf("%s, seed %d: the run ends at %v: %v\n%v", s.ID, config.Seed, result.Simulated, result.Violations, config.Plan)
				}
			}
		}
	}
}

// pings returns a scenario of three servers. Each of them has a client, which waits for an
// answer until timeout, and then tries again.
func pings(timeout time.Duration) *runner.Scenario {
	return runner.New("ping", func(w *sim.World) runner.Setup {
		for i := range 3 {
			w.AddNode(fmt.Sprint("node ", i+1), func() sim.Node { return &pingServer{} })
		}
		return runner.Setup{Core: 3, Workload: runner.Workload{Client: func(c *runner.Client) {
			c.Each(func(int) {
				for err := sim.ErrTimeout; err != nil; {
					_, err = c.Call(sim.NodeID(c.Number), ping{}, timeout)
				}
			})
		}}}
	})
}

// A pingServer syncs its disk for each message, and lets another server answer.
type pingServer struct{ env sim.Env }

type ping struct{}
type forwarded struct{ client sim.NodeID }

func (s *pingServer) Start(env sim.Env) { s.env = env }
func (s *pingServer) Receive(from sim.NodeID, m sim.Message) {
	if err := s.env.Disk().SyncDir(); err != nil {
		s.env.Halt(err)
	}
	if f, ok := m.(forwarded); ok {
		s.env.Send(f.client, m)
	} else {
		s.env.Send(s.env.ID()%3+1, forwarded{from})
	}
}
