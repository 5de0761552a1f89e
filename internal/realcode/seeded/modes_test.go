package seeded_test

import (
	"io/fs"
	"testing"
	"testing/fstest"

	"seedbed.example/internal/realcode/seeded"
)

func TestOnlyFilesOfASimulatedDiskKeepAnyMode(t *testing.T) {
	files := fstest.MapFS{
		"checkout":     {Mode: fs.ModeDir | 0o700},
		"checkout/key": {Mode: 0o400},
		"tool":         {Mode: fs.ModeDir | 0o700, Sys: seeded.Simulated{}},
		"tool/key":     {Mode: 0o400, Sys: seeded.Simulated{}},
	}
	want := []fs.FileMode{fs.ModeDir | 0o755, 0o644, fs.ModeDir | 0o700, 0o400}
	all, err := seeded.Read(files)
	if err != nil || len(all) != len(want) {
		t.Fatal(all, err)
	}
	for i, file := range all {
		if file.Mode != want[i] {
			t.Errorf("%s has the mode %v: want %v", file.Name, file.Mode, want[i])
		}
	}
}
