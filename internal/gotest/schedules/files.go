package schedules

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
)

// This file is about tests that change files outside of their temporary directory, such as those of their package. All
// processes share those files, and so does the run as with go test.

// changed returns those that a recorded run has changed.
func (r *result) changed() (paths []string) {
	directory, _ := os.Getwd() // without it, the paths stay absolute
	for _, quoted := range r.noted("changed") {
		path, _ := strconv.Unquote(quoted) // the binary has quoted it
		if relative, err := filepath.Rel(directory, path); err == nil && filepath.IsLocal(relative) {
			path = relative
		}
		if !slices.Contains(paths, path) {
			paths = append(paths, path)
		}
	}
	return paths
}

// noteChanges learns from a run whether the test changes such files, and whether it has left them half done.
func (t *testSearch) noteChanges(r *result) {
	paths := r.changed()
	if len(paths) == 0 {
		return
	}
	t.changes = true
	if r.obstacle() == "" || t.Interrupted != "" {
		return
	}
	t.Interrupted = paths[len(paths)-1]
	if len(paths) > 1 {
		t.Interrupted += fmt.Sprintf(" and %d more", len(paths)-1)
	}
}
