package bundled_test

import (
	"testing"

	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/teach/bundled"
)

func TestPaxosHolds(t *testing.T) {
	holds(t, bundled.Paxos(), 200,
		map[string]string{"faults": "crash", "nodes": "4", "tuning": "duels"},
		map[string]string{"faults": "chaos", "nodes": "3", "tuning": "duels"},
		map[string]string{"nodes": "7", "keys": "1"},
		map[string]string{"faults": "crash", "nodes": "3", "clients": "2", "operations": "30", "keys": "9"},
	)
}

// With dueling proposers the situations happen that the rules of Paxos are for.
func TestDuelingProposersReachRareSituations(t *testing.T) {
	seen := make(map[string]bool)
	for seed := range uint64(200) {
		result := runScenario(t, bundled.Paxos(), runner.Config{Seed: seed, Parameters: map[string]string{"faults": "chaos", "tuning": "duels"}})
		for _, s := range result.World.Situations() {
			if s.Held > 0 {
				seen[s.Name] = true
			}
		}
	}
	for _, name := range []string{
		"a proposer proposed a value that was already accepted", "promises reported different values",
		"a proposer was preempted between its phases", "a read arrived during a ballot that found no proposal",
	} {
		if !seen[name] {
			t.Errorf("never: %s", name)
		}
	}
}
