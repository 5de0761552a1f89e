package schedules

import (
	"context"
	"os"
	"path/filepath"
	"slices"
)

// This file keeps the files of the runs that a search reports. A test may draw its history after a failure, and print
// the path.

// keepOrRemove disposes of the temporary directory of a process. Only a recorded run that fails can end up in a report.
// The result is nil if the process has not run.
func (r *result) keepOrRemove(temporary string) {
	os.Remove(filepath.Join(temporary, artifactsDirectory)) // only if it is empty

	entries, _ := os.ReadDir(temporary) // the test may have removed it
	if r != nil && r.keep == mostEvents && r.testFailed() && len(entries) > 0 {
		r.files = temporary
		return
	}
	os.RemoveAll(temporary)
}

func (s *Search) noteKept(r *result) {
	if r == nil || r.files == "" {
		return
	}
	s.failing.Lock()
	defer s.failing.Unlock()
	s.kept = append(s.kept, r.files)
}

// removeUnreported removes the directories that were kept for runs that no report has.
func (s *Search) removeUnreported(tests []*Test) {
	reported := make(map[string]bool)
	for _, t := range tests {
		for _, f := range slices.Concat([]*Failure{t.Failure, t.Unconfirmed, t.stuck}, t.Others) {
			if f != nil {
				reported[f.Files] = true
			}
		}
	}
	for _, directory := range s.kept {
		if !reported[directory] {
			os.RemoveAll(directory)
		}
	}
}

// restoreChanged repeats the reported run if it writes files outside of its temporary directory, since the later runs
// have overwritten them.
func (t *testSearch) restoreChanged(ctx context.Context) error {
	f := t.Failure
	if f == nil || len(f.Changed) == 0 {
		return nil
	}
	last, err := t.run(ctx, f.request, false)
	if err == nil && last.testFailed() {
		f.Output, f.Log, f.Files, f.Changed = t.evidence(last.output), last.output, last.files, last.changed()
		f.Artifacts = last.artifacts()
	}
	return err
}
