//go:build long || slow

package compatibility_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"seedbed.example/internal/dev/compatibility"
)

// The command test parses its flags itself, so that they are not among those of interface/flags.txt.
func TestFlagsAndVariableOfTheTestCommand(t *testing.T) {
	dir := compatibility.Unpack(t, root, "ebdbc4f/schedules")
	if err := os.RemoveAll(filepath.Join(dir, "testdata")); err != nil {
		t.Fatal(err)
	}
	c := exec.CommandContext(t.Context(), "seedbed", "test", "-count=20", "-run", "TestAnswer", ".")
	c.Dir, c.Env = dir, append(os.Environ(), "SEEDBED_SEED=7000")
	out, _ := run(t, c, 1)
	contains(t, out, "SEEDBED_SEED=70")

	seedbed(t, dir, 1, "test", "-seeds", "1000", "--from=5000", "-run", "TestCounter", ".")
	saved, _ := filepath.Glob(filepath.Join(dir, "testdata", "seedbed", "TestCounter", "*.schedule"))
	if len(saved) != 1 {
		t.Fatalf("the search has saved %v, want one schedule", saved)
	}
	if seed, _ := strconv.Atoi(strings.TrimSuffix(filepath.Base(saved[0]), ".schedule")); seed < 5000 || seed >= 6000 {
		t.Errorf("the search has saved %s, want a seed from 5000 to 5999", saved[0])
	}
}

func TestScheduleOfAVariable(t *testing.T) {
	dir := compatibility.Unpack(t, root, "723366e1/schedules")
	elsewhere := filepath.Join(dir, "elsewhere") // where the test does not find it by itself
	if err := os.Rename(filepath.Join(dir, "testdata", "seedbed", "TestCounter"), elsewhere); err != nil {
		t.Fatal(err)
	}
	c := exec.CommandContext(t.Context(), "seedbed", "test", "-vet=off", "-run", "TestCounter", ".")
	c.Dir = dir
	c.Env = append(os.Environ(), "SEEDBED_SCHEDULE="+filepath.Join(elsewhere, "0.schedule"))
	out, _ := run(t, c, 1)
	contains(t, out, "got 1, want 2")
}

// With -json, the results of a search are attributes of the tests.
func TestAttributesOfTheTestCommandRemain(t *testing.T) {
	var facts []string
	for flags, code := range map[string]int{"-seeds 3": 3, "-seeds 3 -for 1h -leaks -run Leak": 1} {
		dir := copyOf(t, "testdata/attributes")
		write(t, filepath.Join(dir, "go.mod"), "module example.com/attributes\n\ngo 1.26\n")
		out, _ := seedbed(t, dir, code, strings.Fields("test -json -vet=off "+flags+" .")...)
		for line := range strings.Lines(out) {
			event := unmarshal[struct{ Action, Test, Key, Value string }](t, line)
			if event.Action != "attr" {
				continue
			}
			fact := flags + ": " + event.Test + " " + event.Key
			if slices.Contains([]string{"seedbed.failure", "seedbed.note"}, event.Key) { // their values are names
				fact += " " + event.Value
			}
			facts = append(facts, fact)
		}
	}
	compatibility.Offers(t, root, "test.txt", facts)
}
