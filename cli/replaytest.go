package cli

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"seedbed.example/checkers"
)

// A testFile is a failure that a Go test saved: an input of a fuzz test, or a
// repro file of package simtest.
type testFile struct {
	path string
	dir  string // of the package
	test string // full name of the subtest that runs the file
}

// findTestFile reports whether path is in testdata/fuzz/FuzzName or
// testdata/seedbed/TestName, and which test it belongs to.
func findTestFile(path string) (f testFile, ok bool) {
	absolute, err := filepath.Abs(path)
	if err != nil {
		return f, false
	}
	elements := strings.Split(filepath.ToSlash(absolute), "/")
	for i := len(elements) - 4; i > 0; i-- {
		if elements[i] == "testdata" && slices.Contains([]string{"fuzz", "seedbed"}, elements[i+1]) {
			dir := filepath.FromSlash(strings.Join(elements[:i], "/"))
			return testFile{path, dir, strings.Join(elements[i+2:], "/")}, true
		}
	}
	return f, false
}

// testObject is a replay with go test as JSON.
type testObject struct {
	Test    string           `json:"test"`
	Dir     string           `json:"dir"`
	Verdict checkers.Verdict `json:"verdict"`
	Output  string           `json:"output"`
}

// replayTest runs the file with go test and passes its output on.
func (a *app) replayTest(c *cobra.Command, file testFile, outputs outputs) error {
	if outputs.html != "" {
		return errors.New("--html: not available for files of Go tests; use go test -artifacts")
	}
	if _, err := os.Stat(file.path); err != nil {
		return err
	}
	var pattern []string
	for _, element := range strings.Split(file.test, "/") {
		pattern = append(pattern, "^"+regexp.QuoteMeta(element)+"$")
	}
	test := exec.CommandContext(c.Context(), "go", "test", "-count=1", "-v", "-run", strings.Join(pattern, "/"), ".")
	var output bytes.Buffer
	if outputs.trace != "" {
		trace, err := filepath.Abs(outputs.trace)
		if err != nil {
			return err
		}
		test.Env = append(os.Environ(), "SEEDBED_TRACE="+trace)
	}
	test.Dir, test.Stdout, test.Stderr = file.dir, &output, &output
	if !a.json() {
		test.Stdout, test.Stderr = io.MultiWriter(a.out, &output), a.err
	}
	err := test.Run()
	object := testObject{Test: file.test, Dir: file.dir, Verdict: checkers.Holds, Output: output.String()}
	var failed *exec.ExitError
	switch ran := strings.Contains(output.String(), filepath.Base(file.path)); {
	case err != nil && !errors.As(err, &failed):
		return err
	case err != nil && strings.Contains(output.String(), filepath.Base(file.path)+" is unknown: "):
		object.Verdict = checkers.Unknown
	case err != nil && strings.Contains(output.String(), "--- FAIL: "):
		object.Verdict = checkers.Violated
	case err != nil:
		return fmt.Errorf("go test in %s did not run the test: %w", file.dir, err)
	case !ran:
		return fmt.Errorf("go test in %s found no test %s: it was renamed or removed", file.dir, file.test)
	}
	a.exitWith(object.Verdict)
	if a.json() {
		a.print(object)
	}
	return nil
}
