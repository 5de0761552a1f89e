package released

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/replayer"
	"seedbed.example/internal/search/store"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

// Mark returns a check that adds a text to the messages of violations, if applies is true. It marks
// the runs in which a known bug can occur, so that a pattern ignores only those.
func Mark(check func() (checkers.Verdict, []checkers.Violation), text string, applies bool) func() (checkers.Verdict, []checkers.Violation) {
	return func() (checkers.Verdict, []checkers.Violation) {
		verdict, violations := check()
		if applies {
			for i := range violations {
				violations[i].Message += " (" + text + ")"
			}
		}
		return verdict, violations
	}
}

// KnownFailures runs the repro files in testdata/known that match a pattern, each as a subtest with the name of the file. A test of
// world has saved them. Each must still fail: if one does not, the software or the world has changed, and so must the page of the
// finding. With -v the test explains them.
func KnownFailures(t *testing.T, world func(w *sim.World) scenarios.Setup, pattern string) {
	t.Helper()
	files, err := filepath.Glob(filepath.Join("testdata", "known", pattern))
	if err != nil {
		t.Fatalf("pattern %q: %v", pattern, err)
	}
	if len(files) == 0 {
		t.Fatalf("no repro file in testdata/known matches %q", pattern)
	}
	for _, file := range files {
		t.Run(strings.TrimSuffix(filepath.Base(file), ".repro.json"), func(t *testing.T) { stillFails(t, world, file) })
	}
}

func stillFails(t *testing.T, world func(w *sim.World) scenarios.Setup, file string) {
	repro, err := store.OpenRepro(file)
	if err != nil {
		t.Fatal(err)
	}
	if repro.Violation == nil {
		t.Fatalf("%s has no violation", file)
	}
	replay, err := replayer.Exact(t.Context(), repro, runner.Unwrap(scenarios.New(repro.Scenario, world)), testing.Verbose())
	if err != nil {
		t.Fatalf("%s: %v", file, err)
	}
	switch found := replay.Result.Violations; {
	case len(found) == 0:
		t.Errorf("%s no longer fails; it is %s", file, replay.Conclusion())
	case !replay.SameViolation || !sameError(repro.Violation, &found[0]):
		t.Errorf("%s fails in another way.\nsaved: %s: %s\nnow:   %s: %s", file, repro.Violation.Checker, repro.Violation.Message, found[0].Checker, found[0].Message)
	case testing.Verbose():
		t.Logf("%s still fails:\n%s", file, explain.Run(replay.Result))
	}
}

// programError matches an error of the tested program in the message of a violation.
var programError = regexp.MustCompile(`(does not open|it halted|panicked): .*`)

var number = regexp.MustCompile(`\d+`)

// sameError reports whether two violations name the same error of the tested program, apart from numbers, or both name none.
func sameError(a, b *checkers.Violation) bool {
	errorIn := func(v *checkers.Violation) string {
		return number.ReplaceAllString(programError.FindString(v.Message), "0")
	}
	return errorIn(a) == errorIn(b)
}
