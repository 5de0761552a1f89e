package explore

import (
	"cmp"
	"context"
	"math"

	"seedbed.example/internal/base/sorted"
	"seedbed.example/internal/base/stats"
)

// SeedDistance is the distance between the first seeds of two hunts of [Hunt.Measure].
const SeedDistance = 1_000_000

// An Effort is how long several hunts took to find a failure.
type Effort struct {
	Hunts   int       `json:"hunts"`
	GaveUp  uint64    `json:"gaveUp,omitempty"` // runs of the shortest hunt that did not find a failure
	Runs    []uint64  `json:"runs"`             // runs until the first failure, for each successful hunt, ascending
	Seconds []float64 `json:"seconds"`          // real time until the first failure, likewise
}

// Measure makes the hunt several times, each time from another first seed and with at most [SeedDistance] runs.
// Each report is passed to done, unless that is nil. If ctx ends, the hunt that it interrupts is the last one.
func (h Hunt) Measure(ctx context.Context, hunts int, done func(*Report)) (Effort, error) {
	e := Effort{Runs: []uint64{}, Seconds: []float64{}}
	h.Seeds = min(cmp.Or(h.Seeds, SeedDistance), SeedDistance)
	for ; e.Hunts < hunts && (e.Hunts == 0 || ctx.Err() == nil); h.From += SeedDistance {
		r, err := h.Run(ctx)
		if err != nil {
			return e, err
		}
		if e.add(r); done != nil {
			done(r)
		}
	}
	return e, nil
}

func (e *Effort) add(r *Report) {
	e.Hunts++
	if len(r.Failures) == 0 {
		if e.GaveUp == 0 || r.Runs < e.GaveUp {
			e.GaveUp = r.Runs
		}
		return
	}
	e.Runs, e.Seconds = append(e.Runs, r.Runs), append(e.Seconds, r.Wall().Seconds())
	sorted.Func(e.Runs, cmp.Compare)
	sorted.Func(e.Seconds, cmp.Compare)
}

// Quartile returns a quartile, from 0 to 4, of the runs and of the seconds
// until the first failure. A hunt that did not find one counts as
// infinitely long; found is false if the quartile is infinite.
func (e *Effort) Quartile(quartile int) (runs uint64, seconds float64, found bool) {
	if e.Hunts == 0 {
		return 0, 0, false
	}
	allRuns, allSeconds := make([]float64, e.Hunts), make([]float64, e.Hunts)
	for i := range e.Hunts {
		allRuns[i], allSeconds[i] = math.Inf(1), math.Inf(1)
		if i < len(e.Runs) {
			allRuns[i], allSeconds[i] = float64(e.Runs[i]), e.Seconds[i]
		}
	}
	q := float64(quartile) / 4
	r, s := stats.Quantiles(allRuns, q)[0], stats.Quantiles(allSeconds, q)[0]
	if !(r < math.Inf(1)) { // between two infinite values it is NaN
		return 0, 0, false
	}
	return uint64(math.Round(r)), s, true
}
