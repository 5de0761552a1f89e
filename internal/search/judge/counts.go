package judge

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/plugin/watch/evidence"
)

// Counts say what runs that hold have reached. Their JSON is that of SEEDBED_COUNTS.
type Counts struct {
	Runs       uint64           `json:"runs"`
	Reached    []evidence.Reach `json:"reached"`    // the rarest first
	NeverDrawn []string         `json:"neverDrawn"` // kinds of fault
	Slow       []Outlier        `json:"slow"`
}

// Counts returns those of the runs.
func (f *Facts) Counts() Counts {
	examined := &f.Basis.Evidence
	c := Counts{
		Runs: f.Runs, Reached: append([]evidence.Reach{}, examined.Reached...), NeverDrawn: []string{},
		Slow: append([]Outlier{}, f.Outliers...),
	}
	slices.SortStableFunc(c.Reached, func(a, b evidence.Reach) int {
		return cmp.Or(cmp.Compare(a.Runs, b.Runs), cmp.Compare(a.Times, b.Times))
	})
	for _, fault := range evidence.RealFaults {
		_, drawnByOtherRuns := f.Covered.Injected[string(fault.Kind)]
		if slices.Contains(examined.Undrawn, string(fault.Kind)) && !drawnByOtherRuns {
			c.NeverDrawn = append(c.NeverDrawn, string(fault.Kind))
		}
	}
	return c
}

// Lines returns the counts as a few paragraphs.
func (c Counts) Lines() (lines []string) {
	if len(c.Reached) > 0 {
		lines = append(lines, c.reachedText())
	}
	var never []string
	for _, fault := range evidence.RealFaults {
		if slices.Contains(c.NeverDrawn, string(fault.Kind)) {
			never = append(never, fmt.Sprintf("%s (%q)", fault.Words, string(fault.Kind)))
		}
	}
	if len(never) > 0 {
		lines = append(lines, "faults that this Setup never injects: "+strings.Join(never, ", ")+". See Setup.With, Without and Faults")
	}
	if len(c.Slow) > 0 {
		lines = append(lines, "far longer than the other runs: "+prose.Join(c.Slow, ", "))
	}
	return lines
}

// reachedText gives each of the rarest a line, and the others one together.
func (c Counts) reachedText() string {
	const ownLines, mostOthers = 5, 20
	text := "reached, rarest first:"
	rarest := c.Reached[:min(len(c.Reached), ownLines)]
	for _, r := range rarest {
		text += fmt.Sprintf("\n  in %s of %s: %s", prose.Large(r.Runs), prose.LargeCount(c.Runs, "run"), reachText(r))
	}
	others := c.Reached[len(rarest):]
	if len(others) == 0 {
		return text
	}
	var counts []string
	for _, r := range others[:min(len(others), mostOthers)] {
		counts = append(counts, fmt.Sprintf("%q (%s)", r.Name, prose.LargeCount(r.Times, "time")))
	}
	share := "each in " + prose.Large(others[0].Runs) + " or more runs"
	if others[0].Runs == c.Runs {
		share = "in every run"
	}
	text += fmt.Sprintf("\n  %s: %s", share, strings.Join(counts, ", "))
	if len(others) > mostOthers {
		text += fmt.Sprintf(" and %d more", len(others)-mostOthers)
	}
	return text
}

func reachText(r evidence.Reach) string {
	times := prose.LargeCount(r.Times, "time")
	switch r.Sort {
	case evidence.Sometimes:
		return fmt.Sprintf("Sometimes(%q) was true %s", r.Name, times)
	case evidence.Action:
		return fmt.Sprintf("the action %q was completed %s", r.Name, times)
	default:
		return fmt.Sprintf("%q was checked %s", r.Name, times)
	}
}
