//go:build long || slow

package compatibility_test

import (
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// fixSuffix ends the name of a file in which the releases up to bc56e20e kept the result of a search after a fix.
const fixSuffix = ".fixed"

// openFix checks that the repro file beside such a file opens. Nothing reads the result itself.
func openFix(t *testing.T, file string) {
	if reproOf(t, strings.TrimSuffix(file, fixSuffix)).Violation == nil {
		t.Error("the repro file has no violation")
	}
}

// useFix gives the program of a user's tests a saved failure with the result of its fix. That must neither decide a test
// nor be changed by one.
func useFix(t *testing.T, program, fix string) {
	repro := strings.TrimSuffix(fix, fixSuffix)
	name := filepath.Base(repro)
	work := t.TempDir()
	copied := filepath.Join(work, "testdata", "seedbed", testOf(repro), name)
	write(t, copied, string(read(t, repro)))
	write(t, copied+fixSuffix, string(read(t, fix)))
	test := func(code int, settings ...string) string {
		c := exec.CommandContext(t.Context(), program, "-test.v", "-test.run=^"+testOf(repro)+"$/"+name)
		c.Dir = work
		c.Env = append(c.Environ(), settings...)
		out, _ := run(t, c, code)
		return out
	}

	contains(t, test(0, "FIXED=1"), name+" passes: ")
	contains(t, test(1), name+" still fails\n")
	if string(read(t, copied+fixSuffix)) != string(read(t, fix)) {
		t.Error("a test has changed the result of the fix")
	}
}
