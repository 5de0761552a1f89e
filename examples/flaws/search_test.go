//go:build long || slow

package flaws

import (
	"slices"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/scenarios"
)

func scenarioOf(t *testing.T, name string) *scenarios.Scenario {
	t.Helper()
	i := slices.IndexFunc(All, func(f Flaw) bool { return f.Name == name })
	if i < 0 {
		t.Fatalf("there is no flaw %s", name)
	}
	return scenarios.New(name, All[i].Flawed)
}

func mustRun(t *testing.T, s *scenarios.Scenario, config scenarios.Config) *scenarios.Result {
	t.Helper()
	result, err := s.Run(t.Context(), config)
	if err != nil {
		t.Fatal(err)
	}
	return result
}

// Each of these flaws is hardly ever found without one style of the search. The seeds are several times those that it needs
// on average.
func TestStylesFindTheirFlaws(t *testing.T) {
	for name, seeds := range map[string]uint64{
		"snaplog-torn-tail":       200,    // disks
		"tikv-prewrite-retry":     300,    // sleepers
		"mongodb-position-term":   300,    // bridges
		"kafka-kip903":            1500,   // receivers
		"tendermint-never-unlock": 8000,   // rounds, and a core that is left to itself
		"tendermint-stale-pol":    10_000, // rounds
	} {
		t.Run(name, func(t *testing.T) {
			s := scenarioOf(t, name)
			for seed := range seeds {
				if mustRun(t, s, scenarios.Config{Seed: seed}).Verdict == checkers.Violated {
					t.Logf("seed %d fails", seed)
					return
				}
			}
			t.Errorf("%d seeds hold", seeds)
		})
	}
}
