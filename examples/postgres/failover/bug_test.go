package failover

import (
	"os"
	"os/exec"
	"regexp"
	"testing"

	"seedbed.example/simtest"
)

var report = regexp.MustCompile(`(?s)does not serve again.*restarts as a read-only standby[^\n]*needed fault F1` +
	`.*now resolves to the new primary.*on the old primary\): insert into notes [^\n]*SQLSTATE 25006`)

// The search finds the planted bug, and the run that it saves fails in the same way. A report fails its test, so that runs
// in a child process.
func TestBugIsExplained(t *testing.T) {
	if os.Getenv("CHILD") == t.Name() {
		simtest.Run(t, 100, world)
		return
	}
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { os.RemoveAll("testdata/seedbed/" + t.Name()) })
	for _, subtest := range []string{`seed=\d+`, `\S+\.repro\.json`} {
		child := exec.CommandContext(t.Context(), self, "-test.run=^"+t.Name()+"$")
		child.Env = append(os.Environ(), "CHILD="+t.Name(), "BUG=oldprimary")
		output, err := child.CombinedOutput()
		failed := regexp.MustCompile("FAIL: " + t.Name() + "/" + subtest)
		if err == nil || !failed.Match(output) || !report.Match(output) {
			t.Fatalf("got %v, want a failure that matches %q and %q:\n%s", err, failed, report, output)
		}
	}
}
