package testrun

import (
	"os"
	"path/filepath"
	"testing"

	"seedbed.example/internal/base/jsonfile"
	"seedbed.example/internal/gotest/schedules"
)

func TestStatusSaysWhatThePackagesDo(t *testing.T) {
	s := &Session{directory: t.TempDir()}
	for name, p := range map[string]schedules.Progress{
		"raft":   {Tests: 1, Runs: 48, Failures: 1, Shrinking: []string{"TestChurn"}},
		"kvraft": {Tests: 23, Done: 7},
	} {
		directory := filepath.Join(s.directory, name)
		if err := os.Mkdir(directory, 0o777); err != nil {
			t.Fatal(err)
		}
		if err := jsonfile.Write(filepath.Join(directory, progressFile), packageProgress{Progress: p}); err != nil {
			t.Fatal(err)
		}
	}
	const want = "searching: 7 of 24 tests done, 48 runs, 1 failure; shrinking that of TestChurn"
	got := s.status().Text
	if got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
