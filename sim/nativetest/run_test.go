//go:build linux && amd64 && slow

package nativetest

import (
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

// compile builds the sources in testdata that match a pattern, and returns the executable.
func compile(t *testing.T, pattern string, flags ...string) string {
	t.Helper()
	sources, _ := filepath.Glob(filepath.Join("testdata", pattern))
	executable := filepath.Join(t.TempDir(), "program")
	compiler := "cc"
	if strings.HasSuffix(pattern, ".cc") {
		compiler = "c++"
	}
	arguments := append([]string{"-O1", "-g", "-Wall", "-Werror", "-pthread", "-o", executable}, sources...)
	if output, err := exec.Command(compiler, append(arguments, flags...)...).CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, output)
	}
	return executable
}

// client returns the world in which a command runs once.
func client(c sim.Command) *runner.Scenario {
	return runner.Unwrap(scenarios.New("client", func(w *sim.World) scenarios.Setup {
		w.ClientProgram("client", c)
		return scenarios.Setup{Faults: "calm", Bound: time.Hour}
	}))
}

func mustRun(t *testing.T, s *runner.Scenario, config runner.Config) *runner.Result {
	t.Helper()
	r, err := s.Run(t.Context(), config)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// outputOf returns what a command prints in a run that must hold.
func outputOf(t *testing.T, c sim.Command, seed uint64) string {
	t.Helper()
	var output strings.Builder
	r := mustRun(t, runner.Unwrap(scenarios.New("client", func(w *sim.World) scenarios.Setup {
		output.Reset()
		c.Stdout = &output
		w.ClientProgram("client", c)
		return scenarios.Setup{Faults: "calm", Bound: time.Hour}
	})), runner.Config{Seed: seed})
	expect(t, r, checkers.Holds, "")
	return output.String()
}

// expect checks the verdict of a run, and its reason or first violation.
func expect(t *testing.T, r *runner.Result, verdict checkers.Verdict, pattern string) {
	t.Helper()
	text := r.Reason
	if len(r.Violations) > 0 {
		text = r.Violations[0].Message
	}
	if r.Verdict != verdict || !regexp.MustCompile("(?s)"+pattern).MatchString(text) {
		t.Errorf("got %v: %s\nwant %v: %s", r.Verdict, text, verdict, pattern)
	}
}
