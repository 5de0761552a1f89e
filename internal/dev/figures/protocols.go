package main

import (
	"bytes"
	"context"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"seedbed.example/internal/search/explore"
	"seedbed.example/scenarios/builtin"
)

// timedRuns is the number of runs that measure a scenario's speed.
const timedRuns = 3000

// protocols makes the table of scenarios: their size and their speed.
func protocols(ctx context.Context) (string, error) {
	rows := table{{"scenario", "summary", "mistakes", "lines of code, comments", "runs per second, all cores"}}
	for _, s := range builtin.All() {
		code, comments, err := protocolLines("protocols", s.ID)
		if err != nil {
			return "", err
		}
		report, err := explore.Hunt{Scenario: s, From: 70_000_000, Seeds: timedRuns, KeepGoing: true}.Run(ctx)
		if err != nil {
			return "", err
		}
		row := []string{
			"`" + s.ID + "`", s.Summary, fmt.Sprint(len(s.Mistakes)),
			count(uint64(code)) + ", " + count(uint64(comments)), count(uint64(report.RunsPerSecond())),
		}
		rows = append(rows, row)
		fmt.Fprintln(os.Stderr, row)
	}
	return rows.String(), ctx.Err()
}

// protocolLines counts the lines of code and of comments of a scenario's
// protocol, without tests. The protocol is the package under root that has the
// name of the scenario, with the packages inside it.
func protocolLines(root, scenario string) (code, comments int, err error) {
	err = filepath.WalkDir(root, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || filepath.Ext(path) != ".go" || strings.HasSuffix(path, "_test.go") {
			return err
		}
		inside, err := filepath.Rel(root, filepath.Dir(path))
		if err != nil || !strings.Contains("/"+filepath.ToSlash(inside)+"/", "/"+scenario+"/") {
			return err
		}
		text, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		c, about := linesOf(text)
		code, comments = code+c, comments+about
		return nil
	})
	if err == nil && code == 0 {
		err = fmt.Errorf("scenario %s: want a package named %s under %s", scenario, scenario, root)
	}
	return code, comments, err
}

// linesOf counts the lines of code and of comments in a Go file.
func linesOf(text []byte) (code, comments int) {
	for line := range bytes.Lines(text) {
		switch line = bytes.TrimSpace(line); {
		case bytes.HasPrefix(line, []byte("//")):
			comments++
		case len(line) > 0:
			code++
		}
	}
	return code, comments
}
