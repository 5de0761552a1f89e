//go:build slow

package bundled_test

import (
	"slices"
	"strings"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/teach/bundled"
)

// rare are mistakes that a thousand runs may miss.
var rare = []string{
	"raft.commitOldTerm", "paxos.promiseNotDurable", "paxos.acceptKeepsPromise", "paxos.ballotReuse",
	"quorum.numberUsedAgain", "outbox.publishBeforeCommit", "lock.loadsNotFenced",
}

// Every mistake that is not rare is detected by a checker that it names, and the correct
// version holds with the same seed.
func TestMistakesAreDetected(t *testing.T) {
	for _, s := range bundled.All() {
		for _, m := range s.Mistakes {
			if slices.Contains(rare, m.ID) {
				continue
			}
			t.Run(m.ID, func(t *testing.T) {
				t.Parallel()
				correct := make(map[string]string)
				for _, need := range m.Needs {
					correct[need.Parameter] = need.Value
				}
				mixed := m.ID == "service.deadlineNotPassed" || m.ID == "lsm.syncAgain" // timed faults hardly ever show them
				for seed := range uint64(1000) {
					result := runScenario(t, s, runner.Config{Seed: seed, Mistake: m.ID, Mixed: mixed})
					if result.Verdict != checkers.Violated {
						continue
					}
					if by := result.Violations[0].Checker; !slices.Contains(m.FoundBy, by) {
						t.Errorf("seed %d: detected by %s, want one of %s: %v", seed, by, m.FoundBy, result.Violations)
					}
					if result := runScenario(t, s, runner.Config{Seed: seed, Parameters: correct, Mixed: mixed}); result.Verdict != checkers.Holds {
						t.Errorf("seed %d: the correct version: %v", seed, result.Violations)
					}
					return
				}
				t.Error("not detected in 1000 runs")
			})
		}
	}
}

// A mistake lets the anomaly through that its summary names at the end.
func TestTransactionMistakesShowTheirAnomaly(t *testing.T) {
	s := bundled.Transaction()
	for _, m := range s.Mistakes {
		_, anomaly, named := strings.Cut(strings.TrimSuffix(m.Summary, ")"), " (")
		if !slices.Equal(m.FoundBy, []string{"isolation"}) {
			continue
		}
		t.Run(m.ID, func(t *testing.T) {
			t.Parallel()
			for seed := range uint64(2000) {
				result := runScenario(t, s, runner.Config{Seed: seed, Mistake: m.ID})
				if named && slices.ContainsFunc(result.Violations, func(v checkers.Violation) bool { return v.Kind == anomaly }) {
					return
				}
			}
			t.Errorf("no run of 2000 has the anomaly %q", anomaly)
		})
	}
}
