package testrun

import (
	"bytes"
	"context"
	"fmt"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"seedbed.example/checkers"
	"seedbed.example/internal/search/testverdict"
)

// A File is a failure that a Go test saved: an input of a fuzz test, or a repro file of package simtest.
type File struct {
	Path string
	Dir  string // of the package
	Test string // full name of the subtest that runs the file
}

// FindFile reports whether path is in testdata/fuzz/FuzzName or testdata/seedbed/TestName, and which test it
// belongs to.
func FindFile(path string) (f File, ok bool) {
	absolute, err := filepath.Abs(path)
	if err != nil {
		return f, false
	}
	elements := strings.Split(filepath.ToSlash(absolute), "/")
	for i := len(elements) - 4; i > 0; i-- {
		if elements[i] == "testdata" && slices.Contains([]string{"fuzz", "seedbed"}, elements[i+1]) {
			dir := filepath.FromSlash(strings.Join(elements[:i], "/"))
			return File{path, dir, strings.Join(elements[i+2:], "/")}, true
		}
	}
	return f, false
}

// Command returns the go command that runs only this file.
func (f File) Command(ctx context.Context) *exec.Cmd {
	var pattern []string
	for element := range strings.SplitSeq(f.Test, "/") {
		pattern = append(pattern, "^"+regexp.QuoteMeta(element)+"$")
	}
	test := exec.CommandContext(ctx, "go", "test", "-count=1", "-v", "-run", strings.Join(pattern, "/"), ".")
	test.Dir = f.Dir
	return test
}

// Run runs a [File.Command], whose output must also go to the buffer, and returns the verdict of the file.
func (f File) Run(test *exec.Cmd, output *bytes.Buffer) (checkers.Verdict, error) {
	name := filepath.Base(f.Path)
	result, err := testverdict.Run(test, name)
	if err != nil {
		return checkers.Unknown, err
	}
	if result.Verdict != "" {
		return result.Verdict, nil
	}

	// The test is an ordinary fuzz test, has not come to the file, or has a release of Seedbed that sends no verdict.
	// The two phrases after the name are those of these releases.
	printed := func(text string) bool { return bytes.Contains(output.Bytes(), []byte(text)) }
	switch {
	case result.Failed && printed(name+" is unknown: "):
		return checkers.Unknown, nil
	case result.Failed && printed("--- FAIL: "):
		return checkers.Violated, nil
	case result.Failed:
		return checkers.Unknown, fmt.Errorf("go test in %s did not run the test: %v", f.Dir, test.ProcessState)
	case !printed(name):
		return checkers.Unknown, fmt.Errorf("go test in %s found no test %s: it was renamed or removed", f.Dir, f.Test)
	case printed(name + " still fails"): // and the test ignores that
		return checkers.Violated, nil
	}
	return checkers.Holds, nil
}
