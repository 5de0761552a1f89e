package simtest

import (
	"maps"
	"slices"
	"testing"
	"time"

	"seedbed.example/internal/run/faults"
)

func TestPlanReactsOnlyWithTheKindsThatItIsGiven(t *testing.T) {
	reactions := func(kinds ...string) []string {
		shape := faults.Shape{Nodes: 3, Span: time.Second}
		seen := make(map[string]bool)
		for _, plan := range plansOf(100, shape, kinds...) {
			for _, e := range plan {
				if f, ok := e.Fault.(faults.React); ok {
					seen[string(f.Then)] = true
				}
			}
		}
		return slices.Sorted(maps.Keys(seen))
	}
	if got := reactions(); len(got) < 5 {
		t.Errorf("with all kinds, the reactions are only %v", got)
	}
	if got := reactions("partition"); len(got) > 0 {
		t.Errorf("without react, it has %v", got)
	}
	if got := reactions("react", "partition"); !slices.Equal(got, []string{"partition", "repartition"}) {
		t.Errorf("with partitions, it has %v", got)
	}
}
