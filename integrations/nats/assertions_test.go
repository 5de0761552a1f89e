package nats

import (
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/faults"
)

// TestAssertionsAreReported is the negative control of the tests with programs. Two of three servers lose committed
// entries, because their disks ignore syncs, and elect a leader without the third. When that one is back, it must
// truncate what it has committed, and nats-server asserts that this never happens.
func TestAssertionsAreReported(t *testing.T) {
	scenario := runner.Unwrap(scenarios.New(t.Name(), func(w *sim.World) scenarios.Setup {
		addPrograms(w, cluster)
		servers := w.Servers()
		const second = time.Second
		faults.Inject(w, servers, faults.Plan{
			{At: 4 * second, For: 4 * second, Fault: faults.SyncIgnored{Node: servers[0], Rate: choice.Always}},
			{At: 4 * second, For: 4 * second, Fault: faults.SyncIgnored{Node: servers[1], Rate: choice.Always}},
			{At: 7 * second, For: second / 10, Fault: faults.Crash{Nodes: servers[:2]}},
			{At: 7 * second, For: 12 * second, Fault: faults.Isolate{Node: servers[2]}},
		})
		setup := withKeys(w, cluster, scenarios.Setup{Faults: "calm", Span: 30 * second})
		setup.Check = func() (checkers.Verdict, []checkers.Violation) { return checkers.Holds, nil } // only the assertions count
		return setup
	}))
	const seeds = 20
	for seed := range uint64(seeds) {
		result, err := executor.Run(t.Context(), scenario, runner.Config{Seed: seed})
		if err != nil {
			t.Fatal(err)
		}
		for _, v := range result.Violations {
			if v.Checker == "never" && strings.Contains(v.Message, ", raft.go:") {
				t.Logf("reported in run %d: %s", seed+1, v.Message)
				return
			}
		}
	}
	t.Errorf("no assertion of the Raft code of nats-server was reported in %d runs", seeds)
}
