package main

import (
	"context"
	"fmt"
	"math"
	"os"
	"regexp"

	"github.com/dustin/go-humanize"

	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/teach/bundled"
	"seedbed.example/internal/teach/zoo"
	"seedbed.example/protocols/mistake"
)

// mistakes hunts for every injected bug from several seeds, and makes the table that summarizes each scenario whose ID
// matches. The correct version runs over the same seeds as a negative control.
func mistakes(ctx context.Context, starts int, maxRuns uint64, match string) (string, error) {
	wanted, err := regexp.Compile(match)
	if err != nil {
		return "", err
	}
	rows := table{{
		"scenario", "bugs", "found within 10 runs", "within 100", "the hardest", "its runs", "failures without the bugs",
	}}
	for _, scenario := range bundled.All() {
		if !wanted.MatchString(scenario.ID) {
			continue
		}
		var s summary
		for _, m := range scenario.Mistakes {
			f, err := zoo.Survey{Starts: starts, MaxRuns: maxRuns}.Find(ctx, scenario, m)
			if err != nil {
				return rows.String(), err
			}
			fmt.Fprintf(os.Stderr, "%s: %s runs (%s to %s)\n", m.ID, runsAt(f, 2), runsAt(f, 1), runsAt(f, 3))
			s.add(m.ID, f)
		}
		rows = append(rows, s.row(scenario.ID))
	}
	return rows.String(), nil
}

// A summary says how hard the injected bugs of a scenario are to find, by the medians of their hunts.
type summary struct {
	bugs, within10, within100 int
	hardest, hardestText      string
	hardestRuns               uint64
	correctRuns, notHolding   uint64
}

func (s *summary) add(id string, f *zoo.Finding) {
	runs, _, found := f.Quartile(2)
	if !found {
		runs = math.MaxUint64
	}
	s.bugs++
	if runs <= 10 {
		s.within10++
	}
	if runs <= 100 {
		s.within100++
	}
	if runs > s.hardestRuns {
		s.hardest, s.hardestRuns, s.hardestText = id, runs, runsAt(f, 2)
	}
	s.correctRuns += f.CorrectRuns
	s.notHolding += uint64(f.CorrectFailures + f.CorrectUnknown)
}

func (s *summary) row(scenario string) []string {
	return []string{
		"`" + scenario + "`", fmt.Sprint(s.bugs), fmt.Sprint(s.within10), fmt.Sprint(s.within100),
		"`" + s.hardest + "`", s.hardestText, count(s.notHolding) + " of " + count(s.correctRuns),
	}
}

// eachMistake calls do for each mistake whose ID matches a regular expression.
func eachMistake(match string, do func(*runner.Scenario, mistake.Mistake) error) error {
	wanted, err := regexp.Compile(match)
	if err != nil {
		return err
	}
	for _, scenario := range bundled.All() {
		for _, m := range scenario.Mistakes {
			if !wanted.MatchString(m.ID) {
				continue
			}
			if err := do(scenario, m); err != nil {
				return err
			}
		}
	}
	return nil
}

// runsAt formats a quartile of the runs until the first failure: "1,400", or
// "> 20,000" if the hunts up to there did not find the mistake.
func runsAt(f *zoo.Finding, quartile int) string {
	if runs, _, found := f.Quartile(quartile); found {
		return count(runs)
	}
	return "> " + count(f.GaveUp)
}

func count(n uint64) string { return humanize.Comma(int64(n)) }
