//go:build long || slow

// Package gotests tests the command "seedbed test" as a whole. Each step runs the go command.
package gotests

import (
	"path/filepath"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"

	"seedbed.example/cli"
	"seedbed.example/internal/dev/scripttest"
	"seedbed.example/internal/dev/slow"
)

func TestMain(m *testing.M) {
	testscript.Main(m, map[string]func(){"seedbed": func() { cli.Main() }})
}

func TestScripts(t *testing.T) {
	// The tests of package schedules check the search itself, and need not run again when only the simulator has changed.
	files, err := filepath.Glob(slow.Or("testdata/searchverdicts.txt", "testdata/*.txt"))
	if err != nil || len(files) == 0 {
		t.Fatalf("no scripts: %v", err)
	}
	scripttest.Run(t, files)
}
