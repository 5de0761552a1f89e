package shardkv

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// found has the patches of bugs/ that the tests find within their seeds, with a part of what they report.
var found = map[string]string{
	"accept-is-no-promise":  `"a vote is kept"`,
	"ballot-used-twice":     `"a ballot is used once"`,
	"last-record-rots":      "a bit flipped",
	"leader-counts-twice":   "round trip",
	"no-sync-at-start":      "if it lost power now",
	"promise-before-sync":   `"a promise is kept"`,
	"restart-forgets-lease": `"a vote is kept"`,
}

func TestInvariantsFindTheBugs(t *testing.T) {
	seedbed, err := exec.Command("go", "list", "-m", "-f", "{{.Dir}}", "seedbed.example").Output()
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS(".")); err != nil {
		t.Fatal(err)
	}
	run := func(args ...string) (string, error) {
		command := exec.Command(args[0], args[1:]...)
		command.Dir, command.Env = dir, append(os.Environ(), "SEEDBED_INTERNAL_NO_SHRINKING=1")
		output, err := command.CombinedOutput()
		return string(output), err
	}
	mustRun := func(args ...string) {
		output, err := run(args...)
		if err != nil {
			t.Fatalf("%v: %v\n%s", args, err, output)
		}
	}
	mustRun("go", "mod", "edit", "-replace", "seedbed.example="+strings.TrimSpace(string(seedbed)))
	for bug, want := range found {
		patch := "bugs/" + bug + ".patch"
		mustRun("git", "apply", patch)
		output, err := run("go", "test", "-vet=off", "-run", "^TestGroup$", "./kv")
		if err == nil || !strings.Contains(output, want) {
			t.Errorf("%s: want a failure with %s:\n%.2000s", bug, want, output)
		}
		mustRun("git", "apply", "--reverse", patch)
		if err := os.RemoveAll(filepath.Join(dir, "kv", "testdata")); err != nil {
			t.Fatal(err)
		}
	}
}
