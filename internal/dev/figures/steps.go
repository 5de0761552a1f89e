package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"regexp"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/examples/flaws"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/replayer"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/internal/search/store"
	"seedbed.example/internal/search/triage"
	"seedbed.example/protocols/mistake"
	"seedbed.example/scenarios"
)

// shortReport is the most steps that a report should have.
const shortReport = 40

// A reportSize is what became of one failure.
type reportSize struct {
	events, printed int
	listed, fixed   bool
	plan, rest      time.Duration // CPU time for shrinking the plan, and for the list and the explanation
}

// reportSizes makes the table of how long the reports of failures are, and what they cost.
func reportSizes(ctx context.Context, from uint64, match string) (string, error) {
	var injected, published []reportSize
	err := eachMistake(match, func(s *runner.Scenario, m mistake.Mistake) error {
		if s.ID == "service" { // overload needs thousands of requests
			return nil
		}
		size, err := measureReport(ctx, explore.Hunt{Scenario: s, Config: runner.Config{Mistake: m.ID}, From: from}, s)
		injected = append(injected, size)
		return err
	})
	if err != nil {
		return "", err
	}
	for _, flaw := range flaws.All {
		if !regexp.MustCompile(match).MatchString(flaw.Name) {
			continue
		}
		const mostRuns = 10_000
		hunt := explore.Hunt{Scenario: runner.Unwrap(scenarios.New(flaw.Name, flaw.Flawed)), From: from, Seeds: mostRuns}
		size, err := measureReport(ctx, hunt, runner.Unwrap(scenarios.New(flaw.Name, flaw.Fixed)))
		if errors.Is(err, errNoFailure) {
			continue
		}
		if err != nil {
			return "", err
		}
		published = append(published, size)
	}

	rows := table{{"failures", "with a list", "events", "steps", fmt.Sprint("at most ", shortReport, " steps"),
		"pass with the fix", "CPU for the plan", "for the list and the report"}}
	rows = appendSizes(rows, "injected bugs", injected)
	rows = appendSizes(rows, "published flaws", published)
	return rows.String(), nil
}

var errNoFailure = errors.New("no run has failed")

// measureReport takes the first failure of a hunt to its report, and replays its file with the correct code.
func measureReport(ctx context.Context, hunt explore.Hunt, correct *runner.Scenario) (size reportSize, err error) {
	s := hunt.Scenario
	hunt.Seeds, hunt.Config.Mixed = cmp.Or(hunt.Seeds, explore.SeedDistance), true
	found, err := hunt.Run(ctx)
	if err != nil {
		return size, err
	}
	if len(found.Failures) == 0 {
		return size, fmt.Errorf("%s %s: %w", s.ID, hunt.Config.Mistake, errNoFailure)
	}

	began, err := cpuTime()
	if err != nil {
		return size, err
	}
	shrink := shrinker.Shrink{Scenario: s, Workers: 1, PlanOnly: true}
	shrunk, err := shrink.Run(ctx, found.Failures[0].Config())
	if err != nil {
		return size, err
	}
	planned, _ := cpuTime()
	shrink.List(ctx, shrunk.Result)
	told, err := triage.Record(ctx, s, shrunk.Result)
	if err != nil {
		return size, err
	}
	for _, line := range explain.Run(told, triage.Neighbors(ctx, s, told)...).Lines {
		size.printed = max(size.printed, line.Step)
	}
	ended, _ := cpuTime()
	size.plan, size.rest = planned-began, ended-planned

	repro := store.NewRepro(told)
	repro.Mistake = ""
	replay, err := replayer.Exact(ctx, repro, correct, false)
	if err != nil {
		return size, err
	}
	size.events, size.listed = int(shrunk.Result.Counts.Events), repro.Listed != nil
	size.fixed = replay.Result.Verdict == checkers.Holds || replay.Stale // a fix may leave a fault without a target
	fmt.Fprintf(os.Stderr, "%s %s %+v\n", s.ID, hunt.Config.Mistake, size)
	return size, nil
}

func appendSizes(rows table, name string, sizes []reportSize) table {
	if len(sizes) == 0 {
		return rows
	}
	var listed, short, fixed int
	var plan, rest time.Duration
	for _, size := range sizes {
		if size.listed {
			listed++
		}
		if size.printed <= shortReport {
			short++
		}
		if size.fixed {
			fixed++
		}
		plan += size.plan
		rest += size.rest
	}
	mean := func(sum time.Duration) string { return fmt.Sprintf("%.2f s", sum.Seconds()/float64(len(sizes))) }
	return append(rows, []string{
		fmt.Sprint(len(sizes), " ", name), fmt.Sprint(listed),
		median(sizes, func(s reportSize) int { return s.events }), median(sizes, func(s reportSize) int { return s.printed }),
		fmt.Sprint(short), fmt.Sprint(fixed), mean(plan), mean(rest),
	})
}
