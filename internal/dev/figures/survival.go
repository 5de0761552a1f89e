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
)

// raftRepros matches a shrunk run for each injected bug of Raft.
const raftRepros = "internal/search/explore/testdata/repros/raft.*.repro.json"

// survival makes the table of how many repro files still reproduce their
// violation after each of the edits.
func survival(ctx context.Context) (string, error) {
	dir, err := os.MkdirTemp("", "survival")
	if err != nil {
		return "", err
	}
	defer os.RemoveAll(dir)
	repros, err := filepath.Glob(filepath.FromSlash(raftRepros))
	if err != nil {
		return "", err
	}
	rows := table{{"change of Raft", "still show their violation", "with the same trace"}}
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
	// With -trimpath the copies share the build cache.
	build := exec.CommandContext(ctx, "go", "build", "-trimpath", "-o", program, "./cmd/seedbed")
	build.Dir = root
	if out, err := build.CombinedOutput(); err != nil {
		return 0, 0, fmt.Errorf("%w\n%s", err, out)
	}
	for _, path := range repros {
		var output struct {
			Replay *struct{ SameViolation, SameTrace bool }
		}
		out, err := exec.CommandContext(ctx, program, "replay", path, "--exact", "--format", "json").Output()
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
