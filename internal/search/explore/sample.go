package explore

import (
	"cmp"
	"context"
	"fmt"
)

// A Sample counts the verdicts of consecutive seeds.
type Sample struct {
	Runs, Violated, Unknown uint64

	// Example describes one run that does not hold, with its seed. It is "" if all hold.
	Example string
}

// Add adds the sample of other seeds.
func (s *Sample) Add(more Sample) {
	s.Runs += more.Runs
	s.Violated += more.Violated
	s.Unknown += more.Unknown
	s.Example = cmp.Or(s.Example, more.Example)
}

// Sample runs all seeds of the hunt, also after a failure. It returns an error if the hunt ends earlier all the same, since
// a part of the seeds says little about a rate.
func (h Hunt) Sample(ctx context.Context) (Sample, error) {
	h.KeepGoing = true
	report, err := h.Run(ctx)
	if err != nil {
		return Sample{}, err
	}

	s := Sample{Runs: report.Runs, Violated: uint64(len(report.Failures)), Unknown: uint64(len(report.Unknown))}
	switch {
	case s.Violated > 0:
		failure := report.Failures[0]
		violation := failure.Violations[0]
		s.Example = fmt.Sprintf("seed %d: %s: %s", failure.Seed, violation.Checker, violation.Message)
	case s.Unknown > 0:
		s.Example = fmt.Sprintf("seed %d: unknown: %s", report.Unknown[0], report.undecided.Text)
	}
	if s.Runs < h.Seeds {
		return s, fmt.Errorf("the hunt has ended after %d of %d seeds: %s", s.Runs, h.Seeds, cmp.Or(report.Reason(), s.Example))
	}
	return s, nil
}
