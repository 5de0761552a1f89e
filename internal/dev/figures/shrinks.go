package main

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"golang.org/x/exp/stats"

	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/replayer"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/internal/search/store"
	"seedbed.example/protocols/mistake"
)

// shrinks shrinks one failing run of each injected bug per start and makes
// the table of their sizes.
func shrinks(ctx context.Context, starts int, match string) (string, error) {
	rows := table{{"bug", "faults", "shrunk", "operations", "shrunk", "scripted", "runs", "minimal"}}
	err := eachMistake(match, func(scenario *runner.Scenario, m mistake.Mistake) error {
		var all []*shrinker.Shrunk
		minimal := 0
		for start := range uint64(starts) {
			config, err := failing(ctx, scenario, m.ID, start*explore.SeedDistance)
			if err != nil {
				return err
			}
			s, err := shrinker.Shrink{Scenario: scenario, PlanOnly: true}.Run(ctx, config)
			if err != nil {
				return err
			}
			all = append(all, s)
			if s.Minimal {
				minimal++
			}
		}
		script, err := scriptedSize(ctx, scenario, m.ID)
		if err != nil {
			return err
		}
		row := []string{
			"`" + m.ID + "`",
			median(all, func(s *shrinker.Shrunk) int { return s.Before.Faults }),
			median(all, func(s *shrinker.Shrunk) int { return s.After.Faults }),
			median(all, func(s *shrinker.Shrunk) int { return s.Before.Operations }),
			median(all, func(s *shrinker.Shrunk) int { return s.After.Operations }),
			script,
			count(uint64(stats.Median(collect(all, func(s *shrinker.Shrunk) int { return s.Runs })))),
			fmt.Sprintf("%d of %d", minimal, starts),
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

// median formats the median of a value.
func median[T any](all []T, value func(T) int) string {
	return fmt.Sprintf("%g", stats.Median(collect(all, value)))
}

// scripted has repro files whose plans were written to show a mistake, not found by a hunt.
const scripted = "internal/search/explore/testdata/scripted"

// scriptedSize formats the faults and operations of the scripted repro of a mistake, if there is one.
func scriptedSize(ctx context.Context, s *runner.Scenario, mistake string) (string, error) {
	repro, err := store.OpenRepro(filepath.Join(filepath.FromSlash(scripted), mistake+".repro.json"))
	if errors.Is(err, fs.ErrNotExist) {
		return "", nil
	}
	if err != nil {
		return "", err
	}
	replay, err := replayer.Exact(ctx, repro, s, false)
	if err != nil {
		return "", err
	}
	return fmt.Sprintf("%d, %d", len(repro.Plan), replay.Result.Operations), nil
}

// failing returns the first failing run of a mistake, starting at a seed.
func failing(ctx context.Context, s *runner.Scenario, mistake string, from uint64) (runner.Config, error) {
	report, err := explore.Hunt{Scenario: s, Config: runner.Config{Mistake: mistake}, From: from,
		Seeds: explore.SeedDistance}.Run(ctx)
	switch {
	case err != nil:
		return runner.Config{}, err
	case len(report.Failures) == 0:
		return runner.Config{}, fmt.Errorf("no run of %s failed, starting at seed %d", mistake, from)
	}
	return report.Failures[0].Config(), nil
}
