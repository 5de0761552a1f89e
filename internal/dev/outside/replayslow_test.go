//go:build linux && slow

package outside

import (
	"fmt"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// countingFlawsTest prints a line for each run.
const countingFlawsTest = `package counted

import (
	"os"
	"testing"

	"seedbed.example/examples/flaws"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/simtest"
)

func TestFlaw(t *testing.T) {
	for _, f := range flaws.All {
		t.Run(f.Name, func(t *testing.T) {
			simtest.Run(t, 1, func(w *sim.World) scenarios.Setup {
				runs, _ := os.OpenFile("runs", os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o666)
				defer runs.Close()
				runs.WriteString("run\n")
				return f.Flawed(w)
			})
		})
	}
}
`

// moduleWith returns a new module with a test file.
func moduleWith(t *testing.T, test string) string {
	dir := emptyDirectory(t)
	write(t, filepath.Join(dir, "own_test.go"), test)
	write(t, filepath.Join(dir, "go.mod"),
		"module example.com/own\ngo 1.26\nrequire seedbed.example v0.0.0\nreplace seedbed.example => ../seedbed\n")
	run(t, dir, "cp ../seedbed/go.sum .; go list -mod=mod -test .", 0)
	return dir
}

// lineOf returns what follows a label in a report.
func lineOf(t *testing.T, report, label string) string {
	t.Helper()
	found := regexp.MustCompile(`(?m)^ *` + label + `: +(.*)$`).FindStringSubmatch(report)
	if found == nil {
		t.Fatalf("no line begins with %q:\n%s", label, report)
	}
	return found[1]
}

func TestRunAgainMakesTheReportedRunOnce(t *testing.T) {
	dir := moduleWith(t, countingFlawsTest)
	stored, _ := filepath.Glob(filepath.Join(clone(), "examples/flaws/testdata/*.repro.json"))
	if len(stored) == 0 {
		t.Fatal("examples/flaws has no stored runs")
	}
	step := regexp.MustCompile(`(?m)^ +\d+ +[\d.]+\S*s (!!|  ) \S+ \S+`)
	for _, path := range stored {
		name := strings.TrimSuffix(filepath.Base(path), ".repro.json")
		t.Run(name, func(t *testing.T) {
			const script = "rm -rf testdata; mkdir -p testdata/seedbed/TestFlaw/%[1]s; cp %[2]s $_; go test -run '^TestFlaw$/^%[1]s$'"
			report := run(t, dir, fmt.Sprintf(script, name, path), 1, "still fails")
			again := run(t, dir, "rm runs; "+lineOf(t, report, "Run again"), 1, "It is the run that was saved, with the trace hash")
			runs := read(t, filepath.Join(dir, "runs"))
			if runs != "run\n" {
				t.Errorf("the command has made %d runs", strings.Count(runs, "\n"))
			}
			steps := func(text string) string {
				return strings.Join(strings.Fields(strings.Join(step.FindAllString(text, -1), " ")), " ")
			}
			if steps(report) == "" || steps(again) != steps(report) {
				t.Errorf("the report has\n%s\nand its command\n%s", report, again)
			}
		})
	}
}

func TestDelveStopsBeforeAStep(t *testing.T) {
	dir := moduleWith(t, read(t, filepath.Join(clone(), "internal/dev/browser/testdata/token/token_test.go")))
	report := run(t, dir, installDelve+"; SEEDBED_IGNORE=attempts go test", 1)
	for _, c := range []struct {
		step             int
		says, changes    string // in the report
		function, fields string
		values           string // before those changes
	}{
		{2, "keeper receives Ask", "holder none → a, latest 0 → 1", "(*keeper).Receive", "k.holder k.latest from", "0 0 2"},
		{6, "b fires timer ask", "attempts 0 → 1", "(*asker).ask", "a.attempts a.holds", "0 false"},
		{8, "b receives Granted", "holds false → true", "(*asker).Receive", "a.attempts a.holds", "1 false"},
	} {
		if !regexp.MustCompile(fmt.Sprintf(` %d .* %s.*\n(.*\|.*\n)? +%s\n`, c.step, c.says, c.changes)).MatchString(report) {
			t.Fatalf("want the step %+v in\n%s", c, report)
		}
		line := regexp.MustCompile(`DEBUG=\d+`).ReplaceAllString(lineOf(t, report, "Debug"), fmt.Sprint("DEBUG=", c.step))
		var commands string
		for field := range strings.FieldsSeq(c.fields) {
			commands += "print " + field + "\n"
		}
		output := inDelve(t, dir, line, commands, 1)
		_, session, stopped := strings.Cut(output, "> example.com/own."+c.function)
		var values []string
		for _, printed := range regexp.MustCompile(`(?m)^(?:\(dlv\) )?(\d+|true|false)\r?$`).FindAllStringSubmatch(session, -1) {
			values = append(values, printed[1])
		}
		if !stopped || strings.Join(values, " ") != c.values {
			t.Errorf("step %d: want %s in %s:\n%s", c.step, c.values, c.function, output)
		}
	}

	// An editor starts the debugger itself, with the same variables.
	const ofEditor = "SEEDBED_DEBUG=7 SEEDBED_REPLAY=$(ls testdata/seedbed/*/*) dlv test -- -test.run TestToken"
	inDelve(t, dir, ofEditor, "continue\nstep\nstep\nprint from\n", 0, `own\.\(\*keeper\)\.Receive`, `(?m)^(\(dlv\) )?3\r?$`)
}

const installDelve = "go install github.com/go-delve/delve/cmd/dlv@v1.27.2"

// inDelve runs a line that opens Delve, and types commands there. The command script gives it a terminal.
func inDelve(t *testing.T, dir, line, commands string, code int, patterns ...string) string {
	t.Helper()
	write(t, filepath.Join(dir, "debug.sh"), line)
	write(t, filepath.Join(dir, "commands"), commands+"quit\n")
	return run(t, dir, "DELVE_PAGER=cat script -qec 'bash debug.sh' /dev/null <commands", code, patterns...)
}
