package course

import (
	"path"
	"path/filepath"
	"regexp"
	"strings"
)

// OfScenario returns the lesson whose worlds have the scenario of a repro file, and the import path of the learner's code.
func OfScenario(scenario string) (l Lesson, pkg string, ok bool) {
	pkg, _, ok = strings.Cut(scenario, ".TestWorlds/")
	if !ok {
		return l, "", false
	}
	l, ok = Find(path.Base(pkg))
	return l, pkg, ok
}

// BuildFlags returns the flags with which go test adds the worlds to the learner's code in an absolute directory, as a check
// does. They need files that it writes into a temporary directory.
func (l Lesson) BuildFlags(dir, temporary string) ([]string, error) {
	overlay, err := l.writeOverlay(dir, temporary)
	return []string{"-overlay", overlay, unoptimized}, err
}

var savedLine = regexp.MustCompile(`(?m)^ *Saved: +(.*\.repro\.json)`)

// SavedFailure returns the repro file that the worlds say they have saved for the code in a directory, or "".
func SavedFailure(output, dir string) string {
	found := savedLine.FindStringSubmatch(output)
	if found == nil {
		return ""
	}
	if filepath.IsAbs(found[1]) {
		return found[1]
	}
	// The test does not know the directory in which the learner is.
	_, below, _ := strings.Cut(filepath.ToSlash(found[1]), "testdata/seedbed/")
	return filepath.Join(dir, "testdata", "seedbed", below)
}
