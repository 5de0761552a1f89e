//go:build long || slow

package bundled_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/dev/slow"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/teach/bundled"
	"seedbed.example/network"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// worst returns the worst fault of each kind for one of three servers. Faults that damage
// synced data are missing: no cluster survives them on all servers.
func worst(node sim.NodeID, message, alternative string) map[string]faults.Fault {
	const hour, century = faults.Duration(time.Hour), faults.Duration(876_000 * time.Hour)
	all, messages := []sim.NodeID{1, 2, 3}, []string{message}
	next := node%3 + 1
	return map[string]faults.Fault{
		"partition":   faults.Partition{Groups: [][]sim.NodeID{{1}, {2}, {3}}},
		"isolate":     faults.Isolate{Node: node},
		"oneway":      faults.OneWay{From: []sim.NodeID{node}, To: all},
		"bridge":      faults.Bridge{Left: []sim.NodeID{node}, Right: []sim.NodeID{next}, Node: next%3 + 1},
		"ring":        faults.Ring{Nodes: all},
		"mute":        faults.Mute{Node: node, Kinds: messages},
		"loss":        faults.Loss{Rate: choice.Always},
		"duplicate":   faults.Duplicate{Rate: choice.Always},
		"corrupt":     faults.Corrupt{Rate: choice.Always},
		"reorder":     faults.Reorder{Rate: choice.Always},
		"delay":       faults.Delay{Rate: choice.Always, By: hour},
		"clog":        faults.Clog{From: node, To: next},
		"reset":       faults.Reset{Node: node, When: "sends", Times: 1, Clients: true},
		"stall":       faults.Stall{Node: node, When: "receives", Times: 1},
		"bandwidth":   faults.Bandwidth{BytesPerSecond: 1},
		"latency":     faults.Latency{Model: network.Constant(time.Hour)},
		"ordered":     faults.Ordered{},
		"crash":       faults.Crash{Nodes: []sim.NodeID{node}},
		"kill":        faults.Kill{Nodes: []sim.NodeID{node}},
		"readerror":   faults.ReadError{Node: node, Rate: choice.Always},
		"writeerror":  faults.WriteError{Node: node, Rate: choice.Always, Metadata: true},
		"disklimit":   faults.DiskLimit{Node: node, Unit: "bytes"},
		"crashloop":   faults.CrashLoop{Node: node, Up: faults.Duration(time.Millisecond), Down: century},
		"point":       faults.Point{Node: node, Times: 1, Sends: message, Then: "pause", Nodes: all, Lasts: century},
		"place":       faults.Place{Node: node, Operation: "message", Times: 1, Then: "pause", Lasts: hour},
		"pause":       faults.Pause{Node: node},
		"slow":        faults.Slow{Node: node, PerEvent: hour},
		"buggify":     faults.Buggify{Name: alternative, Rate: choice.Always},
		"clockjump":   faults.ClockJump{Node: node, By: century},
		"clockstep":   faults.ClockStep{Node: node, By: century / 10},
		"clockoffset": faults.ClockOffset{Node: node, By: -century},
		"clockdrift":  faults.ClockDrift{Node: node, PPM: -100_000},
		"clockfreeze": faults.ClockFreeze{Node: node},
		"diskslow":    faults.DiskSlow{Node: node, By: hour},
		"syncfailure": faults.SyncFailure{Node: node, Rate: choice.Always},
		"diskfull":    faults.DiskFull{Node: node},
		"powerloss":   faults.PowerLoss{Lose: choice.Always},
	}
}

// lossy are the kinds of fault that lose messages or the memory of servers. All others only
// delay what servers do.
var lossy = []string{"partition", "isolate", "oneway", "bridge", "ring", "mute", "loss", "corrupt", "reset", "crash", "crashloop", "syncfailure", "diskfull",
	"kill", "readerror", "writeerror", "disklimit"}

// Three seconds after the faults have ended, on up to all servers, nothing is left of what
// they did: all clients have finished.
func TestClustersRecoverFromTheWorstFaults(t *testing.T) {
	for _, kind := range faults.Kinds() {
		if slices.Contains([]string{"syncignored", "bitrot", "unreadable", "misdirect", "stop", "upgrade", "rollback",
			"lookup", "preempt", "dbcommit", "dbslow", "dbfull", "dbrestart", "failover", "api", "slowstart", "action",
			"outage", "longvalues", "steady", "hold", "cue", "react", "clientpause", "clientcut", "newaddress", "nxdomain", "blackhole",
			"clientcrash", "refuse"},
			kind.ID) {
			continue // worst has none
		}
		t.Run(kind.ID, func(t *testing.T) {
			t.Parallel()
			recovers(t, kind.ID, bundled.Raft(), "AppendEntries", "one entry a message")
			recovers(t, kind.ID, bundled.Quorum(), "Get", "ask a bare quorum")
			recovers(t, kind.ID, pings(100*time.Millisecond), "forwarded", "none")
			if !slices.Contains(lossy, kind.ID) {
				t.Log("these clients never retry; a kind of fault that loses messages belongs into the list lossy")
				recovers(t, kind.ID, pings(sim.MaxTime), "forwarded", "none")
			}
		})
	}
}

// recovers tests a scenario of three servers with a kind of fault on one, two and three of them,
// for a moment, until fault injection stops, and for longer.
func recovers(t *testing.T, kind string, s *runner.Scenario, message, alternative string) {
	config := runner.Config{Parameters: map[string]string{"bound": "10s"}}
	if slices.ContainsFunc(s.Parameters, func(p runner.Parameter) bool { return p.ID == "nodes" }) {
		config.Parameters["nodes"] = "3"
	}
	for _, length := range []time.Duration{100 * time.Millisecond, 4 * time.Second, sim.MaxTime} {
		config.Plan = nil
		for node := range sim.NodeID(3) {
			e := faults.Entry{At: time.Second, For: length, Fault: worst(node+1, message, alternative)[kind]}
			if kind == "clockoffset" {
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
