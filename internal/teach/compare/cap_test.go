//go:build long || slow

package compare

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	sweep "seedbed.example/internal/dev/slow"
)

// The CAP theorem, measured: a linearizable design answers writes on one side
// at most, and a design that answers on both sides loses writes, returns stale
// values or leaves replicas that differ.
func TestNoDesignIsLinearizableAndAnswersOnBothSides(t *testing.T) {
	consistent, available := 0, 0
	for _, d := range Designs() {
		for seed := range sweep.Or[uint64](2, 5) {
			row := CAP(d, seed, nil)
			if row.Minority.Writes == 0 || row.Minority.Reads == 0 || row.Majority.Writes == 0 || row.Acknowledged == 0 {
				t.Fatalf("%s, seed %d: some clients sent no requests: %+v", d.ID, seed, row)
			}
			if d.Linearizable != (row.Linearizable == "holds") {
				t.Errorf("%s, seed %d: linearizability %s, but the design says %v", d.ID, seed, row.Linearizable, d.Linearizable)
			}
			if d.Linearizable {
				consistent++
				if min(row.Minority.WritesAnswered, row.Majority.WritesAnswered) > 0 || row.Missing > 0 || row.Staleness.Stale > 0 {
					t.Errorf("%s, seed %d: linearizable, but %+v", d.ID, seed, row)
				}
			}
			if row.Partition == "PA" {
				available++
				if row.Missing == 0 && row.Staleness.Stale == 0 && row.Differ == 0 {
					t.Errorf("%s, seed %d: answers on both sides without any anomaly: %+v", d.ID, seed, row)
				}
			}
		}
	}
	if consistent == 0 || available == 0 {
		t.Errorf("%d runs were consistent and %d available: want some of both", consistent, available)
	}
}

func TestMajorityMakesProgress(t *testing.T) {
	for _, d := range Designs() {
		row := CAP(d, 3, nil)
		if d.MajoritySuffices && (row.Majority.WritesAnswered < row.Majority.Writes*9/10 ||
			row.Majority.ReadsAnswered < row.Majority.Reads*9/10) {
			t.Errorf("%s: %+v", d.ID, row.Majority)
		}
	}
}

func TestSameSeedGivesTheSameRow(t *testing.T) {
	for i, d := range Designs() {
		if diff := cmp.Diff(CAP(d, 7, nil), CAP(d, 7, nil)); diff != "" {
			t.Errorf("CAP of %s:\n%s", d.ID, diff)
		}
		if i%4 != 0 && !sweep.Enabled { // it takes three times as long
			continue
		}
		if diff := cmp.Diff(PACELC(d, 7, nil), PACELC(d, 7, nil)); diff != "" {
			t.Errorf("PACELC of %s:\n%s", d.ID, diff)
		}
	}
}
