package main

import (
	"math"

	"gonum.org/v1/gonum/stat/combin"

	"seedbed.example/internal/search/explore"
)

// chance is the probability below which a difference is not put down to chance. The table has about 200 bugs, and a change
// that only gives each seed another run should fail less than once in fifty times.
const chance = 1e-4

// A sampler runs consecutive seeds of a system.
type sampler func(from, seeds uint64) (explore.Sample, error)

// firstPart is the part of a row's seeds that is run while nothing seems wrong: an eighth.
const firstPart = 8

// take samples the first part of a bug's seeds, and doubles the sample while the bug falls short of its rate. So the table
// is cheap while nothing is wrong, and only a suspect costs all its seeds.
func (r row) take(next sampler, from uint64) (explore.Sample, error) {
	var sample explore.Sample
	for part := uint64(firstPart); part > 0; part /= 2 {
		missing := r.seeds/part - sample.Runs
		if missing == 0 {
			continue
		}
		more, err := next(from+sample.Runs, missing)
		if err != nil {
			return sample, err
		}
		sample.Add(more)
		if r.keepsItsRate(sample) {
			break
		}
	}
	return sample, nil
}

// keepsItsRate reports whether a bug has at least three quarters of its recorded rate, which is halfway to a loss.
func (r row) keepsItsRate(s explore.Sample) bool {
	return 4*s.Violated*r.seeds >= 3*r.failures*s.Runs
}

// isLost reports whether a bug has at most half of its recorded rate, and chance does not explain the difference.
func (r row) isLost(s explore.Sample) bool {
	isHalved := 2*s.Violated*r.seeds <= r.failures*s.Runs
	return isHalved && r.chanceOfSoFew(s) < chance
}

// isTooRare reports whether a bug has so few recorded failures that chance would explain even their complete loss.
func (r row) isTooRare() bool { return !r.isLost(explore.Sample{Runs: r.seeds}) }

// chanceOfSoFew is Fisher's exact test, which allows for the chance in the recording too. If the sample and the recording
// had the same rate, all their failures would be spread evenly over all their runs. It returns the probability that the
// sample then gets no more of them than it has.
func (r row) chanceOfSoFew(s explore.Sample) float64 {
	logChoose := func(n, k uint64) float64 { return combin.LogGeneralizedBinomial(float64(n), float64(k)) }
	failures := r.failures + s.Violated
	all := logChoose(r.seeds+s.Runs, failures)
	sum := 0.0
	for inSample := range s.Violated + 1 {
		recorded := failures - inSample
		if recorded <= r.seeds {
			sum += math.Exp(logChoose(s.Runs, inSample) + logChoose(r.seeds, recorded) - all)
		}
	}
	return sum
}

// isBlamed reports whether a run of a correct system has not held. An unknown verdict fails a user's test too.
func isBlamed(s explore.Sample) bool { return s.Violated+s.Unknown > 0 }
