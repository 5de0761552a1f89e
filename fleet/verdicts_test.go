package fleet_test

import (
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"seedbed.example/checkers"
)

// This test is here because no other module has all front ends.
func TestAllFrontEndsAgree(t *testing.T) {
	program := filepath.Join(t.TempDir(), "frontends.exe")
	build := exec.Command("go", "test", "-c", "-vet=off", "-ldflags=-w", "-o", program, "./testdata/frontends")
	if output, err := build.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, output)
	}
	frontEnds := []struct {
		args    string
		fewRuns bool // too few to expect that a situation occurs
	}{
		{"-test.v -test.run=TestRun", false},
		{"-test.v -test.run=TestRapid", false},
		{"-test.v -test.run=FuzzWorld", false},
		{"run world", true},
		{"hunt world --seeds 100", false},
		{"hunt world --seeds 60 --resume saved", true},
		{"hunt world --seeds 100 --resume saved", false},
		{"hunt world --seeds 100 --resume saved", false}, // which makes no run
		{"hunt world --seeds 100 --fleet embedded://127.0.0.1:0 --workers 1", false},
	}
	for _, world := range []struct {
		name      string
		want      checkers.Verdict
		says      string
		needsRuns bool
	}{
		{name: "sound", want: checkers.Holds, says: "reads returned a written value (none after a fault)"},
		{name: "no check", want: checkers.Holds, says: "only that the system kept running"},
		{name: "check that does not count", want: checkers.Holds, says: "hown: "},
		{name: "own check with evidence", want: checkers.Holds, says: " orders were paid (none"},
		{name: "own check without", want: checkers.Unknown, says: `"orders were paid" has examined nothing`},
		{name: "empty history", want: checkers.Unknown, says: "the history is empty"},
		{name: "no answers", want: checkers.Unknown, says: "no operation of a client was ever answered"},
		{name: "writes refused", want: checkers.Unknown, says: "no read returned what a write had written"},
		{name: "no reads", want: checkers.Unknown, says: "no read returned what a write had written"},
		{name: "no reads for durability", want: checkers.Unknown, says: "the check durability has examined nothing"},
		{name: "only an initial value", want: checkers.Unknown, says: "no read returned what a write had written"},
		{name: "situation that never occurs", want: checkers.Unknown, says: `"pigs fly") was never`, needsRuns: true},
		{name: "writes lost", want: checkers.Violated, says: "linearizability: "},
	} {
		t.Run(world.name, func(t *testing.T) {
			t.Parallel()
			dir := t.TempDir()
			for _, frontEnd := range frontEnds {
				want, says := world.want, world.says
				if world.needsRuns && frontEnd.fewRuns {
					want, says = checkers.Holds, ""
				}
				c := exec.CommandContext(t.Context(), program, strings.Fields(frontEnd.args)...)
				c.Dir = dir
				c.Env = append(c.Environ(), "WORLD="+world.name, "XDG_CACHE_HOME="+dir, "HOME="+dir, "LocalAppData="+dir)
				printed, _ := c.CombinedOutput()
				output := string(printed)
				if got := verdictOf(c, output); got != want || !strings.Contains(output, says) {
					t.Errorf("%s: got %q, want %q and %q:\n%s", frontEnd.args, got, want, says, output)
				}
			}
		})
	}
}

// verdictOf returns what a user learns from a command or a test that has ended.
func verdictOf(c *exec.Cmd, output string) checkers.Verdict {
	isTest := strings.HasPrefix(c.Args[1], "-")
	switch code := c.ProcessState.ExitCode(); {
	case code == 0:
		return checkers.Holds
	case code == 3, code == 1 && isTest && strings.Contains(output, "unknown: "):
		return checkers.Unknown
	case code == 1:
		return checkers.Violated
	}
	return ""
}
