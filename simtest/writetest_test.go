//go:build (long || slow) && unix

package simtest

import (
	"fmt"
	"go/format"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// A userModule is a module outside the repository that requires Seedbed.
type userModule struct {
	t   *testing.T
	dir string
}

func newUserModule(t *testing.T) userModule {
	m := userModule{t, t.TempDir()}
	m.write("go.mod", fmt.Sprintf("module example.com/store\ngo 1.26\nrequire seedbed.example v0.0.0\nreplace seedbed.example => %q\n",
		filepath.Dir(packageDir)))
	m.write("go.sum", readText(t, "../go.sum"))
	return m
}

func readText(t *testing.T, path string) string {
	t.Helper()
	data, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}

func (m userModule) write(name, text string) {
	path := filepath.Join(m.dir, name)
	if err := os.MkdirAll(filepath.Dir(path), 0o777); err != nil {
		m.t.Fatal(err)
	}
	if err := os.WriteFile(path, []byte(text), 0o666); err != nil {
		m.t.Fatal(err)
	}
}

// run returns the output of a line of the shell, which must succeed or fail as wanted.
func (m userModule) run(line string, succeeds bool) string {
	m.t.Helper()
	command := exec.CommandContext(m.t.Context(), "sh", "-c", line)
	command.Dir = m.dir
	command.Env = append(command.Environ(), "GOWORK=off", "TMPDIR="+m.t.TempDir())
	out, err := command.CombinedOutput()
	if succeeds != (err == nil) {
		m.t.Fatalf("%s: got %v:\n%s", line, err, out)
	}
	return string(out)
}

// asTestLine matches the line of a report, with the variables, the new file and the pattern of the test as its groups.
var asTestLine = regexp.MustCompile(`As a test: (SEEDBED_WRITE_TEST=(\S+) \S+) go test .*-run (\S+)`)

func TestFailuresAreWrittenAsTests(t *testing.T) {
	m := newUserModule(t)
	m.write("store_test.go", readText(t, "testdata/written/store_test.go.txt"))
	const build = "go test -mod=mod -tags mine -c -o test"
	m.run(build+" -vet=off", true)

	var written string
	for _, line := range asTestLine.FindAllStringSubmatch(m.run("./test", false), -1) {
		command := line[1] + " ./test -test.run " + line[3]
		m.run(command, true)
		source := readText(t, filepath.Join(m.dir, line[2]))
		formatted, err := format.Source([]byte(source))
		if err != nil || string(formatted) != source {
			t.Errorf("%v: this is not formatted:\n%s", err, source)
		}
		written += source

		again := m.run(command, false)
		if !strings.Contains(again, "want the name of a new file") || readText(t, filepath.Join(m.dir, line[2])) != source {
			t.Errorf("the file was written again:\n%s", again)
		}
		withFix := m.run("FIXED=1 "+strings.Replace(command, line[2], "other_test.go", 1), false)
		if !strings.Contains(withFix, "no test is written") {
			t.Errorf("a run that holds:\n%s", withFix)
		}
	}
	for _, want := range []string{
		`//go:build mine`, `World: +duplicateWorld`, `Subtest: +"two_worlds",\s+Call: +1`,
		`// Needed fault: type receives a duplicate of Input from client \d\.\n\s+s\.Deliver`, `s\.Duplicate\(`,
		`// Needed fault: type crashes.*\n\s+s\.CrashIn\(nodetype, `, `s\.Do\(client\d, history\.Input\{F: history\.Write`,
		`s\.Begin\(client1, \d+\)`, `func\(m numbered\) bool \{ return m\.n == \d+ \}`, `sim_2\.Sent\[any\]\(.*\)\.Kind\("local"\)`,
		`lateNoticeToObserver := s\.Hold\(.*\n\s+s\.Among\(echo, caller\)\.Until\("caller sends notice to observer", `,
	} {
		if !regexp.MustCompile(want).MatchString(written) {
			t.Errorf("no test has %s", want)
		}
	}

	m.run(build, true)
	const newTests = ` ./test -test.v -test.run '[a-z][0-9]+$'`
	withBugs, withFixes := m.run(newTests, false), m.run("FIXED=1"+newTests, true)
	if strings.Count(withBugs, "the script fails\n            linearizability: ") != 2 || !strings.Contains(withBugs, `"in \"order\"\n" does not hold`) {
		t.Errorf("with the bugs:\n%s", withBugs)
	}
	if !regexp.MustCompile(`the script fails\n.*"a notice follows the final one" happened`).MatchString(withBugs) {
		t.Errorf("the script with a condition does not fail:\n%s", withBugs)
	}
	if strings.Count(withFixes, "the run holds") != 4 || !regexp.MustCompile(`has refused the call at \w+_test.go:\d+: `).MatchString(withFixes) {
		t.Errorf("with the fixes:\n%s", withFixes)
	}
	if t.Failed() {
		t.Log(written)
	}
}
