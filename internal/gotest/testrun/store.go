package testrun

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"seedbed.example/internal/base/atomicfile"
	"seedbed.example/internal/base/origin"
	"seedbed.example/internal/gotest/schedules"
)

// This file writes the schedules and the logs of failures. It never loses a file that was there before.

// pathOf returns where the schedule of a failure belongs.
func pathOf(f *schedules.Failure) string {
	return filepath.Join(savedDirectory, f.Test, fmt.Sprintf("%d.schedule", f.Schedule.Seed))
}

// unusedPath returns a path, with a number before its extension if it is taken.
func unusedPath(path string) string {
	extension := filepath.Ext(path)
	candidate := path
	for n := 2; ; n++ {
		if _, err := os.Lstat(candidate); err != nil { // writing reports any other error
			return candidate
		}
		candidate = fmt.Sprintf("%s-%d%s", strings.TrimSuffix(path, extension), n, extension)
	}
}

func writeText(path, text string) error {
	if err := os.MkdirAll(filepath.Dir(path), 0o777); err != nil {
		return err
	}
	return atomicfile.Write(path, func(w io.Writer) error {
		_, err := io.WriteString(w, text)
		return err
	})
}

func (p *packageTest) textOf(f *schedules.Failure) string {
	schedule := *f.Schedule
	schedule.Origin = origin.Origin{Platform: p.saved.Platform, Sources: p.sources()}
	return schedule.Format()
}

// saveDraft saves a failure whose report is not ready, in place of the test's earlier draft. It returns the path for the
// user, or "" after an error, which the report will meet again.
func (p *packageTest) saveDraft(f *schedules.Failure) string {
	path := pathOf(f)
	if path != p.drafts[f.Test] {
		p.removeDraft(f.Test)
		path = unusedPath(path)
	}
	if err := writeText(path, p.textOf(f)); err != nil {
		return ""
	}
	p.drafts[f.Test] = path
	return p.session.relative(path)
}

// removeDraft removes that of a test, if it has one, and the directories that are empty then.
func (p *packageTest) removeDraft(test string) {
	path, ok := p.drafts[test]
	delete(p.drafts, test)
	for ; ok && path != "."; path = filepath.Dir(path) {
		info, err := os.Lstat(path)
		ok = err == nil && info.Mode()&fs.ModeSymlink == 0 && os.Remove(path) == nil
	}
}

// save writes the schedule of a failure to a path, and says so.
func (p *packageTest) save(f *schedules.Failure, path string) error {
	text := p.textOf(f)
	if path == p.drafts[f.Test] {
		delete(p.drafts, f.Test)
	} else if err := p.keepOld(path, text); err != nil {
		return err
	}
	if err := writeText(path, text); err != nil {
		return err
	}
	p.removeDraft(f.Test)
	p.found = append(p.found, p.session.relative(path))
	fmt.Fprintf(p.out, "Saved: %s (%s test runs it first from now on)\n", p.session.relative(path), p.program.Name)
	return nil
}

// keepOld copies the schedule at a path to a name that tests don't run, unless it has the new text already.
func (p *packageTest) keepOld(path, text string) error {
	old, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) || string(old) == text {
		return nil
	}
	if err != nil {
		return err
	}
	kept := unusedPath(path + ".old")
	if err := writeText(kept, string(old)); err != nil {
		return err
	}
	p.note(Holds, "%s: the earlier schedule is kept as %s.", p.session.relative(path), filepath.Base(kept))
	return nil
}

// saveAside writes a file about a failure that is not meant to be committed, and returns its path.
func (p *packageTest) saveAside(f *schedules.Failure, extension, text string) (path string, err error) {
	if p.logs == "" {
		p.logs, err = os.MkdirTemp("", "seedbed-runs-")
		if err != nil {
			return "", err
		}
	}
	path = unusedPath(filepath.Join(p.logs, fmt.Sprintf("%s-%d%s", f.Test, f.Schedule.Seed, extension)))
	return path, writeText(path, text)
}
