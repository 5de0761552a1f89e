package native

import (
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/faults"
	"seedbed.example/sim/redis"
)

func TestReplicaMeetsTheFaultsOfACloud(t *testing.T) {
	s := scenarios.New("replica", func(w *sim.World) scenarios.Setup {
		redis.Add(w, "primary", "repl-diskless-sync-delay 0", "repl-ping-replica-period 1")
		redis.Add(w, "replica", "replicaof primary 6379", "repl-timeout 3")
		w.Go("observer", func(p *sim.Process) { p.Sleep(20 * time.Second) })
		return scenarios.Setup{Span: 15 * time.Second}
	})
	r, err := s.Run(t.Context(), scenarios.Config{Record: true, Plan: faults.Plan{
		{Fault: faults.NewAddress{Node: 1}},
		{Fault: faults.NXDomain{Node: 1}},
		{At: 3 * time.Second, For: 2 * time.Second, Fault: faults.Kill{Nodes: []sim.NodeID{1}}},
		{At: 10 * time.Second, Fault: faults.Blackhole{Node: 1, When: "sends", Times: 1}},
	}})
	if err != nil {
		t.Fatal(err)
	}
	if r.Verdict != checkers.Holds {
		t.Fatal(r.Verdict, r.Reason, r.Violations)
	}
	want := []string{"NXDOMAIN", "new address 10.0.200.1", "Finished with success", "died for good", "timeout", "Successful partial"}
	for _, e := range r.World.Trace().Events {
		if len(want) > 0 && strings.Contains(e.Detail, want[0]) {
			want = want[1:]
		}
	}
	if len(want) > 0 {
		t.Errorf("the trace does not go on with %q", want)
	}
}
