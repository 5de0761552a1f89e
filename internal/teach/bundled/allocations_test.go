//go:build long || slow

package bundled_test

import (
	"runtime"
	"strings"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/teach/bundled"
)

// What is copied or searched again with each operation shows in the bytes that a run allocates, its
// check included. The shorter run is long enough for the sets of crdt to reach the size at which they are
// archived; up to there an update gets more expensive. This test must not run in parallel with others.
func TestAllocationsGrowLinearlyWithOperations(t *testing.T) {
	modes := []string{"primarybackup mode=async", "dynamo quorums=strict", "transaction commit=paxos"}
	for _, s := range bundled.All() {
		modes = append(modes, s.ID)
	}
	for _, mode := range modes {
		few, many := bytesPerOperation(t, mode, 1200), bytesPerOperation(t, mode, 9600)
		if many > 2*few {
			t.Errorf("%s: each of 1,200 operations allocates %d bytes, each of 9,600 %d", mode, few, many)
		}
	}
}

// bytesPerOperation runs a scenario, which may be followed by a parameter.
func bytesPerOperation(t *testing.T, mode string, operations int) uint64 {
	id, parameter, _ := strings.Cut(mode, " ")
	s, err := bundled.Find(id)
	if err != nil {
		t.Fatal(err)
	}
	config := runner.Config{Seed: 1, Parameters: calm(operations)}
	if id != "service" { // whose load would be too high
		config.Parameters["span"] = "100ms" // idle servers would hide the cost of operations
	}
	if name, value, ok := strings.Cut(parameter, "="); ok {
		config.Parameters[name] = value
	}
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	if result := runScenario(t, s, config); result.Verdict != checkers.Holds {
		t.Fatalf("%s, %d operations: %v, %v", mode, operations, result.Verdict, result.Violations)
	}
	runtime.ReadMemStats(&after)
	return (after.TotalAlloc - before.TotalAlloc) / uint64(operations)
}
