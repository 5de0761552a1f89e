//go:build long || slow

package compatibility_test

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	seedbedmodule "seedbed.example/internal/base/module"
	"seedbed.example/internal/search/store"
	"seedbed.example/sim"
)

func reproOf(t *testing.T, file string) *store.Repro {
	t.Helper()
	repro, err := store.OpenRepro(file)
	if err != nil {
		t.Fatal(err)
	}
	return repro
}

// A violation has the fields that the command prints.
type violation struct{ Checker, Kind, Message string }

// The run of each of these files has become one that holds.
var outdatedRuns = []string{
	// A newly elected leader answers a read too early, which their injected bug no longer lets it do.
	"raft-staleLeaderRead-2-d2a99a8c.repro.json",
	"raft-staleLeaderRead-5-083c5201.repro.json",
	"raft-staleLeaderRead-11-6b07893c.repro.json",
	"raft-staleLeaderRead-15-34cc30ff.repro.json",
	"bc56e20e/hunts/raft/raft-staleLeaderRead-1244-4a657bbf.repro.json",
	"cda66467/hunts/raft/raft-staleLeaderRead-1244-e982f2db.repro.json",

	// A server loses its page cache by halting, for which it now needs a crash.
	"lsm-syncAgain-201-84b5f483.repro.json",
}

// failsNearby reports whether a file is one of those. It checks that a replay then finds the violation near its run.
func failsNearby(t *testing.T, file string) bool {
	if !slices.ContainsFunc(outdatedRuns, func(name string) bool { return strings.HasSuffix(filepath.ToSlash(file), name) }) {
		return false
	}
	out, _ := seedbed(t, ".", 1, "replay", file, "--format", "json")
	got := unmarshal[struct{ Violations []violation }](t, out)
	if want := reproOf(t, file).Violation; got.Violations[0].Checker != want.Checker {
		t.Errorf("got %+v, want %+v", got, *want)
	}
	return true
}

