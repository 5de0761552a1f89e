package main

import (
	"context"
	"path/filepath"
	"strings"
	"testing"
)

type fixedSample []string

func (s fixedSample) run(context.Context, string) ([]string, error) { return s, nil }

func TestOnlyTheRecordedRunsPass(t *testing.T) {
	file := filepath.Join(t.TempDir(), "hashes.txt")
	recorded := fixedSample{"seed 0: a", "seed 1: b"}
	if _, err := check(t.Context(), recorded, file, false); err == nil {
		t.Error("a sample passes without a file")
	}
	if _, err := check(t.Context(), recorded, file, true); err != nil {
		t.Fatal(err)
	}
	for want, today := range map[string]fixedSample{
		"+seed 1: c":  {"seed 0: a", "seed 1: c"},
		"-seed 1: b":  {"seed 0: a"},
		"made no run": {},
	} {
		if _, err := check(t.Context(), today, file, false); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %q", today, err, want)
		}
	}
	if _, err := check(t.Context(), recorded, file, false); err != nil {
		t.Error(err)
	}
}
