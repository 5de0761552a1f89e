//go:build linux

package seedbed_test

import (
	"io/fs"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"
)

// checks is a script like .ci/slow. Each step notes that it has reached its end.
const checks = `set -euo pipefail
. .ci/steps
first=(broken)
rest=(good:a/b killed)
# This presses Ctrl-C, and survives it as go test does.
interrupt() { bash -c 'trap "exit 1" INT; kill -INT 0' || true; }
step_broken() { ${BEFORE:-}; test -e .git/repaired; echo broken >>.git/ended; }
step_good() { echo "$1" >>.git/ended; }
step_killed() { test -e .git/repaired || { kill -KILL $$; exit; }; echo killed >>.git/ended; }
main "$@"
`

func TestStepsOfCIGoOnAfterAFailureAndCanBeContinued(t *testing.T) {
	// Children inherit that a signal is ignored, as it is in a background job, but not that it has a handler.
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, os.Interrupt)
	defer signal.Stop(signals)

	dir := t.TempDir()
	steps, err := os.ReadFile(".ci/steps") // here, so that go test knows that the result depends on it
	if err != nil {
		t.Fatal(err)
	}
	const prepare = `cd "$0"; mkdir .ci; echo "$1" >.ci/checks; echo "$2" >.ci/steps
		export GIT_CONFIG_GLOBAL=/dev/null
		git init -q; git add .; git -c user.name=a -c user.email=a@example.com commit -qm a`
	if output, err := exec.Command("bash", "-ec", prepare, dir, checks, string(steps)).CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, output)
	}
	for _, c := range []struct {
		script string
		code   int
		ended  string
		output string
	}{
		{"bash .ci/checks --list", 0, "", "broken\ngood:a/b\nkilled\n"},
		{"bash .ci/checks brokn", 2, "", `no step "brokn"`},
		{"bash .ci/checks broken good:a/b", 1, "a/b", "FAILED: broken\n"},
		{"bash .ci/checks good:a/b", 0, "a/b", "\npassed: good:a/b\n"},
		{"bash .ci/checks broken", 1, "", "== broken took "},
		{"bash .ci/checks", 1, "a/b", "Not finished: killed\nFAILED: broken\n"},
		{"bash .ci/checks --continue", 1, "", "FAILED: broken\n"},
		{"touch .git/repaired new; bash .ci/checks --continue", 0, "broken killed", "work tree has now: good:a/b\n"},
		{"bash .ci/checks", 0, "a/b broken killed", "\n\nall checks passed"},
		{"BEFORE=false bash .ci/checks broken; bash .ci/checks --continue", 0, "broken", "\n\nall checks passed"},
		{"BEFORE=interrupt exec bash .ci/checks", 130, "", "Not finished: broken good:a/b killed\n"},
		{"BEFORE=interrupt exec bash .ci/checks broken good:a/b", 130, "", ""},
	} {
		cmd := exec.CommandContext(t.Context(), "bash", "-c", ": >.git/ended; "+c.script)
		cmd.Dir = dir
		cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true} // the group that gets the signal
		output, _ := cmd.CombinedOutput()
		text, err := os.ReadFile(filepath.Join(dir, ".git", "ended"))
		if err != nil {
			t.Fatal(err)
		}
		ended := strings.Join(slices.Sorted(strings.FieldsSeq(string(text))), " ")
		code := cmd.ProcessState.ExitCode()
		if code != c.code || ended != c.ended || !strings.Contains(string(output), c.output) {
			t.Errorf("got the exit code %d and the steps %q, want %+v:\n%s", code, ended, c, output)
		}
	}
}

// go test accepts a pattern that matches nothing. So after a test is renamed, a step would silently leave it out, or run
// it although it takes minutes there.
func TestPatternsOfCINameTests(t *testing.T) {
	names := namesOfTests(t)
	argument := regexp.MustCompile(`(?:-run |-skip |_tests=)['"]?([^'" \n]+)`)
	alternative := regexp.MustCompile(`(?:[^|(]|\([^)]*\))+`)
	for _, script := range []string{".ci/run", ".ci/slow", ".ci/toolchains"} {
		text, err := os.ReadFile(script)
		if err != nil {
			t.Fatal(err)
		}
		for _, match := range argument.FindAllStringSubmatch(string(text), -1) {
			ofTests, _, _ := strings.Cut(match[1], "/")
			for _, pattern := range alternative.FindAllString(ofTests, -1) {
				if pattern == "^$" || strings.HasPrefix(pattern, "$") { // no test, or a variable
					continue
				}
				if !slices.ContainsFunc(names, regexp.MustCompile(pattern).MatchString) {
					t.Errorf("%s: no test matches %s", script, pattern)
				}
			}
		}
	}
}

// namesOfTests returns those of all modules.
func namesOfTests(t *testing.T) (names []string) {
	declaration := regexp.MustCompile(`(?m)^func (Test\w+)`)
	err := filepath.WalkDir(".", func(path string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && (entry.Name() == "testdata" || entry.Name() == ".git"):
			return fs.SkipDir
		case !strings.HasSuffix(path, "_test.go"):
			return nil
		}
		source, err := os.ReadFile(path)
		for _, match := range declaration.FindAllSubmatch(source, -1) {
			names = append(names, string(match[1]))
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return names
}
