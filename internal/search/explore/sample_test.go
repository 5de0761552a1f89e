package explore_test

import (
	"strings"
	"testing"

	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/teach/bundled"
)

func TestSampleCountsTheFailuresOfAllSeeds(t *testing.T) {
	hunt := explore.Hunt{Scenario: bundled.CRDT(), Config: runner.Config{Mistake: "crdt.countedTwice"}, From: 5, Seeds: 10}
	got, err := hunt.Sample(t.Context())
	if err != nil || got.Runs != 10 || got.Violated < 2 || !strings.HasPrefix(got.Example, "seed ") {
		t.Errorf("got %+v and the error %v, want several failures in 10 runs", got, err)
	}
}
