package simtest

import (
	"slices"
	"testing"
)

func TestFilterNamesSeeds(t *testing.T) {
	for _, test := range []struct {
		run   string
		seeds []uint64
		hunts bool
	}{
		{"", nil, true},
		{"TestX/a_b", nil, true},
		{"TestX/a b/seed=5", []uint64{5}, false},
		{"^TestX$/^a_b$/^seed=5$", []uint64{5}, false},
		{`^\QTestX\E$/^\Qa_b\E$/^\Qseed=18446744073709551615\E$`, []uint64{1<<64 - 1}, false},
		{"//seed=5#01", []uint64{5}, false},
		{"//^(seed=12|seed=1|seed=[67])$", []uint64{1, 6, 7, 12}, false},
		{"TestY//seed=1|TestX//seed=2|Test(X|Y)/[^/]/seed=3", []uint64{2, 3}, false},
		{"TestX//seed=500|TestX", []uint64{500}, true},
		{"TestX//seed=5|TestX//other", []uint64{5}, true},
		{`//seed=\d+`, nil, true},
		{"//seed", nil, true},
		{"//repro", nil, false},
	} {
		f := parseFilter(test.run, "TestX/a_b")
		seeds, hunts := f.seeds(), f.wantsHunt([]string{"a.repro.json"})
		if !slices.Equal(seeds, test.seeds) || hunts != test.hunts {
			t.Errorf("-run %q: seeds %v and hunt %v, want %v and %v", test.run, seeds, hunts, test.seeds, test.hunts)
		}
	}
}
