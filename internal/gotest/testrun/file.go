package testrun

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/gocmd"
	"seedbed.example/internal/search/testverdict"
)

// A File is a failure that a Go test saved: an input of a fuzz test, or a repro file of package simtest.
type File struct {
	Path string
	Dir  string // of the package
	Test string // full name of the subtest that runs the file

	Request testverdict.Request // the zero value only runs the file

	BuildFlags []string // that go test needs to build the test
	Env        []string // that go test and the test need, besides the variables of this process
}

// FindFile reports whether path is in testdata/fuzz/FuzzName or testdata/seedbed/TestName of a package with tests, and
// which test it belongs to.
func FindFile(path string) (f File, ok bool) {
	absolute, err := filepath.Abs(path)
	if err != nil {
		return f, false
	}
	elements := strings.Split(filepath.ToSlash(absolute), "/")
	for i := len(elements) - 4; i > 0; i-- {
		if elements[i] == "testdata" && slices.Contains([]string{"fuzz", "seedbed"}, elements[i+1]) {
			dir := filepath.FromSlash(strings.Join(elements[:i], "/"))
			return File{Path: path, Dir: dir, Test: strings.Join(elements[i+2:], "/")}, hasTests(dir)
		}
	}
	return f, false
}

// hasTests is false for a directory into which only the saved failures of a CI job were unpacked.
func hasTests(dir string) bool {
	entries, _ := os.ReadDir(dir)
	return slices.ContainsFunc(entries, func(e os.DirEntry) bool { return strings.HasSuffix(e.Name(), "_test.go") })
}

// testScenario matches the name that package simtest gives to the scenario of a test: its package, a dot and its name.
var testScenario = regexp.MustCompile(`^(.+?)\.((?:Test|Fuzz)[\pL\pN_]*(?:/.*)?)$`)

// OfTest reports whether the scenario of a repro file is a Go test.
func OfTest(scenario string) bool { return testScenario.MatchString(scenario) }

// hashedName matches the directory of a subtest whose name is not fit for a path.
var hashedName = regexp.MustCompile(`-[0-9a-f]{8}$`)

// RestoreNames takes the names of subtests from the scenario of the file, where its directories can't spell them. Other
// names stay, since a user who renames a test renames the directory, and does not edit the file.
func (f *File) RestoreNames(scenario string) {
	match := testScenario.FindStringSubmatch(scenario)
	if match == nil {
		return
	}
	elements, names := strings.Split(f.Test, "/"), strings.Split(match[2], "/")
	if len(elements) != len(names)+1 { // the last element is the file
		return
	}
	for i, name := range names {
		if hashedName.MatchString(elements[i]) {
			elements[i] = name
		}
	}
	f.Test = strings.Join(elements, "/")
}

// LocateTest returns a repro file that is not where its test saves them, with that test. It must be in the module or
// workspace of the current directory: a file from elsewhere has no say in which other code is run.
func LocateTest(ctx context.Context, path, scenario string) (File, error) {
	match := testScenario.FindStringSubmatch(scenario)
	if match == nil {
		return File{}, fmt.Errorf("the scenario %q is no Go test", scenario)
	}
	pkg, test := match[1], match[2]

	if err := gocmd.Need(fmt.Sprintf("it is a failure of the test %s of package %s, which", test, pkg)); err != nil {
		return File{}, err
	}
	dir := gocmd.DirInModule(ctx, pkg)
	if ctx.Err() != nil {
		return File{}, ctx.Err()
	}
	if dir == "" {
		return File{}, fmt.Errorf("it is a failure of the test %s of package %s, which is not in the module of the "+
			"current directory: run this command in that module", test, pkg)
	}
	if !hasTests(dir) {
		return File{}, fmt.Errorf("it is a failure of the test %s of package %s, which has no test files in %s", test, pkg, dir)
	}
	return FileOfTest(dir, path, scenario)
}

// FileOfTest returns a repro file that is not where its test saves them, with that test, whose package is in a directory.
func FileOfTest(dir, path, scenario string) (File, error) {
	match := testScenario.FindStringSubmatch(scenario)
	if match == nil {
		return File{}, fmt.Errorf("the scenario %q is no Go test", scenario)
	}
	absolute, err := filepath.Abs(path)
	if err != nil {
		return File{}, err
	}
	name := match[2] + "/" + filepath.Base(path)
	return File{Path: path, Dir: dir, Test: name, Request: testverdict.Request{File: absolute}}, nil
}

// Command returns the go command that runs only this file.
func (f File) Command(ctx context.Context) *exec.Cmd {
	args := slices.Concat([]string{"test"}, f.BuildFlags, []string{"-count=1", "-v", "-run", f.Pattern(), "."})
	test := gocmd.Go{Dir: f.Dir}.With(f.Env...).Command(ctx, args...)
	f.Request.AddTo(test)
	return test
}

// Pattern returns the value of -run that selects this file.
func (f File) Pattern() string {
	var pattern []string
	for element := range strings.SplitSeq(f.Test, "/") {
		pattern = append(pattern, "^"+regexp.QuoteMeta(element))
	}
	// A file does not say which world of its test has saved it. Each runs it, and go test numbers the later subtests.
	return strings.Join(pattern, "$/") + `(#\d+)?$`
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
	built := !result.Failed || printed("--- FAIL: ")
	switch {
	case built && (f.Request.File != "" || f.Request.Shrink): // so whatever has failed was not what the request asks for
		return checkers.Unknown, fmt.Errorf("go test in %s did not run %s: the test was renamed or removed, "+
			"or its module requires an older Seedbed than this command is", f.Dir, f.Test)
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
