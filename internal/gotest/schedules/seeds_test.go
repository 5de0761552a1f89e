package schedules

import (
	"slices"
	"testing"
)

func TestBatchesOfAnySizeBeginAtTheFreshRuns(t *testing.T) {
	firstRuns := func(size uint64) (runs []uint64) {
		for next := uint64(0); next < 1000; next = min(next+size, nextFreshRun(next)) {
			runs = append(runs, next)
		}
		return runs
	}
	fresh := firstRuns(5000)
	if len(fresh) < 20 || len(fresh) > 40 {
		t.Errorf("1,000 runs of a fast test begin processes at %v, want 20 to 40", fresh)
	}
	for _, size := range []uint64{7, 20, 33} {
		begun := firstRuns(size)
		for _, run := range fresh {
			if !slices.Contains(begun, run) {
				t.Errorf("with batches of %d, run %d is not the first of a process", size, run)
			}
		}
	}
}
