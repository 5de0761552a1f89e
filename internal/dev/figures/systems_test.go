package main

import (
	"testing"
	"time"
)

func TestHuntsShareTheTimeOfTheirSystem(t *testing.T) {
	s := system{name: "store", tests: []string{"TestA", "TestB"}, strict: []string{"TestA"}}
	var done []*hunted
	hunts := s.hunts(&done, "v1")
	wanted := time.Duration(len(hunts)) * 2 * time.Minute
	for h, _ := nextHunt(hunts, wanted); h != nil; h, _ = nextHunt(hunts, wanted) {
		if err := h.add("seeds that fail as SEEDBED_IGNORE says: 1\n9 seeds hold: 5/s", time.Minute); err != nil {
			t.Fatal(err)
		}
	}
	for _, h := range s.hunts(&done, "v1") {
		if h.Runs != 20 || h.Known != 2 || h.CPU != 120 {
			t.Errorf("got %+v, want 20 runs and 2 known failures in 120 s", h)
		}
	}
	s.tests = append(s.tests, "TestNew")
	if h, _ := nextHunt(s.hunts(&done, "v1"), time.Minute); h == nil || h.Test != "TestNew" {
		t.Errorf("got %+v, want the test that has never run", h)
	}
	if got := sumOf(s.hunts(&done, "v2")); got != (hunted{}) {
		t.Errorf("a new version begins with %+v", got)
	}
}
