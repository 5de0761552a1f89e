//go:build long || slow

package compare

import (
	"testing"
	"time"

	sweep "seedbed.example/internal/dev/slow"
)

// interregional is the shortest round trip between two regions.
const interregional = 70 * time.Millisecond

// A design whose reads stay within their region returns stale values, and a
// design without stale reads waits for another region.
func TestFreshReadsCostARoundTrip(t *testing.T) {
	fast, fresh := 0, 0
	for _, d := range Designs() {
		for seed := range sweep.Or[uint64](1, 3) {
			row := PACELC(d, seed, nil)
			slowest := time.Duration(0)
			for i, region := range row.Reads {
				if region.Count < 30 || row.Writes[i].Count < 30 {
					t.Fatalf("%s, seed %d: too few operations from %s were answered: %+v", d.ID, seed, Regions[i], row)
				}
				slowest = max(slowest, region.Median)
			}
			if (row.Else == "EC") != (row.Linearizable == "holds") {
				t.Errorf("%s, seed %d: %s, but linearizability %s", d.ID, seed, row.Else, row.Linearizable)
			}
			if slowest < interregional {
				fast++
				if row.Staleness.Stale == 0 {
					t.Errorf("%s, seed %d: reads take at most %v, and none is stale", d.ID, seed, slowest)
				}
			}
			if row.Staleness.Stale == 0 {
				fresh++
			} else if d.Linearizable {
				t.Errorf("%s, seed %d: linearizable, but %d reads are stale", d.ID, seed, row.Staleness.Stale)
			}
		}
	}
	if fast == 0 || fresh == 0 {
		t.Errorf("%d runs had fast reads and %d had fresh reads: want some of both", fast, fresh)
	}
}

func TestLeaseMakesReadsNextToTheLeaderLocal(t *testing.T) {
	rows := make(map[string]PACELCRow)
	for _, d := range raftDesigns() {
		rows[d.ID] = PACELC(d, 1, nil)
	}
	lease, index := rows["raft/lease"], rows["raft/index"]
	if lease.Reads[0].Median > 5*time.Millisecond || index.Reads[0].Median < interregional {
		t.Errorf("next to the leader, reads take %v by lease and %v by index", lease.Reads[0].Median, index.Reads[0].Median)
	}
	for i := range Regions {
		if lease.Reads[i].Median > index.Reads[i].Median {
			t.Errorf("from %s, reads take %v by lease and %v by index", Regions[i], lease.Reads[i].Median, index.Reads[i].Median)
		}
	}
}

func TestMeanOfRegions(t *testing.T) {
	if got := Mean([]Latency{{Median: 10}, {Median: 20}, {Median: 60}}); got != 30 {
		t.Errorf("Mean = %v, want 30ns", got)
	}
	if got := Mean(nil); got != 0 {
		t.Errorf("Mean of no regions = %v, want 0", got)
	}
}
