package cli

import (
	"strings"
	"testing"

	"seedbed.example/internal/report/terminal"
	"seedbed.example/internal/search/shrinker"
)

// A grouping can end early, for example when a machine spins.
func TestGroupsNameThePropertiesThatWereNotShrunk(t *testing.T) {
	var out strings.Builder
	a := &app{out: &out, paint: terminal.NewPalette(&out)}
	a.printGroups(&failureGroups{
		Groups: []groupObject{{Group: &shrinker.Group{Checker: "panic", Count: 1}}},
		Ungrouped: []ungroupedCount{
			{Checker: "panic", Count: 2}, {Checker: "linearizability", Kind: "stale read", Count: 4, First: 7, alone: true},
		},
	})
	const first, last = "panic: 3 runs, of which 1 were shrunk:\n", "\nlinearizability, stale read: 4 runs, not shrunk, first seed 7\n"
	if got := out.String(); !strings.HasPrefix(got, first) || !strings.HasSuffix(got, last) || strings.Count(got, "\n") != 3 {
		t.Errorf("got:\n%s", got)
	}
}
