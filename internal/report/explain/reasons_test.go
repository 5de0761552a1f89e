package explain_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/history"
)

func expectParts(t *testing.T, got string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(got, part) {
			t.Errorf("missing: %s\n%s", part, got)
		}
	}
}

type (
	MayRead struct{}
	Allowed struct{}
)

// Node 1 asks the leader before it answers. The leader first asks nodes 3 and 4.
func TestWrongAnswerOfFollowerNamesAcknowledgementsOfLeader(t *testing.T) {
	got := explained(t, nil, func(w *sim.World) runner.Setup {
		var client sim.NodeID
		receive := func(env sim.Env, from sim.NodeID, m sim.Message) {
			switch m := m.(type) {
			case history.Input:
				client = from
				env.Send(2, MayRead{})
			case MayRead:
				env.Role("leader")
				env.Send(3, Ask{1})
				env.Send(4, Ask{1})
			case Answer:
				if m.Yes {
					env.Send(1, Allowed{})
				}
			case Allowed:
				env.Send(client, history.Output{Value: "never written", Found: true})
			}
		}
		w.AddNode("node 1", func() sim.Node { return &server{receive: receive} })
		w.AddNode("node 2", func() sim.Node { return &server{receive: receive} })
		w.AddNode("node 3", voter)
		w.AddNode("node 4", voter)
		return runner.Setup{
			Workload: runner.Workload{Store: runner.Server(1, time.Second), Clients: 1, Functions: []history.Function{history.Read}},
			Check:    runner.Linearizable(w, "register"),
		}
	})
	expectParts(t, got,
		`client 1 begins read; sends`,
		`node 2 receives Answer{Yes:true Round:1} from node 3 (sent in step 4): sends Allowed to node 1`)
}

func TestAnswerComesBeforeLaterChangeOfRole(t *testing.T) {
	got := explained(t, nil, func(w *sim.World) runner.Setup {
		w.AddNode("node 1", func() sim.Node {
			return &server{
				start: func(env sim.Env) { env.Role("leader") },
				receive: func(env sim.Env, from sim.NodeID, _ sim.Message) {
					env.Send(from, history.Output{Value: "never written", Found: true})
					env.Role("")
				},
			}
		})
		return runner.Setup{
			Workload: runner.Workload{Store: runner.Server(1, time.Second), Clients: 1, Functions: []history.Function{history.Read}},
			Check:    runner.Linearizable(w, "register"),
		}
	})
	expectParts(t, got,
		`to client 1; steps down as leader`)
}

func TestHaltsDoNotHideTheCrashBeforeThem(t *testing.T) {
	crash := faults.Crash{Nodes: []sim.NodeID{1}}
	plan := faults.Plan{{At: time.Second, For: time.Millisecond, Fault: crash}, {At: 2 * time.Second, For: time.Millisecond, Fault: crash}}
	got := explained(t, plan, func(w *sim.World) runner.Setup {
		w.AddNode("node 1", func() sim.Node {
			return &server{start: func(env sim.Env) {
				if w.Now() > 2*time.Second {
					env.Halt(errors.New("damaged"))
				}
			}}
		})
		return runner.Setup{}
	})
	expectParts(t, got, "1s    node 1 crashes", "2s    node 1 crashes", "node 1 halts: damaged")
}

func TestCrashNamesTornWrites(t *testing.T) {
	plan := faults.Plan{
		{Fault: faults.PowerLoss{Tear: choice.Always}},
		{At: time.Second, For: time.Millisecond, Fault: faults.Crash{Nodes: []sim.NodeID{1}}},
	}
	got := explained(t, plan, func(w *sim.World) runner.Setup {
		w.AddNode("node 1", func() sim.Node {
			return &server{start: func(env sim.Env) {
				if w.Now() > time.Second {
					panic("damaged")
				}
				file, _ := env.Disk().Create("log")
				env.Disk().SyncDir()
				file.Write(make([]byte, 2000))
			}}
		})
		return runner.Setup{}
	})
	expectParts(t, got,
		`node 1 starts: creates log, syncs the directory, writes 2,000 bytes to log`,
		`log is left with 1,536 bytes: the crash keeps only the first 1,536 bytes of the unsynced write of 2,000 bytes`)
}
