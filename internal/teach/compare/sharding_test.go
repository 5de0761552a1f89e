//go:build long || slow

package compare

import (
	"testing"
	"time"

	sweep "seedbed.example/internal/dev/slow"
)

// What the comparison and docs/course/services.md say is true for any seed.
func TestShardings(t *testing.T) {
	seeds := sweep.Or[uint64](1, 3)
	if testing.Short() {
		seeds = 1
	}
	for seed := range seeds {
		r := printed[ShardingResult](t, shardingComparison(), seed,
			`^virtual nodes +([6-9]|1[0-2])% .* 1[0-9][0-9]% `, `^modulo +(8[89]|9[0-3])% `)
		ring, stopped, virtual, ranges, modulo := r[0], r[1], r[2], r[3], r[4]
		for _, one := range []ShardingResult{virtual, ranges} {
			if one.Moved < 6 || one.Moved > 12 || one.During > 2*one.Before {
				t.Errorf("seed %d: %+v", seed, one)
			}
		}
		// A range has between half of its limit and the whole, depending on when it was last split.
		if virtual.Load > 170 || ranges.Load >= 200 {
			t.Errorf("seed %d: %+v", seed, r)
		}
		if ring.Load < 200 || modulo.Moved < 88 || modulo.Moved > 93 || modulo.Took < virtual.Took || stopped.During < 3*ring.During || stopped.During < 200*time.Millisecond {
			t.Errorf("seed %d: %+v", seed, r)
		}
		for _, one := range r {
			if one.HotLoad < 150 {
				t.Errorf("seed %d: with popular keys: %+v", seed, one)
			}
		}
		t.Log(ShardingLesson(r))
	}
}
