package main

import (
	"context"
	"fmt"
	"os"

	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/zoo"
	"seedbed.example/protocols/mistake"
	"seedbed.example/scenarios"
)

// strategies hunts for every planted mistake with each strategy, for at most
// maxRuns runs per hunt, and makes the table of the runs needed. If a mistake
// needs a profile of faults, all strategies use it.
func strategies(ctx context.Context, starts int, maxRuns uint64, match string) (string, error) {
	rows := table{{"mistake", "strategy", "found", "runs to first failure: median", "quartiles", "seconds: median", "quartiles", "failures of the correct version"}}
	err := eachMistake(match, func(scenario *scenarios.Scenario, m mistake.Mistake) error {
		for _, strategy := range explore.Strategies() {
			if strategy.ID == "replay" {
				continue // it repeats runs that failed before
			}
			f, err := zoo.Survey{Starts: starts, Strategy: strategy.ID, MaxRuns: maxRuns}.Find(ctx, scenario, m)
			if err != nil {
				return err
			}
			row := []string{
				"`" + m.ID + "`", strategy.ID, fmt.Sprintf("%d of %d", len(f.Runs), f.Hunts),
				runsAt(f, 2), runsAt(f, 1) + " to " + runsAt(f, 3),
				secondsAt(f, 2), secondsAt(f, 1) + " to " + secondsAt(f, 3), correctFailures(f),
			}
			rows = append(rows, row)
			fmt.Fprintln(os.Stderr, row)
		}
		return nil
	})
	return rows.String(), err
}
