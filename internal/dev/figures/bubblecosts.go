package main

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strconv"

	"golang.org/x/exp/stats"
)

// bubbleCosts measures operations in bubbles without and with the overlay, in turn, and makes the
// table of their medians. The schedule is empty, so no goroutine is delayed.
func bubbleCosts(ctx context.Context, count int) (string, error) {
	dir, err := os.MkdirTemp("", "bubblecosts")
	if err != nil {
		return "", err
	}
	defer os.RemoveAll(dir)
	binaries := [2]testBinary{
		{path: filepath.Join(dir, "stock"), tests: testdata + "costs"},
		{path: filepath.Join(dir, "ours"), tests: testdata + "costs", overlay: true},
	}
	for i := range binaries {
		if err := binaries[i].build(ctx); err != nil {
			return "", err
		}
	}
	var names []string
	times := make(map[string]*[2][]float64) // by name, in nanoseconds, for each binary
	for range count {
		for i := range binaries {
			output, _, err := binaries[i].run(ctx, []string{"SEEDBED_SCHEDULE=" + os.DevNull}, "-test.benchtime=200ms")
			if err != nil {
				return "", err
			}
			for _, line := range parsePrinted(output) {
				nanoseconds, err := strconv.ParseFloat(line.value, 64)
				if err != nil {
					return "", err
				}
				if times[line.name] == nil {
					names = append(names, line.name)
					times[line.name] = new([2][]float64)
				}
				times[line.name][i] = append(times[line.name][i], nanoseconds)
			}
		}
	}
	rows := table{{"operation", "`go test`", "`seedbed test`", "ratio"}}
	for _, name := range names {
		stock, ours := stats.Median(times[name][0]), stats.Median(times[name][1])
		unit := figure{unit: "sec/op"}
		rows = append(rows, []string{name, unit.format(stock * 1e-9), unit.format(ours * 1e-9), fmt.Sprintf("%.1f", ours/stock)})
	}
	return rows.String(), nil
}
