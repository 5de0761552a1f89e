package main

import (
	"context"
	"fmt"
	"os"
	"regexp"
	"strings"

	"github.com/dustin/go-humanize"

	"seedbed.example/internal/search/zoo"
	"seedbed.example/protocols/mistake"
	"seedbed.example/scenarios"
	"seedbed.example/scenarios/builtin"
)

// mistakes hunts for every planted mistake from several seeds and makes the
// table of the runs until the first failure. The correct version runs over the
// same seeds as a negative control.
func mistakes(ctx context.Context, starts int, maxRuns uint64, match string) (string, error) {
	rows := table{{"bug", "runs: median", "quartiles", "detected by", "failures without the bug"}}
	err := eachMistake(match, func(scenario *scenarios.Scenario, m mistake.Mistake) error {
		f, err := zoo.Survey{Starts: starts, MaxRuns: maxRuns}.Find(ctx, scenario, m)
		if err != nil {
			return err
		}
		quartiles := runsAt(f, 1) + " to " + runsAt(f, 3)
		row := []string{"`" + m.ID + "`", runsAt(f, 2), quartiles, detectedBy(f), correctFailures(f)}
		rows = append(rows, row)
		fmt.Fprintln(os.Stderr, row)
		return nil
	})
	return rows.String(), err
}

// eachMistake calls do for each mistake whose ID matches a regular expression.
func eachMistake(match string, do func(*scenarios.Scenario, mistake.Mistake) error) error {
	wanted, err := regexp.Compile(match)
	if err != nil {
		return err
	}
	for _, scenario := range builtin.All() {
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

// correctFailures formats how many runs of the correct version did not hold.
func correctFailures(f *zoo.Finding) string {
	return fmt.Sprintf("%d of %s", f.CorrectFailures+f.CorrectUnknown, count(f.CorrectRuns))
}

func detectedBy(f *zoo.Finding) string {
	if f.Missed() {
		return "open: not found in " + count(f.TotalRuns()) + " runs"
	}
	var checkers []string
	for _, checker := range f.DetectedBy() {
		checkers = append(checkers, fmt.Sprintf("%s %d", checker, f.Detections[checker]))
	}
	return strings.Join(checkers, ", ")
}

func count(n uint64) string { return humanize.Comma(int64(n)) }