// replayUnshrunk checks that a file whose seed answers the choices still has the very same violation, at the same time. That
// needs the keys of all choices to be the same. The trace hash may be another one, since the protocols change.
func replayUnshrunk(t *testing.T, file string) {
	openRepro(t, file)
	if failsNearby(t, file) {
		return
	}
	want := unmarshal[struct{ Violation violation }](t, string(read(t, file)))
	out, _ := seedbed(t, ".", 1, "replay", "--exact", file, "--format", "json")
	got := unmarshal[struct{ Violations []violation }](t, out)
	if got.Violations[0] != want.Violation {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

// A huntResult is the part of a hunt's output that tells which runs it has made.
type huntResult struct {
	Runs, EarlierRuns   uint64
	TraceHash           sim.Hash
	Seeds, UnknownSeeds []uint64
	Violations          []violation
}

// finishHunt resumes a hunt that Ctrl-C has ended halfway. The file whole.json is what the release printed for the same hunt
// without an interruption. The saved results must stay, and the other seeds get the runs of today's search.
func finishHunt(t *testing.T, dir string) {
	const command = "hunt raft --mistake raft.staleLeaderRead --set operations=60 --shrink=false --format json"
	const seeds = 120
	out, _ := seedbed(t, copyOf(t, dir), 1, strings.Fields(fmt.Sprint(command, " --resume . --seeds ", seeds))...)
	got := unmarshal[huntResult](t, out)

	lines := bytes.Split(bytes.TrimSpace(read(t, dir+"/results.jsonl")), []byte("\n"))
	saved := unmarshal[struct{ Runs uint64 }](t, string(lines[len(lines)-1])).Runs
	rest := fmt.Sprintf("%s --keep-going --from %d --seeds %d", command, saved, seeds-saved)
	out, _ = seedbed(t, t.TempDir(), 1, strings.Fields(rest)...)

	// A resumed hunt prints all failures, but counts and hashes only its own runs.
	want := unmarshal[huntResult](t, out)
	released := unmarshal[huntResult](t, string(read(t, dir+"/whole.json")))
	earlier := slices.DeleteFunc(released.Seeds, func(seed uint64) bool { return seed >= saved })
	want.EarlierRuns, want.Seeds, want.Violations = saved, append(earlier, want.Seeds...), released.Violations
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("the resumed hunt differs (-want +got):\n%s", diff)
	}
}

// savedFailures returns the repro files of the tests in a directory.
func savedFailures(t *testing.T, dir string) []string {
	t.Helper()
	saved, err := filepath.Glob(dir + "/testdata/seedbed/*/*.repro.json")
	if err != nil || len(saved) == 0 {
		t.Fatalf("no saved failures: %v", err)
	}
	return saved
}

// testOf returns the name of the test that has saved a file.
func testOf(file string) string { return filepath.Base(filepath.Dir(file)) }

// exactPrograms are the tests of programs that print their trace hashes. Their saved failures must give the very same
// runs: with the order of a map, with a rest, and with long values.
var exactPrograms = []string{"TestMapOrder", "TestLateRetry", "TestLongValues"}

// replayPrograms runs a user's tests of a program with their saved failures. With the Go that saved them, each must
// fail without a new search.
func replayPrograms(t *testing.T, dir string) {
	saved := savedFailures(t, dir)
	// The order of a map depends on the processor and on the version of Go.
	if runtime.GOOS != "linux" || runtime.GOARCH != "amd64" {
		return
	}
	const mapOrder = "TestMapOrder"
	args := []string{"-count=1", "-json"}
	stillFails := " still fails\n"
	recorded := reproOf(t, saved[0]).Versions.Go
	sameGo := recorded == runtime.Version()
	if !sameGo {
		t.Logf("The files were saved with %s, and this is %s, whose runs may differ. So a search may renew a failure, "+
			"and the file of %s is only read.", recorded, runtime.Version(), mapOrder)
		args = append(args, "-skip="+mapOrder)
		saved = slices.DeleteFunc(saved, func(file string) bool { return testOf(file) == mapOrder })
		stillFails = " still fails"
	}

	test := simtestCommand(t, moduleWithTests(t, dir), append(args, ".")...)
	events, _ := run(t, test, 1)
	printed := make(map[string]string) // by each test, with its subtests
	for line := range strings.Lines(events) {
		event := unmarshal[struct{ Test, Output string }](t, line)
		name, _, _ := strings.Cut(event.Test, "/")
		printed[name] += event.Output
	}
	for _, file := range saved {
		name := testOf(file)
		repro := reproOf(t, file)
		contains(t, printed[name], filepath.Base(file)+stillFails, repro.Violation.Kind)
		if sameGo && slices.Contains(exactPrograms, name) {
			contains(t, printed[name], "trace hash "+repro.TraceHash.String())
		}
		if name == mapOrder { // the messages of the others are Seedbed's, whose wording may change
			contains(t, printed[name], repro.Violation.Message)
		}
	}
}

// simtestCommand returns go tool simtest for the tests of a module.
func simtestCommand(t *testing.T, module string, args ...string) *exec.Cmd {
	c := exec.CommandContext(t.Context(), "go", append([]string{"tool", "simtest"}, args...)...)
	c.Dir = module
	// The go command that runs this test is the first in PATH. It must not download another one.
	c.Env = append(os.Environ(), "GOTOOLCHAIN=local", "CGO_ENABLED=0")
	return c
}

// moduleWithTests returns a module that has the files of a frozen directory, and requires today's Seedbed.
func moduleWithTests(t *testing.T, dir string) string {
	module := learnerModule(t)
	if err := os.CopyFS(module, os.DirFS(dir)); err != nil {
		t.Fatal(err)
	}
	tests, _ := filepath.Glob(filepath.Join(module, "*_test.go"))
	for _, file := range tests {
		write(t, file, string(seedbedmodule.Translate(read(t, file))))
	}
	return module
}

// buildTests compiles the tests of a frozen directory with today's Seedbed, and returns the path of their program.
func buildTests(t *testing.T, dir string) string {
	program := filepath.Join(t.TempDir(), "frozen.test.exe")
	build := exec.CommandContext(t.Context(), "go", "test", "-c", "-vet=off", "-o", program)
	build.Dir = moduleWithTests(t, dir)
	run(t, build, 0)
	return program
}
