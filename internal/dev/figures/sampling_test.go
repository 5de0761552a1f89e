package main

import (
	"slices"
	"testing"
	"time"
)

// samplerFailingAt returns a sampler in which these seeds fail, and each run takes 10 ms.
func samplerFailingAt(failing ...uint64) sampler {
	return func(seed, _ uint64) (sample, error) {
		s := sample{runs: 1, cpu: 10 * time.Millisecond}
		if slices.Contains(failing, seed) {
			s.failures = 1
		}
		return s, nil
	}
}

func TestASampleEndsAtItsFirstLimit(t *testing.T) {
	for want, b := range map[string]budget{
		"3 of 100": {runs: 100},
		"1 of 100": {runs: 100, from: 20},
		"2 of 20":  {runs: 100, failures: 2},
		"1 of 10":  {runs: 100, failures: 1}, // fewer runs are too short to time
		"2 of 30":  {runs: 100, cpu: 300 * time.Millisecond},
	} {
		got, err := b.take(samplerFailingAt(0, 19, 50))
		if err != nil || got.String() != want {
			t.Errorf("%+v: got %v, %v, want %s", b, got, err, want)
		}
	}
}

func TestMeansSayWhatWasNotFound(t *testing.T) {
	failures := func(n uint64) sample { return sample{failures: n, cpu: time.Second} }
	got := ratesRow("", []sample{failures(8), failures(0)})[1:]
	want := []string{"2.00 (1 not found)"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
