package main

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"seedbed.example/internal/search/schedules"
)

const (
	searches    = 20 // for each test, each from another first seed
	searchSeeds = 5000
)

// foundSchedules searches for the orders of goroutines with which the tests in testdata/bugs
// fail, and makes the table of the seeds needed and of the shrunk schedules.
func foundSchedules(ctx context.Context) (string, error) {
	dir, err := os.MkdirTemp("", "schedules")
	if err != nil {
		return "", err
	}
	defer os.RemoveAll(dir)
	bugs := testBinary{path: filepath.Join(dir, "bugs"), tests: testdata + "bugs", overlay: true}
	if err := bugs.build(ctx); err != nil {
		return "", err
	}
	names, _, err := bugs.run(ctx, nil, "-test.list=.")
	if err != nil {
		return "", err
	}
	rows := table{{"test", "found", "seeds", "choices: before", "after", "shortest schedule: a goroutine waits before"}}
	for _, name := range strings.Fields(names) {
		var found []*schedules.Test
		for i := range uint64(searches) {
			binary := &schedules.Binary{Path: bugs.path, Args: []string{"-test.run=^" + name + "$"}}
			tests, err := (&schedules.Search{Binary: binary, From: i * 1_000_000, Seeds: searchSeeds}).Run(ctx)
			if err != nil {
				return "", err
			}
			if tests[0].Failure != nil {
				found = append(found, tests[0])
			}
		}
		row := []string{"`" + name + "`", fmt.Sprintf("%d of %d", len(found), searches), "", "", "", ""}
		if len(found) > 0 {
			row = append(row[:2], describeFound(found)...)
		}
		rows = append(rows, row)
	}
	return rows.String(), nil
}

// describeFound formats the medians of searches that found a failure, and the shortest schedule.
func describeFound(found []*schedules.Test) []string {
	after := func(r *schedules.Test) int { return len(r.Failure.Schedule.Choices) }
	shortest := slices.MinFunc(found, func(a, b *schedules.Test) int { return after(a) - after(b) })
	return []string{
		medianAndRange(found, func(r *schedules.Test) int { return int(r.Runs) }),
		medianAndRange(found, func(r *schedules.Test) int { return r.Failure.Before }),
		medianAndRange(found, after),
		places(shortest.Failure.Schedule),
	}
}

// places returns the lines of the source at which the choices of a schedule are made.
func places(s *schedules.Schedule) string {
	var lines []string
	for _, c := range s.Choices {
		line, _, _ := strings.Cut(c.Text, "\n") // bugs_test.go:81: <-wake
		lines = append(lines, "`"+line+"`")
	}
	return strings.Join(lines, ", ")
}
