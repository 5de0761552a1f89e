package triage

import (
	"errors"
	"fmt"
	"os"
	"strings"

	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/store"
)

// Save writes the repro file of a run, and returns its path. If it can't, the error has the content of the file, so that
// the failure is not lost.
func Save(r *runner.Result, pathOf func(*store.Repro) string) (string, error) {
	repro := store.NewRepro(r)
	path := pathOf(repro)
	saveErr := repro.SaveAs(path)
	if saveErr == nil {
		return path, nil
	}
	var content strings.Builder
	if err := repro.WriteJSON(&content); err != nil {
		return "", errors.Join(saveErr, err)
	}
	return "", fmt.Errorf("the repro file of seed %d could not be written: %w\n"+
		"To replay this run, save the following text in a file:\n%s",
		r.Config.Seed, saveErr, strings.TrimSpace(content.String()))
}

// In returns a [Triage.Path] for the usual names of repro files in a directory.
func In(dir string) func(*store.Repro) string {
	return func(r *store.Repro) string { return r.PathIn(dir) }
}

// A draft is the repro file of a failure that is being shrunk. It always has the smallest run so far, so a process that
// is killed leaves that behind.
type draft struct {
	found  *runner.Result
	pathOf func(*store.Repro) string
	path   string // "" unless the draft has created a file
}

// replace saves a run in place of the one before. An error is left to the last save, which reports it.
func (d *draft) replace(smaller *runner.Result) {
	// A run from a worker process has no world, of which a file needs only the versions.
	r := *smaller
	r.Scenario, r.World = d.found.Scenario, d.found.World
	r.Config.EventLimit = d.found.Config.EventLimit
	repro := store.NewRepro(&r)
	path := d.pathOf(repro)
	if _, err := os.Lstat(path); err == nil { // it may be the user's, who shrinks it again
		return
	}
	if err := repro.SaveAs(path); err != nil {
		return
	}
	d.discardFor(path)
	d.path = path
}

// discardFor removes the file, unless it is the one that has taken its place.
func (d *draft) discardFor(successor string) {
	if d.path != "" && d.path != successor {
		_ = os.Remove(d.path) // at worst the failure has two files
	}
}
