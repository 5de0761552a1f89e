package billing

import (
	"os"
	"os/exec"
	"regexp"
	"testing"

	"seedbed.example/simtest"
)

// The report of each failure has the commands of Redis that explain it. A report fails its test, so that runs in a child
// process. The shrunk runs are saved under testdata/seedbed; if they no longer fail, the child searches and shrinks again.
func TestFailuresAreExplained(t *testing.T) {
	for _, failure := range []struct {
		name   string
		world  simtest.World
		report []string
	}{
		{"everysec", single("everysec"), []string{
			`redis crashes.*\n.*\.aof is left with .*loses the unsynced write of <.*SET `, `linearizability: `,
		}},
		{"lock", billing(false), []string{
			`SLAVEOF NO ONE`, `have both got invoice`,
			`to redis1: SET invoice-lock .* -> OK`, `to redis[23]: SET invoice-lock .* -> OK`,
		}},
	} {
		t.Run(failure.name, func(t *testing.T) {
			if os.Getenv("CHILD") == t.Name() {
				simtest.Run(t, 200, failure.world)
				return
			}
			self, err := os.Executable()
			if err != nil {
				t.Fatal(err)
			}
			child := exec.CommandContext(t.Context(), self, "-test.run=^"+t.Name()+"$")
			child.Env = append(os.Environ(), "CHILD="+t.Name())
			output, err := child.CombinedOutput()
			t.Logf("%s", output)
			if err == nil {
				t.Fatal("the test passes")
			}
			for _, want := range failure.report {
				if !regexp.MustCompile(want).Match(output) {
					t.Errorf("the report does not match %q", want)
				}
			}
		})
	}
}
