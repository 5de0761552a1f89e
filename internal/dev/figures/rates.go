package main

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"slices"

	"seedbed.example/protocols/mistake"
	"seedbed.example/scenarios"
)

// A subject is a bundled scenario with an injected bug, or with none.
type subject struct {
	scenario *scenarios.Scenario
	mistake  string
}

// rates makes the table that compares the default search with the baseline on the bundled protocols.
func rates(ctx context.Context, b budget, hints bool, match string) (string, error) {
	var injected, correct []subject
	err := eachMistake(match, func(scenario *scenarios.Scenario, m mistake.Mistake) error {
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

	all, err := compareSubjects(ctx, b, injected)
	if err != nil {
		return "", err
	}

	// Some bugs look hardest because the baseline was unlucky, which would flatter the other search. So they are
	// measured again with new seeds, and for longer, since their failures are rare.
	again := b
	again.from += b.runs
	again.cpu *= 10
	hardest, err := compareSubjects(ctx, again, hardestOf(injected, all, 10))
	if err != nil {
		return "", err
	}

	costs, err := compareSubjects(ctx, budget{from: b.from, runs: min(b.runs, 500), cpu: b.cpu}, correct)
	if err != nil {
		return "", err
	}
	rows := table{
		meansHeader,
		ratesRow(fmt.Sprintf("the %d hardest bugs", len(hardest)), hardest),
		ratesRow(fmt.Sprintf("all %d bugs", len(all)), all),
		meansRow(fmt.Sprintf("CPU ms per run, %d correct protocols", len(costs)), costs, sample.millisecondsPerRun),
	}
	return rows.String(), nil
}

func compareSubjects(ctx context.Context, b budget, subjects []subject) ([]comparison, error) {
	var all []comparison
	for _, s := range subjects {
		c, err := b.compare(func(search string) sampler { return samplerOf(ctx, s.scenario, s.mistake, search) })
		if err != nil {
			return nil, err
		}
		fmt.Fprintf(os.Stderr, "%s: %v\n", cmp.Or(s.mistake, s.scenario.ID), c)
		if s.mistake == "" && c.current.failures+c.baseline.failures > 0 {
			return nil, fmt.Errorf("%s fails without an injected bug, so failures are no measure: %v", s.scenario.ID, c)
		}
		all = append(all, c)
	}
	return all, nil
}

// hardestOf returns the n subjects for which the baseline has the fewest failures per CPU second.
func hardestOf(subjects []subject, results []comparison, n int) []subject {
	rate := make(map[subject]float64)
	for i, s := range subjects {
		rate[s] = results[i].baseline.rate()
	}
	sorted := slices.Clone(subjects)
	slices.SortStableFunc(sorted, func(a, b subject) int { return cmp.Compare(rate[a], rate[b]) })
	return sorted[:min(n, len(sorted))]
}
