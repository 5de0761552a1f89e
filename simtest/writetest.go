package simtest

import (
	"fmt"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"testing"
	"unicode"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/audience"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/testwriter"
)

// writeTestLine returns the line of a report that says how to write its run as a test, or "". File has that run.
func (p *property) writeTestLine(r *runner.Result, file string) string {
	if p.draw != nil || testwriter.Check(r) != nil || invoked().container != nil || audience.IsLearner() {
		return ""
	}
	isPunctuation := func(r rune) bool { return r > unicode.MaxASCII || !unicode.IsLetter(r) && !unicode.IsDigit(r) }
	words := strings.FieldsFunc(strings.TrimPrefix(p.test, "Test")+" "+r.Violations[0].Checker, isPunctuation)
	name := fmt.Sprintf("%s_%d_test.go", strings.ToLower(strings.Join(words, "_")), r.Config.Seed)
	return "\nAs a test: " + p.replayCommand(file, writeTestVariable+"="+name)
}

// writeTest writes the recorded run of a file as a Go test. The test may have several worlds, of which the file fits one.
func (p *property) writeTest(t *testing.T, file string, r *runner.Result) {
	t.Helper()
	path := p.settings.writeTest
	if !filepath.IsAbs(path) {
		path = filepath.Join(packageDir, path)
	}
	calls, _ := strconv.Atoi(strings.TrimPrefix(p.served, p.test+" "))
	t.Cleanup(func() {
		if _, ok := writtenTests.Load(p.test); !ok && !t.Failed() {
			t.Errorf("no test is written, since the run of %s does not fail: want a file that go test has just saved", userPath(file))
		}
	})
	if _, ok := writtenTests.Load(p.test); ok || r.Verdict != checkers.Violated {
		return
	}
	if err := testwriter.Check(r); err != nil { // before the runs that show the needed faults
		p.fatal(t, fmt.Sprintf("%s: %s", writeTestVariable, readable(err.Error())))
	}
	test, err := testwriter.Write(t.Context(), testwriter.Request{
		Scenario: p.scenario, Failure: r, Neighbors: p.withNeighbors(t, r).neighbors,
		Path: path, ImportPath: packagePath(), Test: p.test, Call: calls - 1, World: p.world,
		Stated: p.settings.config.Parameters, Ignores: p.settings.known != nil,
	})
	if err != nil {
		p.fatal(t, fmt.Sprintf("%s: %s", writeTestVariable, readable(err.Error())))
	}
	p.note(t, fmt.Sprintf("%s is written. It fails until the bug is fixed: %s", userPath(p.settings.writeTest), testCommand(test)))
	writtenTests.Store(p.test, true)
}

// writtenTests has the names of the tests whose failures have been written.
var writtenTests sync.Map
