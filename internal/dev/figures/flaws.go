package main

import (
	"context"
	"fmt"
	"os"
	"regexp"

	"seedbed.example/examples/flaws"
	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
)

// publishedFlaws makes the table of how often each protocol of examples/flaws fails, with and without its flaw.
func publishedFlaws(ctx context.Context, b budget, match string) (string, error) {
	wanted, err := regexp.Compile(match)
	if err != nil {
		return "", err
	}
	perSecond := func(s sample) string { return decimal(float64(s.failures) / s.cpu.Seconds()) }
	rows := table{{"flaw", "failing runs", "per CPU second", "with the fix"}}
	for _, flaw := range flaws.All {
		if !wanted.MatchString(flaw.Name) {
			continue
		}
		flawed := runner.Unwrap(scenarios.New(flaw.Name, flaw.Flawed))
		found, err := b.take(samplerOf(ctx, flawed, ""))
		if err != nil {
			return rows.String(), err
		}
		fixed := runner.Unwrap(scenarios.New(flaw.Name, flaw.Fixed))
		control, err := b.take(samplerOf(ctx, fixed, ""))
		if err != nil {
			return rows.String(), err
		}
		fmt.Fprintf(os.Stderr, "%s: %v; with the fix: %v\n", flaw.Name, found, control)
		rows = append(rows, []string{flaw.Name, found.String(), perSecond(found), control.String()})
	}
	return rows.String(), nil
}
