package main

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"slices"

	"seedbed.example/internal/run/runner"
	"seedbed.example/protocols/mistake"
)

// A subject is a bundled scenario with an injected bug, or with none.
type subject struct {
	scenario *runner.Scenario
	mistake  string
}

// rates makes the table of how often the default search finds the bugs of the bundled protocols.
func rates(ctx context.Context, b budget, hints bool, match string) (string, error) {
	var injected, correct []subject
	err := eachMistake(match, func(scenario *runner.Scenario, m mistake.Mistake) error {
		if !hints {
			scenario = withoutHints(scenario)
		}
		injected = append(injected, subject{scenario, m.ID})
		correct = append(correct, subject{scenario, ""})
		return nil
	})
	if err != nil {
		return "", err
	}
	if len(injected) == 0 {
		return "", fmt.Errorf("-match %q: want a part of the ID of an injected bug, such as raft", match)
	}
	correct = slices.CompactFunc(correct, func(a, b subject) bool { return a.scenario.ID == b.scenario.ID })

	all, err := sampleSubjects(ctx, b, injected)
	if err != nil {
		return "", err
	}

	costs, err := sampleSubjects(ctx, budget{from: b.from, runs: min(b.runs, 500), cpu: b.cpu}, correct)
	if err != nil {
		return "", err
	}
	rows := table{
		meansHeader,
		ratesRow(fmt.Sprintf("all %d bugs", len(all)), all),
		meansRow(fmt.Sprintf("CPU ms per run, %d correct protocols", len(costs)), costs, sample.millisecondsPerRun),
	}
	return rows.String(), nil
}

func sampleSubjects(ctx context.Context, b budget, subjects []subject) ([]sample, error) {
	var all []sample
	for _, s := range subjects {
		found, err := b.take(samplerOf(ctx, s.scenario, s.mistake))
		if err != nil {
			return nil, err
		}
		fmt.Fprintf(os.Stderr, "%s: %v in %v\n", cmp.Or(s.mistake, s.scenario.ID), found, found.cpu)
		if s.mistake == "" && found.failures > 0 {
			return nil, fmt.Errorf("%s fails without an injected bug, so failures are no measure: %v", s.scenario.ID, found)
		}
		all = append(all, found)
	}
	return all, nil
}
