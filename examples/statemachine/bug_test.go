package statemachine

import (
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"
)

// With the bug, the state machine fails in a few steps, and its command repeats that elsewhere.
func TestBugIsFoundAndShrunk(t *testing.T) {
	output := runWithBug(t, "-rapid.seed=1")
	actions := regexp.MustCompile(`draw action: "(\w+)"`).FindAllString(output, -1)
	if len(actions) != 4 {
		t.Errorf("%d actions, want a fault, a put, its end and a read:\n%s", len(actions), output)
	}
	for _, want := range []string{"differs from the model", "How it happened:", "to a (lost)"} {
		if !strings.Contains(output, want) {
			t.Errorf("missing: %s\n%s", want, output)
		}
	}
	command := regexp.MustCompile(`Run again: go test .* (-rapid.seed=\d+)\n`).FindStringSubmatch(output)
	if command == nil {
		t.Fatalf("no command has the seed:\n%s", output)
	}
	if again := runWithBug(t, command[1], "-rapid.shrinktime=0"); !strings.Contains(again, "failed after 0 tests") {
		t.Errorf("%s does not begin with the failure:\n%s", command[1], again)
	}
}

// runWithBug returns the output of TestStore in an empty directory.
func runWithBug(t *testing.T, flags ...string) string {
	t.Helper()
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	test := exec.CommandContext(t.Context(), self, append([]string{"-test.run=^TestStore$", "-bug"}, flags...)...)
	test.Dir = t.TempDir()
	output, err := test.CombinedOutput()
	if err == nil {
		t.Fatalf("the test passes with the bug:\n%s", output)
	}
	return string(output)
}
