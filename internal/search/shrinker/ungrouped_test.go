package shrinker_test

import (
	"context"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/internal/search/store"
)

func TestInterruptedGroupingKeepsABugThatOccurredOnce(t *testing.T) {
	var failures []store.Failure
	for _, kind := range []string{"frequent", "rare", "frequent"} {
		failures = append(failures, store.Failure{Violations: []checkers.Violation{{Checker: "count", Kind: kind}}})
	}
	interrupted, cancel := context.WithCancel(t.Context())
	cancel()
	_, ungrouped, err := shrinker.Grouping{Shrink: shrinker.Shrink{Scenario: counters()}}.Groups(interrupted, failures)
	if err != nil {
		t.Fatal(err)
	}
	counts := make(map[string]int)
	for _, u := range ungrouped {
		counts[u.Kind] += u.Count
	}
	if counts["frequent"] != 2 || counts["rare"] != 1 {
		t.Errorf("got %v, want 2 frequent failures and 1 rare one", counts)
	}
}
