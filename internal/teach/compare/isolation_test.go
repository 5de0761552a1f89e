//go:build long || slow

package compare

import (
	"testing"

	"seedbed.example/checkers/isolation"
	sweep "seedbed.example/internal/dev/slow"
	"seedbed.example/protocols/transaction"
)

// Each level excludes the anomalies that its definition names, and the runs show all others, except that a lost update is rare if
// transactions see what is not committed.
func TestLevelsShowTheirAnomalies(t *testing.T) {
	for seed := range sweep.Or[uint64](1, 3) {
		rows := printed[IsolationRow](t, isolationComparison(), seed,
			`^strict serializable( +excluded){5}$`, `^snapshot isolation( +excluded){4} +[1-9][0-9]*$`)
		for i, name := range transaction.Levels() {
			level, known := isolation.Find(name)
			if !known {
				t.Fatalf("there is no level %q", name)
			}
			row := rows[i]
			for _, a := range Anomalies {
				rare := level == isolation.ReadUncommitted && a.Name == "lost update"
				if found := row.Found[a.Name]; level.Implies(a.excludedBy) == (found > 0) && !rare {
					t.Errorf("seed %d, %s: %d runs with a %s", seed, name, found, a.Name)
				}
			}
		}
	}
}
