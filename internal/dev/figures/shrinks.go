package main

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"golang.org/x/exp/stats"

	"seedbed.example/internal/search/explore"
	"seedbed.example/protocols/mistake"
	"seedbed.example/scenarios"
)

// shrinks shrinks one failing run of each planted mistake per start and makes
// the table of their sizes.
func shrinks(ctx context.Context, starts int, match string) (string, error) {
	rows := table{{"mistake", "faults: before", "after", "operations: before", "after", "choices: after", "faults and operations: scripted", "after / scripted", "runs", "seconds, median", "minimal"}}
	err := eachMistake(match, func(scenario *scenarios.Scenario, m mistake.Mistake) error {
		var all []*explore.Shrunk
		var seconds []float64
		minimal := 0
		for start := range uint64(starts) {
			config, err := failing(ctx, scenario, m.ID, start*explore.SeedDistance)
			if err != nil {
				return err
			}
			began := time.Now()
			s, err := explore.Shrink{Scenario: scenario}.Run(ctx, config)
			if err != nil {
				return err
			}
			all, seconds = append(all, s), append(seconds, time.Since(began).Seconds())
			if s.Minimal {
				minimal++
			}
		}
		script, err := scriptedSize(ctx, scenario, m.ID)
		if err != nil {
			return err
		}
		size, ratio := "", ""
		if script > 0 {
			sizes := collect(all, func(s *explore.Shrunk) int { return s.After.Faults + s.After.Operations })
			size, ratio = fmt.Sprint(script), fmt.Sprintf("%.2f", stats.Median(sizes)/float64(script))
		}
		row := []string{
			"`" + m.ID + "`",
			medianAndRange(all, func(s *explore.Shrunk) int { return s.Before.Faults }),
			medianAndRange(all, func(s *explore.Shrunk) int { return s.After.Faults }),
			medianAndRange(all, func(s *explore.Shrunk) int { return s.Before.Operations }),
			medianAndRange(all, func(s *explore.Shrunk) int { return s.After.Operations }),
			medianAndRange(all, func(s *explore.Shrunk) int { return s.After.Choices }),
			size, ratio,
			medianAndRange(all, func(s *explore.Shrunk) int { return s.Runs }),
			fmt.Sprintf("%.1f", stats.Median(seconds)), fmt.Sprintf("%d of %d", minimal, starts),
		}
		rows = append(rows, row)
		fmt.Fprintln(os.Stderr, row)
		return nil
	})
	return rows.String(), err
}

func collect[T any](all []T, value func(T) int) []float64 {
	values := make([]float64, len(all))
	for i, one := range all {
		values[i] = float64(value(one))
	}
	return values
}

// medianAndRange formats the median, minimum and maximum: "3 (1 to 7)".
func medianAndRange[T any](all []T, value func(T) int) string {
	q := stats.Quantiles(collect(all, value), 0.5, 0, 1)
	return fmt.Sprintf("%g (%g to %g)", q[0], q[1], q[2])
}

// scripted has repro files whose plans were written to show a mistake, not found by a hunt.
const scripted = "internal/search/explore/testdata/scripted"

// scriptedSize returns the number of faults and operations in the scripted
// repro of a mistake, 0 if there is none.
func scriptedSize(ctx context.Context, s *scenarios.Scenario, mistake string) (int, error) {
	repro, err := explore.OpenRepro(filepath.Join(filepath.FromSlash(scripted), mistake+".repro.json"))
	if errors.Is(err, fs.ErrNotExist) {
		return 0, nil
	}
	if err != nil {
		return 0, err
	}
	replay, err := repro.Replay(ctx, s, false)
	if err != nil {
		return 0, err
	}
	return len(repro.Plan) + replay.Result.Operations, nil
}

// failing returns the first failing run of a mistake, starting at a seed.
func failing(ctx context.Context, s *scenarios.Scenario, mistake string, from uint64) (scenarios.Config, error) {
	report, err := explore.Hunt{Scenario: s, Config: scenarios.Config{Mistake: mistake}, From: from,
		Seeds: explore.SeedDistance}.Run(ctx)
	switch {
	case err != nil:
		return scenarios.Config{}, err
	case len(report.Failures) == 0:
		return scenarios.Config{}, fmt.Errorf("no run of %s failed, starting at seed %d", mistake, from)
	}
	return report.Failures[0].Config(), nil
}
