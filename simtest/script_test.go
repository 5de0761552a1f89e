//go:build long || slow

package simtest

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"

	"seedbed.example/internal/dev/slow"
)

// TestScripts runs the scripts under testdata/script: what a user's test prints and saves,
// and what it does the next time.
func TestScripts(t *testing.T) {
	files, err := filepath.Glob("testdata/script/*.txt")
	if err != nil {
		t.Fatal(err)
	}
	if !slow.Enabled { // these wait for rapid to shrink, and package crossingtest compares the verdicts of rapid
		files = slices.DeleteFunc(files, func(file string) bool { return strings.HasPrefix(filepath.Base(file), "rapid") })
	}
	testscript.Run(t, testscript.Params{Files: files})
}
