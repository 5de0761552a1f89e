//go:build long || slow

package bundled_test

import (
	"slices"
	"strings"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/teach/bundled"
)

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
