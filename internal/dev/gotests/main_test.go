//go:build long || slow

// Package gotests tests the command "seedbed test" as a whole. Each step runs the go command.
package gotests

import (
	"path/filepath"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"

	"seedbed.example/cli"
	"seedbed.example/internal/dev/scripttest"
)

func TestMain(m *testing.M) {
	testscript.Main(m, map[string]func(){"seedbed": func() { cli.Main() }})
}

func TestScripts(t *testing.T) {
	files, err := filepath.Glob("testdata/*.txt")
	if err != nil || len(files) == 0 {
		t.Fatalf("no scripts: %v", err)
	}
	scripttest.Run(t, files)
}
