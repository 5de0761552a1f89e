//go:build long || slow

package compare

import (
	"testing"

	sweep "seedbed.example/internal/dev/slow"
)

// What the comparison says is true for any seed, and so are the predictions in docs/course/services.md.
func TestPolicies(t *testing.T) {
	for seed := range sweep.Or[uint64](1, 2) {
		r := printed[PolicyResult](t, compactionComparison(), seed,
			`^levelled +[5-7]\.[0-9] +`, `^none +2\.[0-9] .* 0, 0s `)
		levelled, tiered, none := r[0], r[1], r[2]
		for what, holds := range map[string]bool{
			"levelled compaction writes more":               levelled.Written > tiered.Written*5/4 && tiered.Written > none.Written*3/2,
			"tiered compaction takes more space":            tiered.Space > levelled.Space*5/4 && none.Space > tiered.Space*5/4,
			"filters make reads the same":                   tiered.Read < levelled.Read*11/10 && none.Read < 2*levelled.Read,
			"scans read more tables":                        tiered.Scanned > 2*levelled.Scanned && none.Scanned > 10*tiered.Scanned,
			"levelled compaction stalls more often":         levelled.Stalls > 3*tiered.Stalls && levelled.Writes.Slow > 5*tiered.Writes.Slow,
			"a stall is longer with tiered compaction":      tiered.Stalls > 0 && tiered.Writes.Slowest > levelled.Writes.Slowest*3/2,
			"without compaction, reads are slow, not stuck": none.Stalls == 0 && none.Reads.Median > 10*levelled.Reads.Median,
		} {
			if !holds {
				t.Errorf("seed %d: not true that %s: %+v", seed, what, r)
			}
		}
	}
}
