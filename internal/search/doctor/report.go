package doctor

import (
	"fmt"
	"strings"

	"seedbed.example/checkers"
)

// A Report is the result of an examination.
type Report struct {
	Scenario    string       `json:"scenario"`
	Mistake     string       `json:"mistake,omitempty"`
	From        uint64       `json:"seed"`      // the first seed
	SeedText    string       `json:"seedText"`  // `seed` as a string
	Wanted      uint64       `json:"wanted"`    // the number of seeds to check
	Seeds       uint64       `json:"seeds"`     // the number of seeds whose runs in this process are the same
	Processes   []Conditions `json:"processes"` // the other processes in which all seeds had the same run
	Finding     *Finding     `json:"finding"`   // nil if no runs differ
	Interrupted bool         `json:"interrupted"`
}

// Verdict returns whether the scenario is deterministic: unknown if the
// examination was interrupted without a finding.
func (r *Report) Verdict() checkers.Verdict {
	switch {
	case r.Finding != nil:
		return checkers.Violated
	case r.Interrupted || r.Seeds == 0:
		return checkers.Unknown
	default:
		return checkers.Holds
	}
}

// A Finding is a seed whose runs differ.
type Finding struct {
	Seed       uint64      `json:"seed"`
	SeedText   string      `json:"seedText"` // `seed` as a string
	Where      string      `json:"where"`    // the run that differed was made, as in "in this process"
	Cause      Cause       `json:"cause"`
	Sure       bool        `json:"sure"`       // experiments show the cause; otherwise it is a guess
	Why        string      `json:"why"`        // the evidence
	Difference *Difference `json:"difference"` // nil if no two recordings in this process differed
	Samples    []Sample    `json:"samples"`    // the results of the experiments
}

// String returns the finding as text with several lines.
func (f *Finding) String() string {
	var b strings.Builder
	fmt.Fprintf(&b, "Seed %d is not deterministic: a run %s was different.\n", f.Seed, f.Where)
	switch {
	case f.Cause == Unknown:
		b.WriteString("Unknown cause. ")
	case f.Sure:
		fmt.Fprintf(&b, "Cause: %s. ", f.Cause)
	default:
		fmt.Fprintf(&b, "Likely cause: %s. ", f.Cause)
	}
	fmt.Fprintf(&b, "%s\n%s\n", f.Why, advice[f.Cause])
	if f.Difference != nil {
		fmt.Fprintf(&b, "\n%v\n", f.Difference)
	} else {
		fmt.Fprintf(&b, "\nThere is no trace of the difference: %d pairs of recorded runs were the same.\n", pairs)
	}
	return b.String()
}
