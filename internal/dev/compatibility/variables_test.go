//go:build long || slow

package compatibility_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"seedbed.example/internal/dev/compatibility"
	"seedbed.example/simtest"
)

// TestVariablesRemain runs this test with each variable, and makes it fail for those that are about failures.
func TestIdleServer(t *testing.T) {
	world := holding
	if os.Getenv("IDLE_SERVER_FAILS") != "" {
		world = failing
	}
	simtest.Run(t, simtest.Seeds(2), world)
}

// Each variable is still read: a good value is accepted, and a bad one is refused.
func TestVariablesRemain(t *testing.T) {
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
		{"SEEDBED_SEED_HASH", "9ac30fcf", "seven"},
		{"SEEDBED_FROM", "7", "seven"},
		{"SEEDBED_SEEDS", "3", "0"},
		{"SEEDBED_FOR", "200ms", "long"},
		{"SEEDBED_SHRINK_FOR", "200ms", "long"},
		{"SEEDBED_SET", "clients=2 operations=10", "clients"},
		{"SEEDBED_IGNORE", "^liveness: ", "("},
		{"SEEDBED_STRATEGY", "pct", "luck"},
		{"SEEDBED_DOCTOR", "2", "0"},
		{"SEEDBED_KEEP_GOING", "1", "perhaps"},
		{"SEEDBED_SABOTAGE", "down", "everything"},
	} {
		contains(t, test(0, v.name+"="+v.good), "--- PASS: TestIdleServer")
		contains(t, test(1, v.name+"="+v.bad), v.name)
		names = append(names, v.name)
	}

	const withDepth = "SEEDBED_STRATEGY=pct" // the default search has no depth
	contains(t, test(0, withDepth, "SEEDBED_DEPTH=2"), "--- PASS: TestIdleServer")
	contains(t, test(1, withDepth, "SEEDBED_DEPTH=deep"), "SEEDBED_DEPTH")
	names = append(names, "SEEDBED_DEPTH")

	test(0, "SEEDBED_DOCTOR=1", "SEEDBED_FROM=7", "SEEDBED_DOCTOR_OUT=doctor.txt")
	contains(t, string(read(t, filepath.Join(dir, "doctor.txt"))), "seedbed-doctor 7 ")
	test(0, "SEEDBED_COUNTS=counts.jsonl")
	contains(t, string(read(t, filepath.Join(dir, "counts.jsonl"))), "TestIdleServer")
	names = append(names, "SEEDBED_COUNTS")
	const fails, small = "IDLE_SERVER_FAILS=yes", "SEEDBED_SET=faults=calm operations=2"
	test(0, fails, small, "SEEDBED_HUNTS=2")
	test(1, fails, small, "SEEDBED_TRACE=trace.jsonl", "SEEDBED_SUMMARY=summary.md", "SEEDBED_DISKS=disks")
	contains(t, string(read(t, filepath.Join(dir, "summary.md"))), "TestIdleServer", "nothing is stored")
	if _, err := os.Stat(filepath.Join(dir, "disks")); err != nil {
		t.Error(err)
	}
	contains(t, string(read(t, filepath.Join(dir, "trace.jsonl"))), `"kind":"boot"`)
	saved := savedFailures(t, dir)[0]
	contains(t, test(1, fails, "SEEDBED_REPLAY="+saved), "nothing is stored")
	contains(t, test(1, fails, "SEEDBED_REPLAY="+saved, "SEEDBED_GREP=nowhere"), `"nowhere"`)
	names = append(names, "SEEDBED_GREP")
	contains(t, test(1, "SEEDBED_REPLAY=missing.repro.json"), "missing.repro.json")
	// The tests of simtest write a test with this one, which takes the source of their package.
	contains(t, test(1, "SEEDBED_WRITE_TEST=written_test.go"), "SEEDBED_WRITE_TEST", "SEEDBED_REPLAY")
	names = append(names, "SEEDBED_REPLAY", "SEEDBED_WRITE_TEST")
	// The test does not import the client of a fleet. The module fleet has a test that does.
	contains(t, test(1, "SEEDBED_FLEET=embedded://127.0.0.1:0"), "seedbed.example/fleet")
	names = append(names, "SEEDBED_DOCTOR_OUT", "SEEDBED_TRACE", "SEEDBED_HUNTS", "SEEDBED_FLEET", "SEEDBED_SUMMARY", "SEEDBED_DISKS")
	contains(t, test(1, "SEEDBED_SEED=7", "SEEDBED_DEBUG=server"), "SEEDBED_DEBUG=server: the world has no Program")
	// These are only accepted here. The tests of the test command, integrations/postgres and sim/redis use them.
	for _, name := range []string{"SEEDBED_SCHEDULE", "SEEDBED_POSTGRES", "SEEDBED_REDIS"} {
		if out := test(0, name+"=somewhere"); strings.Contains(out, name) {
			t.Errorf("%s is not accepted:\n%s", name, out)
		}
	}
	names = append(names, "SEEDBED_DEBUG", "SEEDBED_SCHEDULE", "SEEDBED_POSTGRES", "SEEDBED_REDIS")
	// This one has an effect only on builds for arm64, which internal/realcode/overlay tests.
	if out := test(0, "SEEDBED_LIKE_AMD64=0"); strings.Contains(out, "SEEDBED_LIKE_AMD64") {
		t.Errorf("SEEDBED_LIKE_AMD64 is not accepted:\n%s", out)
	}
	names = append(names, "SEEDBED_LIKE_AMD64")
	compatibility.Offers(t, root, "variables.txt", names)
}
