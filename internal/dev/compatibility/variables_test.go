package compatibility_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"seedbed.example/internal/dev/compatibility"
	"seedbed.example/simtest"
)

// compareVariables runs this test with each variable, and makes it fail for those that are about failures.
func TestIdleServer(t *testing.T) {
	world := holding
	if os.Getenv("IDLE_SERVER_FAILS") != "" {
		world = failing
	}
	simtest.Run(t, simtest.Seeds(2), world)
}

// compareVariables checks that each variable is still read: a good value is accepted, and a bad one is refused.
func compareVariables(t *testing.T, file string) {
	dir := t.TempDir()
	program, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	test := func(code int, settings ...string) string {
		c := exec.CommandContext(t.Context(), program, "-test.run=^TestIdleServer$", "-test.v")
		c.Dir, c.Env = dir, append(os.Environ(), settings...)
		out, _ := run(t, c, code)
		return out
	}
	var names []string
	for _, v := range []struct{ name, good, bad string }{
		{"SEEDBED_SEED", "7", "seven"},
		{"SEEDBED_FROM", "7", "seven"},
		{"SEEDBED_SEEDS", "3", "0"},
		{"SEEDBED_FOR", "200ms", "long"},
		{"SEEDBED_SET", "clients=2 operations=10", "clients"},
		{"SEEDBED_IGNORE", "^liveness: ", "("},
		{"SEEDBED_STRATEGY", "pct", "luck"},
		{"SEEDBED_DOCTOR", "2", "0"},
	} {
		contains(t, test(0, v.name+"="+v.good), "--- PASS: TestIdleServer")
		contains(t, test(1, v.name+"="+v.bad), v.name)
		names = append(names, v.name)
	}

	test(0, "SEEDBED_DOCTOR=1", "SEEDBED_FROM=7", "SEEDBED_DOCTOR_OUT=doctor.txt")
	contains(t, string(read(t, filepath.Join(dir, "doctor.txt"))), "seedbed-doctor 7 ")
	const fails, small = "IDLE_SERVER_FAILS=yes", "SEEDBED_SET=faults=calm operations=2"
	test(0, fails, small, "SEEDBED_HUNTS=2")
	test(1, fails, small, "SEEDBED_TRACE=trace.jsonl")
	contains(t, string(read(t, filepath.Join(dir, "trace.jsonl"))), `"kind":"boot"`)
	// The test does not import the client of a fleet. The module fleet has a test that does.
	contains(t, test(1, "SEEDBED_FLEET=embedded://127.0.0.1:0"), "seedbed.example/fleet")
	names = append(names, "SEEDBED_DOCTOR_OUT", "SEEDBED_TRACE", "SEEDBED_HUNTS", "SEEDBED_FLEET")
	compatibility.Offers(t, file, names)
}

// The command test parses its flags itself, so that they are not among those of interface/flags.txt.
func TestFlagsAndVariableOfTheTestCommand(t *testing.T) {
	dir := copyOf(t, frozen+"/ebdbc4f/schedules")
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
