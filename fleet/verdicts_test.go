package fleet_test

import (
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/search/testverdict"
	"seedbed.example/internal/teach/course"
)

// This test is here because no other module has all front ends.
func TestAllFrontEndsAgree(t *testing.T) {
	program := filepath.Join(t.TempDir(), "frontends.exe")
	goCommand(t, "test", "-c", "-vet=off", "-ldflags=-w", "-o", program, "./testdata/frontends")
	seedbed := filepath.Join(t.TempDir(), "seedbed.exe")
	goCommand(t, "build", "-C", "..", "-o", seedbed, "./cmd/seedbed")
	for _, end := range []string{"history", "panic", "cut", "name", "unknown"} {
		t.Run("secrets in "+end, func(t *testing.T) {
			t.Parallel()
			checkNoSecrets(t, program, end)
		})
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
		{"hunt world --seeds 100 --fleet embedded://127.0.0.1:0 --workers 1 --repros shared", false},
	}
	for _, world := range []struct {
		name      string
		want      checkers.Verdict
		says      string
		needsRuns bool
		hasNode   bool // Maelstrom has its own clients and checks, so only worlds that differ in the server have a node
	}{
		{name: "sound", want: checkers.Holds, says: "reads returned a written value (none after a fault)", hasNode: true},
		{name: "no check", want: checkers.Unknown, says: "nothing has judged the answers"},
		{name: "check that does not count", want: checkers.Holds, says: "hecked: "},
		{name: "own check with evidence", want: checkers.Holds, says: " orders were paid (none"},
		{name: "own check without", want: checkers.Unknown, says: `"orders were paid" has examined nothing`},
		{name: "empty history", want: checkers.Unknown, says: "the history is empty"},
		{name: "no answers", want: checkers.Unknown, says: "no operation of a client was ever answered", hasNode: true},
		{name: "writes refused", want: checkers.Unknown, says: "no read returned what a write had written", hasNode: true},
		{name: "no reads", want: checkers.Unknown, says: "no read returned what a write had written", hasNode: true},
		{name: "no reads for durability", want: checkers.Unknown, says: "the check durability has examined nothing"},
		{name: "only an initial value", want: checkers.Unknown, says: "no read returned what a write had written"},
		{name: "sound after initial values", want: checkers.Holds, says: "reads returned a written value"},
		{name: "no reads after initial values", want: checkers.Unknown, says: "the check durability has examined nothing"},
		{name: "no reads of known types", want: checkers.Unknown, says: "operations that are no history.Input"},
		{name: "check before the run", want: checkers.Unknown, says: "answers that came after the last call of the check"},
		{name: "objective after the end", want: checkers.Unknown, says: "objective 2 has examined nothing: no operation"},
		{name: "violation dropped", want: checkers.Holds, says: "linearizability, because the test has dropped a violation"},
		{name: "situation that never occurs", want: checkers.Unknown, says: `"pigs fly") was never`, needsRuns: true},
		{name: "writes lost", want: checkers.Violated, says: "linearizability: ", hasNode: true},
	} {
		t.Run(world.name, func(t *testing.T) {
			t.Parallel()
			dir := t.TempDir()
			command := func(args string) *exec.Cmd {
				c := exec.CommandContext(t.Context(), program, strings.Fields(args)...)
				c.Dir = dir
				c.Env = append(c.Environ(), "WORLD="+world.name, "XDG_CACHE_HOME="+dir, "HOME="+dir, "LocalAppData="+dir)
				return c
			}
			for _, frontEnd := range frontEnds {
				want, says := world.want, world.says
				if world.needsRuns && frontEnd.fewRuns {
					want, says = checkers.Holds, ""
				}
				if world.name == "no check" && frontEnd.args == "run world" { // a single run only lists the gap
					want, says = checkers.Holds, "only that the system kept running"
				}
				// Seedbed does not see that a property calls a function of its own, unless that counts what it examines.
				if world.name == "check that does not count" && strings.HasSuffix(frontEnd.args, "=TestRapid") {
					want, says = checkers.Unknown, "nothing has judged the answers"
				}
				checkVerdict(t, command(frontEnd.args), want, says)
			}
			checkLesson(t, command("-test.v -test.run=TestWorlds"), world.want)
			if world.want == checkers.Violated {
				for _, repros := range []string{"repros", "shared"} {
					saved, _ := fs.Glob(os.DirFS(dir), repros+"/*.json")
					if len(saved) == 0 {
						t.Fatalf("no hunt has saved its failure in %s", repros)
					}
					checkVerdict(t, command("replay "+saved[0]), world.want, world.says)
				}
			}
			if world.hasNode && hasPrograms {
				const test = "maelstrom test -w lin-kv --bin testdata/frontends/node --node-count 1 --time-limit 2 --rate 20 --seeds 2"
				args := append(strings.Fields(test), "--repros", dir, "--", world.name)
				says := world.says
				if world.want == checkers.Unknown {
					says = " succeeds, but" // Maelstrom's own check that each kind of request succeeds comes first
				}
				checkVerdict(t, exec.CommandContext(t.Context(), seedbed, args...), world.want, says)
			}
		})
	}
}

const hasPrograms = runtime.GOOS == "linux" && (runtime.GOARCH == "amd64" || runtime.GOARCH == "arm64")

func goCommand(t *testing.T, args ...string) {
	t.Helper()
	if output, err := exec.Command("go", args...).CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, output)
	}
}

func checkVerdict(t *testing.T, c *exec.Cmd, want checkers.Verdict, says string) {
	t.Helper()
	printed, _ := c.CombinedOutput()
	output := string(printed)
	if got := verdictOf(c, output); got != want || !strings.Contains(output, says) {
		t.Errorf("%s: got %q, want %q and %q:\n%s", c.Args[1:], got, want, says, output)
	}
}

// checkLesson reads a test as learn check does. A lesson is finished only if its worlds hold.
func checkLesson(t *testing.T, test *exec.Cmd, want checkers.Verdict) {
	t.Helper()
	var output strings.Builder
	test.Stdout, test.Stderr = &output, &output
	result, err := testverdict.Run(test, testverdict.Seeds)
	if err != nil {
		t.Fatal(err)
	}
	finished := course.ReadOutcome(output.String(), result).Verdict == checkers.Holds
	if result.Verdict != want || finished != (want == checkers.Holds) {
		t.Errorf("learn: got %q and finished=%v, want %q:\n%s", result.Verdict, finished, want, &output)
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
