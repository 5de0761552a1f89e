package main

import (
	"context"
	"fmt"
	"os"
	"slices"

	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/explore"
	"seedbed.example/protocols/mistake"
)

// defaultSearch stands for no strategy: one seed after another, as a test and the command run them.
const defaultSearch = "default"

// compared are the strategies that sample the runs of a scenario with its default parameters.
var compared = []string{defaultSearch, "random", "swarm", "pct", "guided"}

// strategies hunts for every injected bug with each strategy, for at most maxRuns runs per hunt, and makes the table
// of the runs needed. If a bug needs a profile of faults, all strategies use it.
func strategies(ctx context.Context, starts int, maxRuns uint64, match string) (string, error) {
	rows := table{append([]string{"bug"}, compared...)}
	err := eachMistake(match, func(scenario *runner.Scenario, m mistake.Mistake) error {
		row := []string{"`" + m.ID + "`"}
		for _, strategy := range compared {
			hunt := explore.Hunt{Scenario: scenario, Config: runner.Config{Mistake: m.ID}, Strategy: strategy}
			if strategy == defaultSearch {
				hunt.Strategy, hunt.Config.Mixed = "", true
			}
			var found []uint64
			for start := range uint64(starts) {
				hunt.From, hunt.Seeds = start*explore.SeedDistance, maxRuns
				report, err := hunt.Run(ctx)
				if err != nil {
					return err
				}
				if len(report.Failures) > 0 {
					found = append(found, report.Runs)
				}
			}
			row = append(row, medianOfHunts(found, starts, maxRuns))
		}
		if ctx.Err() != nil {
			return ctx.Err() // interrupted hunts would count as misses
		}
		rows = append(rows, row)
		fmt.Fprintln(os.Stderr, row)
		return nil
	})
	return rows.String(), err
}

// medianOfHunts formats the median of the runs of hunts, given those of the hunts that found a failure. If others
// gave up, it adds how many were successful: "> 500 (3 of 9)".
func medianOfHunts(found []uint64, hunts int, maxRuns uint64) string {
	text := "> " + count(maxRuns)
	if hunts/2 < len(found) {
		text = count(slices.Sorted(slices.Values(found))[hunts/2])
	}
	if len(found) < hunts {
		text += fmt.Sprintf(" (%d of %d)", len(found), hunts)
	}
	return text
}
