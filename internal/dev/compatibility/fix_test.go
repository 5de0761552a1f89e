package compatibility_test

import (
	"errors"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"seedbed.example/internal/pipeline/store"
)

// openFix checks that the result of a fix is read whole, and still belongs to the repro file beside it. Its checksum is
// that of the repro as Seedbed writes it, so one more field there would make a test ignore the fix.
func openFix(t *testing.T, file string) {
	fix, err := store.OpenFix(file)
	if err != nil {
		t.Fatal(err)
	}
	written := filepath.Join(t.TempDir(), "written")
	if err := fix.SaveAs(written); err != nil {
		t.Fatal(err)
	}
	checkWhole(t, "", decode(t, read(t, file)), decode(t, read(t, written)))

	repro := reproOf(t, strings.TrimSuffix(file, store.FixSuffix))
	if repro.Checksum() != fix.Of {
		t.Errorf("the repro file has the checksum %v, but its fix is for %v", repro.Checksum(), fix.Of)
	}
}

// useFix gives the program of a user's tests a saved failure with the result of its fix. The corrected code must have the
// runs that it had then, and need no search. If the bug returns, the result must be removed.
func useFix(t *testing.T, program, fix string) {
	repro := strings.TrimSuffix(fix, store.FixSuffix)
	name := filepath.Base(repro)
	work := t.TempDir()
	copied := filepath.Join(work, "testdata", "seedbed", testOf(repro), name)
	write(t, copied, string(read(t, repro)))
	write(t, copied+store.FixSuffix, string(read(t, fix)))
	test := func(code int, settings ...string) string {
		c := exec.CommandContext(t.Context(), program, "-test.v", "-test.run=^"+testOf(repro)+"$/"+name)
		c.Dir = work
		c.Env = append(c.Environ(), settings...)
		out, _ := run(t, c, code)
		return out
	}

	// Only the architecture that has saved a failure calls it fixed.
	if strings.HasSuffix(reproOf(t, repro).Versions.Platform, "/"+runtime.GOARCH) {
		contains(t, test(0, "FIXED=1"), name+" passes now", "That search was made earlier, and its own runs are the same as then")
		if string(read(t, copied+store.FixSuffix)) != string(read(t, fix)) {
			t.Error("the test that passes has written the result of the fix again")
		}
	}

	contains(t, test(1), name+" still fails\n")
	if _, err := os.Stat(copied + store.FixSuffix); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("the failure is back, but the result of its fix has not been removed: %v", err)
	}
}
