//go:build long || slow

package schedules

import "testing"

func TestProgressCountsTrialsUntilASeedHasRun(t *testing.T) {
	s := &Search{Binary: build(t, "plain"), Workers: 1, slots: make(chan struct{}, 1)}
	s.tests.Store(1)
	test := &testSearch{Search: s, Test: &Test{Name: "TestSleepsTooShort"}}
	test.base = Schedule{Bubble: OfProcess, start: usualStart(), timeout: defaultTimeout}
	if searchable, err := test.examine(t.Context()); err != nil || !searchable {
		t.Fatalf("got %t, %v, want a test that can be searched", searchable, err)
	}
	examined := s.Progress()
	if examined.Trials != 1 || examined.Runs != 0 {
		t.Errorf("before the seeds: got %+v, want one trial and no run", examined)
	}

	test.count(test.passing)
	searching := s.Progress()
	if searching.Trials != 0 || searching.Runs == 0 {
		t.Errorf("after the first seeds: got %+v, want runs and no trials", searching)
	}
}
