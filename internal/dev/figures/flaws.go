package main

import (
	"context"
	"fmt"
	"os"
	"regexp"

	"seedbed.example/examples/flaws"
	"seedbed.example/scenarios"
)

// publishedFlaws makes the table of how often each protocol of examples/flaws fails, with and without its flaw.
func publishedFlaws(ctx context.Context, b budget, match string) (string, error) {
	wanted, err := regexp.Compile(match)
	if err != nil {
		return "", err
	}
	perSecond := func(s sample) string { return decimal(float64(s.failures) / s.cpu.Seconds()) }
	rows := table{{"flaw", "failing runs", "per CPU second", "baseline", "per CPU second", "with the fix"}}
	for _, flaw := range flaws.All {
		if !wanted.MatchString(flaw.Name) {
			continue
		}
		flawed := scenarios.New(flaw.Name, flaw.Flawed)
		c, err := b.compare(func(search string) sampler { return samplerOf(ctx, flawed, "", search) })
		if err != nil {
			return rows.String(), err
		}
		fixed := scenarios.New(flaw.Name, flaw.Fixed)
		control, err := b.take(samplerOf(ctx, fixed, "", currentSearch))
		if err != nil {
			return rows.String(), err
		}
		fmt.Fprintf(os.Stderr, "%s: %v; with the fix: %v\n", flaw.Name, c, control[0])
		rows = append(rows, []string{
			flaw.Name, c.current.String(), perSecond(c.current), c.baseline.String(), perSecond(c.baseline),
			control[0].String(),
		})
	}
	return rows.String(), nil
}
