package zoo

import (
	"maps"
	"slices"
	"strings"

	"seedbed.example/checkers"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/protocols/mistake"
)

// A Finding is the result of a [Survey] for one mistake.
type Finding struct {
	mistake.Mistake
	Scenario string `json:"scenario"`
	explore.Effort
	Detections map[string]int  `json:"detections"`       // successful hunts by the checker that detected the bug
	Shrunk     []shrinker.Size `json:"shrunk,omitempty"` // sizes of the shrunk runs, smallest first

	// Runs of the correct version: all, those that failed, and those without a
	// verdict.
	CorrectRuns     uint64 `json:"correctRuns"`
	CorrectFailures int    `json:"correctFailures"`
	CorrectUnknown  int    `json:"correctUnknown"`

	huntRuns []uint64 // runs of every hunt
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
