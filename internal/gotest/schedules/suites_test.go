//go:build linux && (long || slow)

package schedules

import (
	"context"
	"errors"
	"testing"
	"time"
)

func TestInterruptedSearchHasTheFailureThatItWasShrinking(t *testing.T) {
	b := build(t, "bugs")
	b.Args = []string{"-test.run=TestLostUpdate"}
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	var reported *Failure
	s := &Search{Binary: b, Failed: func(test *Test) { reported = test.Failure }}
	s.SaveDraft = func(*Failure) string {
		interrupt()
		return ""
	}
	tests, err := s.Run(ctx)
	if !errors.Is(err, context.Canceled) || len(tests) != 1 || reported == nil || !reported.Unfinished {
		t.Fatalf("got %v, %v and the failure %+v, want one that is not shrunk", tests, err, reported)
	}
	if output, failed := runWith(t, b, reported.Test, reported.Schedule); !failed {
		t.Errorf("it passes with its schedule:\n%s", output)
	}
}

func TestCountOfFailuresIsThatOfSingleSeeds(t *testing.T) {
	const runs = 40
	single, _ := lostUpdate(t)
	want := uint64(0)
	for seed := range uint64(runs) {
		r, err := single.again(t.Context(), seed, seeds)
		if err != nil {
			t.Fatal(err)
		}
		if r.testFailed() {
			want++
		}
	}
	single.Binary.Args = []string{"-test.run=TestLostUpdate"}
	test := searchAll(t, &Search{Binary: single.Binary, Seeds: runs, KeepGoing: true, Workers: 3})[single.Name]
	if test.Failure == nil || test.Failures() != want || test.Runs != runs {
		t.Errorf("got %+v with %+v, want %d of %d", test, test.Failure, want, runs)
	}
}

func TestCostOfARunLimitsItsShrink(t *testing.T) {
	search, failed := lostUpdate(t)
	failed.Cost = time.Second
	s := search.shrinker(t.Context(), failed, 10*time.Second)
	if s.runsLeft != 10 {
		t.Errorf("the budget of 10 runs allows %d", s.runsLeft)
	}
}
