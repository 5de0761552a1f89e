package simtest

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/pipeline/replayer"
	"seedbed.example/internal/pipeline/store"
)

// laterWorld matches what package testing appends to the name of a file's subtest if another world has run it before.
var laterWorld = regexp.MustCompile(`#\d+$`)

// fixPath returns where the search for the failure of a file keeps its result, or "" if the file is not among those of the test.
func fixPath(t testing.TB, file string) string {
	if requested(t).File != "" {
		return ""
	}
	return file + laterWorld.FindString(t.Name()) + store.FixSuffix
}

// openFix returns what an earlier search has found, or nil.
func (p *property) openFix(t testing.TB, file string) *store.Fix {
	t.Helper()
	path := fixPath(t, file)
	if path == "" {
		return nil
	}
	fix, err := store.OpenFix(path)
	if err != nil {
		p.note(t, fmt.Sprintf("the search for a fixed failure is made again, since its result can't be read: %v", err))
	}
	return fix
}

// updateFix keeps the result of a search that has not found the failure of a file, and removes it if the failure is back.
func (p *property) updateFix(t testing.TB, file string, repro *store.Repro, replay *replayer.Replay) {
	t.Helper()
	path, fix := fixPath(t, file), replay.NewFix(repro)
	if path == "" {
		return
	}
	_, err := store.OpenFix(path)
	switch {
	case errors.Is(err, store.ErrNewerFix):
	case replay.Result.Verdict == checkers.Violated:
		_ = os.Remove(path) // mostly there is none
	case fix == nil:
	case p.settings.ignoreText != "" || p.settings.set != "": // other runs of the test would not search in this way
	default:
		if err := fix.SaveAs(path); err != nil {
			t.Logf("every run of this test will search for that failure again, since the result can't be kept: %v", err)
			return
		}
		p.note(t, fmt.Sprintf("the failure of %s is gone. Commit %s, so that later runs need not search for it again",
			filepath.Base(file), userPath(path)))
	}
}
