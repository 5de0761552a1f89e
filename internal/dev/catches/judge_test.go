package main

import (
	"math"
	"math/rand/v2"
	"testing"

	"seedbed.example/internal/search/explore"
)

// failingAt returns a sampler whose runs fail with a probability.
func failingAt(random *rand.Rand, rate float64) sampler {
	return func(_, seeds uint64) (explore.Sample, error) {
		s := explore.Sample{Runs: seeds}
		for range seeds {
			if random.Float64() < rate {
				s.Violated++
			}
		}
		return s, nil
	}
}

func TestOnlyALossBeyondChanceIsNamed(t *testing.T) {
	const trials, seeds = 1000, 1000
	for _, c := range []struct {
		recorded, now float64 // rates
		least, most   int     // of the trials that name the row
	}{
		{0.1, 0.1, 0, 1},
		{0.02, 0.02, 0, 1},
		{0.5, 0.35, 0, 0}, // certain, but less than half
		{0.5, 0.2, 980, trials},
		{0.1, 0.025, 950, trials},
		{0.03, 0, 990, trials},
		{0.005, 0, 0, 5}, // too rare to tell
	} {
		random := rand.New(rand.NewPCG(1, 2))
		named := 0
		for range trials {
			recording, _ := failingAt(random, c.recorded)(0, seeds)
			r := row{failures: recording.Violated, seeds: seeds}
			sample, _ := r.take(failingAt(random, c.now), 0)
			if r.isLost(sample) {
				named++
			}
		}
		if named < c.least || named > c.most {
			t.Errorf("%+v: the row is named in %d of %d trials", c, named, trials)
		}
	}
}

// Of the 70 ways to choose four of eight runs, one has none of four failures, and sixteen have one.
func TestChanceIsThatOfFishersTest(t *testing.T) {
	got := row{failures: 3, seeds: 4}.chanceOfSoFew(explore.Sample{Runs: 4, Violated: 1})
	if want := 17.0 / 70; math.Abs(got-want) > 1e-9 {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestOnlyASuspectCostsAllItsSeeds(t *testing.T) {
	for rate, want := range map[float64]uint64{1: 100, 0: 803} {
		next := uint64(7)
		inOrder := func(from, seeds uint64) (explore.Sample, error) {
			if from != next {
				t.Errorf("got the seeds from %d on, want those from %d", from, next)
			}
			next += seeds
			return failingAt(rand.New(rand.NewPCG(1, 2)), rate)(from, seeds)
		}
		sample, _ := row{failures: 400, seeds: 803}.take(inOrder, 7)
		if sample.Runs != want {
			t.Errorf("at the rate %v: got %d runs, want %d", rate, sample.Runs, want)
		}
	}
}
