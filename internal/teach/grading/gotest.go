package grading

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/search/testverdict"
	"seedbed.example/internal/teach/course"
	"seedbed.example/internal/teach/source"
)

// pipeDelay is how long the children of a process that has ended may keep its output open.
const pipeDelay = 5 * time.Second

// A testRun is what the tests of a package have done.
type testRun struct {
	testverdict.Result
	dir, output string
}

// runTests builds the tests of a package, and runs them in a directory until one fails. It starts their binary itself,
// because one that hangs would outlive a go command that is killed.
func runTests(ctx context.Context, place source.Place, dir string, from uint64, flags ...string) (testRun, error) {
	binary := filepath.Join(dir, "tests.exe")
	defer os.Remove(binary)
	// Without optimizations, the stack of an endless loop has the right function and line.
	args := []string{"test", "-c", "-vet=off", "-gcflags=-N -l", "-ldflags=-w", "-o", binary}
	build := place.Command(ctx, slices.Concat(args, flags, []string{"."})...)
	build.WaitDelay = pipeDelay
	if problems, err := build.CombinedOutput(); err != nil {
		return testRun{}, fmt.Errorf("%sthe build has failed: %w", problems, err)
	}
	test := exec.CommandContext(ctx, binary, "-test.v", "-test.failfast", "-test.paniconexit0", "-test.artifacts",
		"-test.outputdir", dir)
	test.Dir, test.WaitDelay = dir, pipeDelay
	test.Env = course.Environment(test.Environ(), from)
	var output transcript
	test.Stdout, test.Stderr = &output, &output
	result, err := testverdict.Run(test, testverdict.Seeds)
	return testRun{result, dir, output.String()}, err
}

// Lines in the output of tests.
var (
	testBegins = regexp.MustCompile(`=== (?:RUN|CONT) +(\S+)`)
	testFails  = regexp.MustCompile(`--- FAIL: (\S+?)(?:/seed=\d+)? \(`)
	loggedLine = regexp.MustCompile(`(?m)^ *(\w+\.go:\d+: .*|panic: .*|fatal error: .*)`)
	failedSeed = regexp.MustCompile(`seed (\d+) failed.*\n`)
	headline   = regexp.MustCompile(`seed \d+ failed.*\n\s*(.*)`)
)

// failure returns the row of tests that have not held.
func (r testRun) failure(verdict checkers.Verdict, failed, report string) Row {
	row := Row{Result: Fail, Failed: failed, text: report}
	if verdict == checkers.Unknown {
		row.Result = Unknown
	}
	row.Detail = cmp.Or(lastMatch(headline, r.output), firstProblem(report))
	seed := lastMatch(failedSeed, r.output)
	if seed != "" {
		row.Detail = "seed " + seed + ": " + row.Detail
	}
	row.Repro = findFile(filepath.Join(r.dir, "testdata", "seedbed"), ".repro.json")
	row.Page = findFile(filepath.Join(r.dir, "_artifacts"), ".html")
	return row
}

// lastMatch returns the group of the last match of a pattern, or "".
func lastMatch(pattern *regexp.Regexp, text string) string {
	all := pattern.FindAllStringSubmatch(text, -1)
	if len(all) == 0 {
		return ""
	}
	return all[len(all)-1][1]
}

// findFile returns a file below a directory whose name has a suffix, or "".
func findFile(dir, suffix string) (found string) {
	_ = filepath.WalkDir(dir, func(file string, _ fs.DirEntry, err error) error { // the directory may not exist
		if strings.HasSuffix(file, suffix) {
			found = file
		}
		return err
	})
	return found
}

// A transcript keeps the output of tests in bounded memory, however much a solution prints: its end, and of the rest
// the line with which each test begins.
type transcript struct{ begun, end []byte }

const transcriptSize = 256 << 10

func (t *transcript) Write(p []byte) (int, error) {
	t.end = append(t.end, p...)
	if len(t.end) < 2*transcriptSize {
		return len(p), nil
	}
	cut := len(t.end) - transcriptSize
	cut += bytes.IndexByte(t.end[cut:], '\n') + 1 // between lines, if there are any
	for _, line := range testBegins.FindAll(t.end[:cut], -1) {
		if len(t.begun) < transcriptSize {
			t.begun = fmt.Appendf(t.begun, "%s\n", line)
		}
	}
	t.end = slices.Delete(t.end, 0, cut)
	return len(p), nil
}

func (t *transcript) String() string { return string(t.begun) + string(t.end) }
