package zoo

import (
	"maps"
	"math"
	"slices"
	"strings"

	"golang.org/x/exp/stats"

	"seedbed.example/checkers"
	"seedbed.example/internal/search/explore"
	"seedbed.example/protocols/mistake"
)

// A Finding is the result of a [Survey] for one mistake.
type Finding struct {
	mistake.Mistake
	Scenario   string         `json:"scenario"`
	Hunts      int            `json:"hunts"`
	GaveUp     uint64         `json:"gaveUp,omitempty"` // runs of the shortest hunt that did not find the mistake
	Runs       []uint64       `json:"runs"`             // runs until the first failure, for each successful hunt, ascending
	Seconds    []float64      `json:"seconds"`          // real time until the first failure, likewise
	Detections map[string]int `json:"detections"`       // successful hunts by the checker that detected the mistake
	Shrunk     []explore.Size `json:"shrunk,omitempty"` // sizes of the shrunk runs, smallest first

	// Runs of the correct version: all, those that failed, and those without a
	// verdict.
	CorrectRuns     uint64 `json:"correctRuns"`
	CorrectFailures int    `json:"correctFailures"`
	CorrectUnknown  int    `json:"correctUnknown"`

	huntRuns []uint64 // runs of every hunt
}

// add adds the result of one hunt.
func (f *Finding) add(r *explore.Report) {
	f.Hunts++
	f.huntRuns = append(f.huntRuns, r.Runs)
	if len(r.Failures) == 0 {
		if f.GaveUp == 0 || r.Runs < f.GaveUp {
			f.GaveUp = r.Runs
		}
		return
	}
	f.Runs = append(f.Runs, r.Runs)
	f.Seconds = append(f.Seconds, r.Wall().Seconds())
	f.Detections[r.Failures[0].Violations[0].Checker]++
}

// Missed reports whether no hunt found the mistake.
func (f *Finding) Missed() bool { return len(f.Runs) == 0 }

// TotalRuns returns the number of runs of all hunts.
func (f *Finding) TotalRuns() uint64 {
	total := uint64(0)
	for _, runs := range f.huntRuns {
		total += runs
	}
	return total
}

// Quartile returns a quartile, from 0 to 4, of the runs and of the seconds
// until the first failure. A hunt that did not find the mistake counts as
// infinitely long; found is false if the quartile is infinite.
func (f *Finding) Quartile(quartile int) (runs uint64, seconds float64, found bool) {
	if f.Hunts == 0 {
		return 0, 0, false
	}
	allRuns, allSeconds := make([]float64, f.Hunts), make([]float64, f.Hunts)
	for i := range f.Hunts {
		allRuns[i], allSeconds[i] = math.Inf(1), math.Inf(1)
		if i < len(f.Runs) {
			allRuns[i], allSeconds[i] = float64(f.Runs[i]), f.Seconds[i]
		}
	}
	q := float64(quartile) / 4
	r, s := stats.Quantiles(allRuns, q)[0], stats.Quantiles(allSeconds, q)[0]
	if !(r < math.Inf(1)) { // between two infinite values it is NaN
		return 0, 0, false
	}
	return uint64(math.Round(r)), s, true
}

// DetectedBy lists the checkers that detected the mistake, the most frequent
// first.
func (f *Finding) DetectedBy() []string {
	return slices.SortedFunc(maps.Keys(f.Detections), func(a, b string) int {
		if f.Detections[a] != f.Detections[b] {
			return f.Detections[b] - f.Detections[a]
		}
		return strings.Compare(a, b)
	})
}

// Verdict judges the tool, not the protocol: violated if the correct version
// failed, and unknown if no hunt found the mistake or a run of the correct
// version had no verdict.
func (f *Finding) Verdict() checkers.Verdict {
	switch {
	case f.CorrectFailures > 0:
		return checkers.Violated
	case f.Missed() || f.CorrectUnknown > 0:
		return checkers.Unknown
	default:
		return checkers.Holds
	}
}
