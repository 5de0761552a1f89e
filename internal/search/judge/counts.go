package judge

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/redact"
	"seedbed.example/internal/plugin/watch/evidence"
)

// Counts say what runs that hold have reached. Their JSON is that of SEEDBED_COUNTS.
type Counts struct {
	Runs       uint64           `json:"runs"`
	Reached    []evidence.Reach `json:"reached"`    // the rarest first
	NeverDrawn []string         `json:"neverDrawn"` // kinds of fault
	Slow       []Outlier        `json:"slow"`

	wentDown []string // the conditions that a machine stays up which were false in some run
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
	for _, situation := range f.Covered.Situations {
		_, isAboutMachine := evidence.MachineOf(situation.Name)
		if isAboutMachine && situation.Held < situation.Asked {
			c.wentDown = append(c.wentDown, redact.Text(situation.Name)) // as the name of its reach is
		}
	}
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
	reached := c.reachedText()
	if reached != "" {
		lines = append(lines, reached)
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

// reachedText gives a line to each thing that at most half of the runs have reached, since a test may cover it too thinly. It
// only counts the others. It is "" if the test has named nothing.
func (c Counts) reachedText() string {
	const mostLines = 20
	var lines []string
	var others []evidence.Reach
	for _, r := range c.Reached {
		_, isAboutMachine := machineOf(r)
		switch {
		case isAboutMachine && !slices.Contains(c.wentDown, r.Name): // the test has not named it, and there is nothing to say
		case len(lines) < mostLines && (isAboutMachine || 2*r.Runs <= c.Runs):
			lines = append(lines, fmt.Sprintf("in %s of %s: %s", prose.Large(r.Runs), prose.LargeCount(c.Runs, "run"), reachText(r)))
		default:
			others = append(others, r)
		}
	}

	switch {
	case len(lines) == 0 && len(others) == 0:
		return ""
	case len(lines) == 0:
		return "reached " + c.inAtLeast(others[0].Runs) + ": " + sortsText(others, "")
	case len(others) > 0:
		lines = append(lines, c.inAtLeast(others[0].Runs)+": "+sortsText(others, "other "))
	}
	return "reached, rarest first:\n  " + strings.Join(lines, "\n  ")
}

// inAtLeast says that some things were each reached by so many runs or more.
func (c Counts) inAtLeast(runs uint64) string {
	if runs == c.Runs {
		return "in every run"
	}
	return fmt.Sprintf("in %s or more of %s", prose.Large(runs), prose.LargeCount(c.Runs, "run"))
}

// sortsText counts things by their sorts, as in "3 other assertions, 1 other action". The adjective ends with a space, or is "".
func sortsText(all []evidence.Reach, adjective string) string {
	counts := make(map[string]uint64)
	for _, r := range all {
		noun := "assertion" // Sometimes is one too
		if r.Sort == evidence.Action {
			noun = "action"
		}
		counts[noun]++
	}
	var parts []string
	for _, noun := range []string{"assertion", "action"} {
		if counts[noun] > 0 {
			parts = append(parts, prose.LargeCount(counts[noun], adjective+noun))
		}
	}
	return strings.Join(parts, ", ")
}

// machineOf returns the machine that a reach is about, if it is the condition that Seedbed adds for each.
func machineOf(r evidence.Reach) (name string, ok bool) {
	name, ok = evidence.MachineOf(r.Name)
	return name, ok && r.Sort == evidence.Sometimes
}

func reachText(r evidence.Reach) string {
	machine, isAboutMachine := machineOf(r)
	if isAboutMachine {
		return machine + " stayed up"
	}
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
