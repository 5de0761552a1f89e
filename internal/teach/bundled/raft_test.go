package bundled_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/teach/bundled"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

func run(t testing.TB, config runner.Config) *runner.Result {
	t.Helper()
	return runScenario(t, bundled.Raft(), config)
}

func TestRaftHolds(t *testing.T) {
	holds(t, bundled.Raft(), 60,
		map[string]string{"faults": "network", "nodes": "3"},
		map[string]string{"faults": "crash", "nodes": "4"},
		map[string]string{"faults": "disk", "nodes": "3"},
		map[string]string{"faults": "clock", "reads": "lease"},
		map[string]string{"faults": "chaos", "reads": "lease", "membership": "yes"},
		map[string]string{"nodes": "7", "keys": "1", "snapshot": "5"},
	)
}

func TestOverrideChangesOneChoice(t *testing.T) {
	calm := map[string]string{"faults": "calm"}
	plain := run(t, runner.Config{Seed: 5, Parameters: calm})
	early := choice.Override{Key: choice.Key{Domain: "rand", Subject: "node 1 election timeout", Index: 0}, Value: 0}
	changed := run(t, runner.Config{Seed: 5, Parameters: calm, Overrides: []choice.Override{early}, Record: true})
	if changed.Hash == plain.Hash || changed.Verdict != checkers.Holds {
		t.Fatalf("hash %v and %v with the override, %v", plain.Hash, changed.Hash, changed.Verdict)
	}
	for _, e := range changed.World.Trace().Events {
		if e.Kind == sim.RoleEvent && strings.HasPrefix(e.Name, "leader") {
			if e.Node != 1 {
				t.Errorf("node %v leads first, although node 1 has the shortest election timeout", e.Node)
			}
			return
		}
	}
	t.Error("nobody became leader")
}

func TestRunWithoutQuorumListsWaitingClients(t *testing.T) {
	plan := faults.Plan{{At: 0, Fault: faults.BitRot{Node: 1, Rate: choice.Always}}, {At: 0, Fault: faults.BitRot{Node: 2, Rate: choice.Always}}}
	for at := 500 * time.Millisecond; at < 4*time.Second; at += 500 * time.Millisecond {
		plan = append(plan, faults.Entry{At: at, For: 20 * time.Millisecond, Fault: faults.Crash{Nodes: []sim.NodeID{1, 2}}})
	}
	optimistic := bundled.Raft()
	build := optimistic.Build
	optimistic.Build = func(w *sim.World, values runner.Values, mistake string) runner.Setup {
		setup := build(w, values, mistake)
		setup.Core = 1 // it claims to survive the loss of two disks
		return setup
	}
	result := runScenario(t, optimistic, runner.Config{Plan: plan, Parameters: map[string]string{"nodes": "3", "bound": "10s"}})
	if result.Verdict != checkers.Violated || result.Violations[0].Checker != "liveness" {
		t.Fatalf("%v, %v", result.Verdict, result.Violations)
	}
	for _, want := range []string{"wait in Call to node", "node 1: down, it halted: ", "node 3: pre-candidate", "10s later some clients still had not finished"} {
		if !strings.Contains(result.Violations[0].Message, want) {
			t.Errorf("the report lacks %q:\n%s", want, result.Violations[0].Message)
		}
	}
}

func TestEventLimitReportsLastEvents(t *testing.T) {
	result := run(t, runner.Config{EventLimit: 1000, Parameters: map[string]string{"faults": "calm"}})
	if result.Verdict != checkers.Violated || result.Violations[0].Checker != "event limit" || !strings.Contains(result.Violations[0].Message, ": AppendEntriesReply (") {
		t.Errorf("%v, %v", result.Verdict, result.Violations)
	}
}

func TestCheckRejectsInvalidConfigs(t *testing.T) {
	for what, config := range map[string]runner.Config{
		"mistake":   {Mistake: "raft.none"},
		"parameter": {Parameters: map[string]string{"node": "3"}},
	} {
		_, err := bundled.Raft().Run(t.Context(), config)
		var unknown *runner.UnknownError
		if !errors.As(err, &unknown) || unknown.What != what || len(unknown.Known) == 0 {
			t.Errorf("%s: the error is %v", what, err)
		}
	}
	for _, config := range []runner.Config{
		{Parameters: map[string]string{"nodes": "0"}},
		{Parameters: map[string]string{"faults": "stormy"}},
		{Parameters: map[string]string{"span": "2h"}},
		{Plan: faults.Plan{{Fault: faults.Pause{Node: 6}}}},
	} {
		if _, err := bundled.Raft().Run(t.Context(), config); err == nil {
			t.Errorf("%+v was accepted", config)
		}
	}
}

// Porcupine can't decide the history of this run: 50 clients write at the same time.
func TestRunsWithManyClientsAreDecided(t *testing.T) {
	result := run(t, runner.Config{Seed: 549658803814, Parameters: map[string]string{"clients": "50", "reads": "lease", "snapshot": "1000", "tuning": "fixed"}})
	if result.Verdict != checkers.Holds {
		t.Errorf("got %s: %s, want holds", result.Verdict, result.Reason)
	}
}

// Two servers that store a snapshot after each entry need longer than the bound for all
// operations of 50 clients, but answer all the time.
func TestSlowClustersAreAlive(t *testing.T) {
	result := run(t, runner.Config{Seed: 1, Parameters: map[string]string{
		"bound": "10s", "clients": "50", "faults": "calm", "keys": "1", "nodes": "2", "operations": "2000",
		"snapshot": "1", "span": "10ms", "tuning": "small",
	}})
	if result.Verdict != checkers.Holds || result.Simulated < 10*time.Second {
		t.Errorf("got %s after %v, want holds after more than the bound", result.Verdict, result.Simulated)
	}
}
