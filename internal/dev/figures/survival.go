package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"

	"seedbed.example/internal/search/explore"
	"seedbed.example/scenarios/builtin"
)

// reproCount is the number of repro files that are replayed after each edit.
const reproCount = 30

// survival makes the table of how many repro files still reproduce their
// violation after each of the edits.
func survival(ctx context.Context) (string, error) {
	dir, err := os.MkdirTemp("", "survival")
	if err != nil {
		return "", err
	}
	defer os.RemoveAll(dir)
	repros, err := saveRepros(ctx, filepath.Join(dir, "repros"))
	if err != nil {
		return "", err
	}
	rows := table{{"edit of Raft", "repros that still reproduce their violation", "with the same trace"}}
	all := 0
	for i := range edits {
		reproduced, same, err := replayAfter(ctx, &edits[i], filepath.Join(dir, fmt.Sprint("edit", i)), repros)
		if err != nil {
			return "", fmt.Errorf("%s: %w", edits[i].what, err)
		}
		all += reproduced
		rows = append(rows, []string{edits[i].what, fmt.Sprintf("%d of %d", reproduced, len(repros)), fmt.Sprint(same)})
		fmt.Fprintln(os.Stderr, rows[len(rows)-1])
	}
	rows = append(rows, []string{"all", fmt.Sprintf("%d of %d", all, len(edits)*len(repros)), ""})
	return rows.String(), nil
}

// saveRepros finds and shrinks failing runs, one for each mistake in turn, and
// returns the paths of their repro files.
func saveRepros(ctx context.Context, dir string) ([]string, error) {
	var paths []string
	raft := builtin.Raft()
	for start := uint64(0); len(paths) < reproCount; start++ {
		for _, m := range raft.Mistakes[:min(len(raft.Mistakes), reproCount-len(paths))] {
			config, err := failing(ctx, raft, m.ID, start*explore.SeedDistance)
			if err != nil {
				return nil, err
			}
			shrunk, err := explore.Shrink{Scenario: raft}.Run(ctx, config)
			if err != nil {
				return nil, err
			}
			path, err := explore.NewRepro(shrunk.Result).Save(dir)
			if err != nil {
				return nil, err
			}
			paths = append(paths, path)
		}
	}
	return paths, nil
}

// replayAfter builds the program with an edit. It counts the repros that still
// reproduce their violation, and those whose trace is the same.
func replayAfter(ctx context.Context, e *edit, root string, repros []string) (reproduced, same int, err error) {
	if err := os.CopyFS(root, os.DirFS(".")); err != nil {
		return 0, 0, err
	}
	if err := e.apply(root); err != nil {
		return 0, 0, err
	}
	program := filepath.Join(root, "seedbed")
	build := exec.CommandContext(ctx, "go", "build", "-o", program, "./cmd/seedbed")
	build.Dir = root
	if out, err := build.CombinedOutput(); err != nil {
		return 0, 0, fmt.Errorf("%w\n%s", err, out)
	}
	for _, path := range repros {
		var output struct {
			Replay *struct{ SameViolation, SameTrace bool }
		}
		out, err := exec.CommandContext(ctx, program, "replay", path, "--format", "json").Output()
		if exit := new(exec.ExitError); err != nil && !errors.As(err, &exit) {
			return 0, 0, err
		}
		if err := json.NewDecoder(bytes.NewReader(out)).Decode(&output); err != nil || output.Replay == nil {
			return 0, 0, fmt.Errorf("%s: %v: %s", path, err, out)
		}
		if output.Replay.SameViolation {
			reproduced++
		}
		if output.Replay.SameTrace {
			same++
		}
	}
	return reproduced, same, nil
}
