package shop

import (
	"os"
	"os/exec"
	"regexp"
	"testing"

	"seedbed.example/scenarios"
	"seedbed.example/simtest"
)

// The planted bugs are negative controls: they show that the workload and the checks of TestOrders can find something.
var bugs = []struct{ name, violation, report string }{
	{"lostupdate", "stock and orders don't add up to 10", `(?s)No fault is needed` +
		`.*select stock from items where name = '\w+' -> 10.*select stock from items where name = '\w+' -> 10` +
		`.*update items set stock = \d .*waits for a row.*commit.*commit`},
	{"retry", "an order is booked twice", `(?s)insert into orders .*just after its commit.*insert into orders `},
	{"dualwrite", "lost event", `insert into orders .*\n.*: commit\n(?s:.*)orders\d (crashes|exits)`},
}

// The default search finds each bug. Unlike simtest.Run, Scenario.Run returns a violation, and does not shrink it.
func TestBugsAreFound(t *testing.T) {
	for _, bug := range bugs {
		t.Run(bug.name, func(t *testing.T) {
			t.Setenv("BUG", bug.name)
			scenario := scenarios.New("shop", world)
			for seed := range uint64(seeds) {
				result, err := scenario.Run(t.Context(), scenarios.Config{Seed: seed})
				if err != nil {
					t.Fatal(err)
				}
				for _, v := range result.Violations { // a bug can break other promises too
					t.Logf("seed %d: %s", seed, v.Message)
					if v.Kind == bug.violation {
						return
					}
				}
			}
			t.Errorf("none of %d seeds has the violation %q", seeds, bug.violation)
		})
	}
}

// The report of each bug has the SQL that explains it. A report fails its test, so that runs in a child process. The
// shrunk runs are saved under testdata/seedbed; without them, the child searches and shrinks again.
func TestBugsAreExplained(t *testing.T) {
	for _, bug := range bugs {
		t.Run(bug.name, func(t *testing.T) {
			if os.Getenv("CHILD") == t.Name() {
				simtest.Run(t, seeds, world)
				return
			}
			self, err := os.Executable()
			if err != nil {
				t.Fatal(err)
			}
			child := exec.CommandContext(t.Context(), self, "-test.run=^"+t.Name()+"$")
			child.Env = append(os.Environ(), "CHILD="+t.Name(), "BUG="+bug.name)
			output, err := child.CombinedOutput()
			t.Logf("%s", output)
			if err == nil {
				t.Fatal("the test passes with the bug")
			}
			for _, want := range []string{bug.violation, bug.report} {
				if !regexp.MustCompile(want).Match(output) {
					t.Errorf("the report does not match %q", want)
				}
			}
		})
	}
}
