package shrinker_test

import (
	"context"
	"testing"

	"seedbed.example/internal/dev/slow"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/shrinker"
)

// The scenario violates two properties in many runs.
func TestGroupsHaveOneEntryForEachBug(t *testing.T) {
	report, err := explore.Hunt{Scenario: counters(), Seeds: 150, KeepGoing: true}.Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	count := make(map[string]int)
	first := make(map[string]uint64)
	for _, f := range report.Failures {
		kind := f.Violations[0].Kind
		if count[kind] == 0 {
			first[kind] = f.Seed
		}
		count[kind]++
	}
	perProperty := slow.Or(2, 5)
	groups, ungrouped, err := shrinker.Grouping{Shrink: shrinker.Shrink{Scenario: counters()}, PerProperty: perProperty}.Groups(t.Context(), report.Failures)
	if err != nil {
		t.Fatal(err)
	}
	if len(groups) != 2 || len(count) != 2 {
		t.Fatalf("%d groups of %v", len(groups), count)
	}
	for i, g := range groups {
		if g.First != first[g.Kind] || g.Count != min(perProperty, count[g.Kind]) || g.Smallest.Result.Violations[0].Kind != g.Kind {
			t.Errorf("got %+v; the first failure of this kind is seed %d", g, first[g.Kind])
		}
		if needsFaults := len(g.Families) > 0; needsFaults != (g.Kind == "few") {
			t.Errorf("%s needs faults of %v", g.Kind, g.Families)
		}
		if i > 0 && g.First < groups[i-1].First {
			t.Error("groups are not in the order of their first seeds")
		}
	}
	for _, u := range ungrouped {
		if u.Count != count[u.Kind]-perProperty {
			t.Errorf("%q: %d of %d failures were not shrunk, want all but %d", u.Kind, u.Count, count[u.Kind], perProperty)
		}
	}
	cancelled, cancel := context.WithCancel(t.Context())
	cancel()
	groups, ungrouped, err = shrinker.Grouping{Shrink: shrinker.Shrink{Scenario: counters()}}.Groups(cancelled, report.Failures)
	left := 0
	for _, u := range ungrouped {
		left += u.Count
	}
	if err != nil || len(groups) != 0 || left != len(report.Failures) {
		t.Errorf("canceled at once: groups %v, error %v; %d of %d failures are counted", groups, err, left, len(report.Failures))
	}
}
