//go:build long || slow

package claims

import (
	"encoding/json"
	"slices"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/teach/compare"
)

// A finding is the paragraph "You see" of a claim that a comparison refutes, with the check of its report.
type finding struct {
	text  string
	check func(t *testing.T, report map[string]any)
}

// findings are by the name of the comparison.
var findings = map[string]finding{
	"cap": {
		text: "twelve designs in the same partition. The linearizable ones answer on one side at most, except that " +
			"a leader with a lease still answers reads until it expires. Those that answer on both sides return " +
			"stale reads, and all but one lose writes to keys that only one client writes: in `dynamo/r1-w1`, " +
			"replicas exchange what they have missed.",
		check: checkPartition,
	},
	"pacelc": {
		text: "three replicas in three regions, without any fault. Most linearizable reads take between 70 and 320 " +
			"ms. Only three designs have fast reads in every region, and all of them return stale values.",
		check: checkRegions,
	},
	"sharding": {
		text: "an eleventh server join ten others. With modulo, 90% of the keys move. With consistent hashing it is " +
			"8 to 11%, about the share of the new server.",
		check: checkSharding,
	},
}

// rowsOf reads a table of a report as the command prints it with --format json.
func rowsOf[Row any](t *testing.T, table any) (rows []Row) {
	if err := json.Unmarshal([]byte(encode(table)), &rows); err != nil {
		t.Fatal(err)
	}
	return rows
}

func checkPartition(t *testing.T, report map[string]any) {
	rows := rowsOf[compare.CAPRow](t, report["designs"])
	if len(rows) != 12 {
		t.Errorf("there are %d designs", len(rows))
	}
	answers := func(side compare.Answers) bool { return side.ReadsAnswered+side.WritesAnswered > 0 }
	var linearizableOnBoth, keepWrites, onNeither []string
	for _, row := range rows {
		both := answers(row.Minority) && answers(row.Majority)
		switch {
		case both && row.Linearizable == checkers.Holds:
			linearizableOnBoth = append(linearizableOnBoth, row.Design)
			if row.Minority.WritesAnswered > 0 || row.Minority.ReadsAnswered == row.Minority.Reads {
				t.Errorf("%s answers more than the first reads of the minority: %+v", row.Design, row.Minority)
			}
		case both && row.Staleness.Stale == 0:
			t.Errorf("%s answers on both sides, and has no stale read", row.Design)
		case both && row.Missing == 0:
			keepWrites = append(keepWrites, row.Design)
		case !answers(row.Minority) && !answers(row.Majority):
			onNeither = append(onNeither, row.Design)
		}
	}
	if !slices.Equal(linearizableOnBoth, []string{"raft/lease"}) {
		t.Errorf("%q are linearizable and answer on both sides", linearizableOnBoth)
	}
	if !slices.Equal(keepWrites, []string{"dynamo/r1-w1"}) {
		t.Errorf("%q answer on both sides and lose no writes", keepWrites)
	}
	if len(onNeither) != 2 { // as the question of this claim says
		t.Errorf("%q answer on neither side", onNeither)
	}
}

func checkRegions(t *testing.T, report map[string]any) {
	const near, far = 70 * time.Millisecond, 320 * time.Millisecond
	linearizableReads, inRange, fast := 0, 0, 0
	for _, row := range rowsOf[compare.PACELCRow](t, report["designs"]) {
		if len(row.Reads) != 3 {
			t.Fatalf("%s has %d regions", row.Design, len(row.Reads))
		}
		slowest := time.Duration(0)
		for _, region := range row.Reads {
			slowest = max(slowest, region.Median)
			if row.Linearizable != checkers.Holds {
				continue
			}
			linearizableReads++
			if near <= region.Median && region.Median <= far {
				inRange++
			}
		}
		if slowest < near {
			fast++
			if row.Staleness.Stale == 0 {
				t.Errorf("%s is fast in every region, and has no stale read", row.Design)
			}
		}
	}
	if inRange <= linearizableReads*3/4 {
		t.Errorf("%d of %d medians of linearizable reads are between %v and %v", inRange, linearizableReads, near, far)
	}
	if fast != 3 {
		t.Errorf("%d designs are fast in every region", fast)
	}
}

func checkSharding(t *testing.T, report map[string]any) {
	want := map[string]int{"modulo": 90, "virtual nodes": 8, "ring": 11}
	for _, result := range rowsOf[compare.ShardingResult](t, report["results"]) {
		percent, quoted := want[result.Sharding]
		if quoted && result.Moved != percent {
			t.Errorf("%s moves %d%% of the keys, want %d%%", result.Sharding, result.Moved, percent)
		}
		delete(want, result.Sharding)
	}
	if len(want) > 0 {
		t.Errorf("there are no results for %v", want)
	}
}
