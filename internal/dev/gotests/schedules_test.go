//go:build linux && slow

package gotests

import (
	"compress/gzip"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"seedbed.example/internal/base/prose"
)

const lostUpdate = `package counter

import (
	"sync"
	"testing"
)

func TestCounter(t *testing.T) {
	var mu sync.Mutex
	var done sync.WaitGroup
	value := 0
	for range 2 {
		done.Go(func() {
			mu.Lock()
			old := value
			mu.Unlock()
			mu.Lock()
			value = old + 1
			mu.Unlock()
		})
	}
	done.Wait()
	if value != 2 {
		t.Errorf("got %d, want 2", value)
	}
}
`

// A counterModule is a module with the test lostUpdate, in which a user runs commands.
type counterModule struct {
	*testing.T
	directory string
}

func newCounterModule(t *testing.T, name string) counterModule {
	m := counterModule{t, filepath.Join(t.TempDir(), name)}
	m.write("go.mod", "module counter\n\ngo 1.26\n")
	m.write("counter_test.go", lostUpdate)
	return m
}

func (m counterModule) write(name, text string) {
	m.Helper()
	path := filepath.Join(m.directory, name)
	if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o777), os.WriteFile(path, []byte(text), 0o777)); err != nil {
		m.Fatal(err)
	}
}

// want runs a line of the shell, and checks its exit code and its output.
func (m counterModule) want(code int, pattern, line string) string {
	m.Helper()
	cmd := exec.Command("sh", "-c", line)
	cmd.Dir = m.directory
	output, err := cmd.CombinedOutput()
	if cmd.ProcessState.ExitCode() != code || !regexp.MustCompile("(?s)"+pattern).Match(output) {
		m.Errorf("%s: %v, want exit code %d and %q in:\n%s", line, err, code, pattern, output)
	}
	return string(output)
}

const savedSchedule = "testdata/seedbed/TestCounter/0.schedule"

// search saves the failure of lostUpdate, and returns the text of its schedule.
func (m counterModule) search() string {
	m.Helper()
	m.want(1, "Saved: "+savedSchedule, "seedbed test -vet=off -seeds 200")
	return m.want(0, "", "cat "+savedSchedule)
}

// inVersion returns the text of a saved schedule as the version 5, 6 or 7 has it, with its origin in a comment.
func inVersion(version int, text string) string {
	head := regexp.MustCompile(`^version \d+\n(seed .*)\n(platform .*)\n(sources .*)\n`)
	return head.ReplaceAllString(text, fmt.Sprintf("version %d # $2 $3\n$1\n", version))
}

func TestScheduleFilesWorkOrAreRefused(t *testing.T) {
	m := newCounterModule(t, "counter")
	text := m.search()
	const first = "seed 8\nbubble\n8926615512924965023 1 0 1\n" // as version 1 has it
	wide := "\xff\xfe" + strings.Join(strings.Split(text, ""), "\x00") + "\x00"
	var zipped strings.Builder
	z := gzip.NewWriter(&zipped)
	fmt.Fprint(z, text)
	z.Close()
	const fails = "got 1, want 2"
	damaged := make(map[string]string) // files that one command reads together
	var refusals []string
	for i, test := range []struct {
		text string
		code int
		want string
	}{
		{"\ufeff" + strings.ReplaceAll(text, "\n", " \r\n"), 1, fails},
		{strings.ReplaceAll(first, "\n", "\r\n"), 1, fails},
		{wide, 1, fails},
		{zipped.String(), 1, fails},
		{"", 2, `0.schedule:1: the file is empty`},
		{strings.TrimSuffix(text, "end\n"), 2, `0.schedule:6: the file is truncated`},
		{"seed 8\nbubble\n", 1, fails}, // version 1, truncated
		{"<<<<<<< ours\n" + text, 2, `0.schedule:1: the file has a merge conflict`},
		{"version 3\nseed 8\nprocess 26.12.2026\n", 2, `0.schedule:3: date "26.12.2026": want one like`},
		{"version 3\nseed 8\nlimit 1 2\n", 2, `0.schedule:3: "limit 1 2": want two durations`},
		{"version 4\nseed 8\nprocess 2026-12-26\n", 2, `0.schedule:3: time "2026-12-26": want one like 2026-12-26T12:00:00Z`},
		{"version 4\nseed 8\nskip TestA/b\n", 2, `0.schedule:3: "skip TestA/b": want a name in quotes`},
		{"version 5\nseed 8\npace 0\n", 2, `0.schedule:3: pace "0": want a number from 1 to`},
		{"version 6\nseed 8\ncpu 2000000000\n", 2, `0.schedule:3: cpu "2000000000": want a number from 1 to 4096`},
		{"version 6\nseed 8\ncpu 0\n", 2, `0.schedule:3: cpu "0": want a number from 1 to`},
		{"version 6\nseed 8\n1 1 8 1\n", 2, `0.schedule:3: kind "8": want a number from 0 to 7`},
		{"version 6\nseed 8\n1 1 0 20\n", 2, `0.schedule:3: answer "20": want a number from 0 to 19`},
		{"version 7\nseed 8\n1 1 0 37\n", 2, `0.schedule:3: answer "37": want a number from 0 to 36`},
		{"version 7\nseed 8\nplatform linux/amd64\n", 2, `0.schedule:3: "platform linux/amd64": want`},
		{"version 8\nseed 8\nplatform\n", 2, `0.schedule:3: "platform": want`},
		{"version 9\nanything\n", 2, `0.schedule:1: the schedule has version 9, .* use a newer one`},
		{"seed 8\nbubble\n1 1 4294967296 1\n", 2, `0.schedule:3: kind "4294967296": want a number from 0 to 5`},
		{"seed 8\nbubble\n1 1 0 4294967296\n", 2, `0.schedule:3: answer "4294967296": want a number from 0 to 19`},
	} {
		if test.code == 2 {
			number := fmt.Sprintf("%02d", i)
			damaged[number+"0.schedule"], refusals = test.text, append(refusals, number+test.want)
			continue
		}
		m.want(0, "", "rm -r testdata") // an earlier file may have been renewed beside itself
		m.write(savedSchedule, test.text)
		if output := m.want(test.code, test.want, "seedbed test -vet=off ."); strings.Contains(output, "ok  \t") {
			t.Errorf("with %q the package is ok:\n%s", test.text, output)
		}
	}
	m.want(0, "", "rm -r testdata")
	for name, text := range damaged {
		m.write(filepath.Join(filepath.Dir(savedSchedule), name), text)
	}
	output := m.want(2, strings.Join(refusals, ".*"), "seedbed test -vet=off .")
	if strings.Contains(output, "ok  \t") {
		t.Errorf("with damaged files the package is ok:\n%s", output)
	}
	m.want(1, `FAIL.*0.schedule:3: answer`, `eval "$(seedbed env)" && go test -vet=off .`)
}

func TestSavedSchedulesAreFixedRenewedOrUnknown(t *testing.T) {
	m := newCounterModule(t, "counter")
	original := m.search()
	const test = "seedbed test -vet=off ."

	fixed := strings.Replace(lostUpdate, "value = old + 1", "value += 1 + 0*old", 1)
	m.write("counter_test.go", fixed)
	m.want(0, "0.schedule: fixed", test)

	// The choices of an older version may be for other scheduling points, so they alone show no fix.
	m.write(savedSchedule, inVersion(5, original))
	m.want(0, "0.schedule: fixed.*A search of 300 runs found no failure", test)
	m.write(savedSchedule, original)

	m.write("counter_test.go", strings.Replace(lostUpdate, "if value != 2 {",
		`t.Run("a", func(*testing.T) {}); if t.Run("b", func(*testing.T) {}); false {`, 1))
	m.want(3, "0.schedule: unknown: it may be for a subtest", "seedbed test -vet=off -run Counter/a .")

	// The bug stays, but the delay hits an operation that does not matter.
	moved := strings.Replace(lostUpdate, "done.Go(func() {\n", "done.Go(func() {\nmu.Lock()\nmu.Unlock()\n", 1)
	m.write("counter_test.go", moved)
	m.want(1, "0.schedule: unknown: the schedule no longer applies", `eval "$(seedbed env)" && go test -vet=off .`)
	m.want(1, "got 1, want 2.*0.schedule: renewed.*kept as 0.schedule.old", test)
	m.want(0, regexp.QuoteMeta(original), "cat "+savedSchedule+".old")
	m.want(1, "got 1, want 2.*schedule: "+savedSchedule, test)

	// The fix removes the place of the delay. The second result is not from the cache.
	m.write("counter_test.go", strings.Replace(lostUpdate, "mu.Unlock()\n\t\t\tmu.Lock()", "", 1))
	for range 2 {
		m.want(3, "^unknown\tcounter.*no longer applies.*delete the file: rm "+savedSchedule, test)
	}
	m.want(0, "ok", "seedbed test -vet=off -run Other .")

	// Without a schedule the test runs on real threads, where the bug could strike by chance.
	m.write("counter_test.go", strings.Replace(fixed, "TestCounter", "TestRenamed", 1))
	m.want(3, "no test TestCounter has run", test)
	m.write("tagged_test.go", "//go:build tagged\n\npackage counter\n\nfunc TestCounter(t *testing.T) {}\n")
	m.want(0, "ok", test)
}

func TestScheduleIsNotFixedIfItCouldNotHaveFailed(t *testing.T) {
	m := newCounterModule(t, "counter")
	m.write("counter_test.go", strings.Replace(lostUpdate, "value = old + 1", "value += 1 + 0*old", 1))
	m.write(savedSchedule, "version 3\nseed 0\nprocess 2026-01-01\nrace\nend\n")
	m.want(3, "unknown: it is for a data race, so it needs -race", "seedbed test -vet=off .")

	// Without a choice, nothing shows whether the file still applies.
	m.write("counter_test.go", lostUpdate)
	m.write(savedSchedule, "version 3\nseed 0\nprocess 2026-01-01\nend\n")
	m.want(1, "got 1, want 2", "seedbed test -vet=off .")

	m.want(0, "", "rm -r testdata")
	m.write("counter_test.go", strings.Replace(lostUpdate, "value = old + 1", "value += 1 + 0*old", 1))
	m.write(savedSchedule, "version 3\nseed 0\nprocess 2026-01-01\nend\n")
	m.want(0, "fixed.*A search of 300 runs found no failure", "seedbed test -vet=off .")

	// Neither does a search that can't run the test. This one runs only with the saved schedule.
	m.write("counter_test.go", `package counter

import (
	"os"
	"testing"
)

func TestCounter(t *testing.T) {
	if os.Mkdir(os.Getenv("ONCE"), 0o777) != nil {
		t.Skip("it has run before")
	}
}
`)
	once := "ONCE=" + prose.Quote(filepath.Join(t.TempDir(), "once"))
	m.want(3, "unknown: TestCounter passes with it.*can't be searched: it skips itself", once+" seedbed test -vet=off .")
}

func TestPathsMayHaveSpacesAndQuotes(t *testing.T) {
	m := newCounterModule(t, `my "module's" directory`)
	m.want(1, "Saved: "+savedSchedule, `cp "$(command -v seedbed)" . && ./seedbed test -vet=off -seeds 200`)
	m.want(1, "schedule: "+savedSchedule, `
		export GOCACHE="$(go env GOCACHE)" XDG_CACHE_HOME=`+prose.Quote(filepath.Join(t.TempDir(), "Ann's cache"))+`
		eval "$(seedbed env)" && go test -vet=off`)
}

func TestOnlyItsPlatformCallsAScheduleFixed(t *testing.T) {
	m := newCounterModule(t, "counter")
	// The variable stands for what differs between two platforms.
	source := strings.NewReplacer(`"sync"`, `"os"; "sync"`, "value != 2", `value != 2 && os.Getenv("OTHER") == ""`).Replace(lostUpdate)
	m.write("counter_test.go", source)
	foreign := regexp.MustCompile(`platform \S+`).ReplaceAllString(m.search(), "platform linux/riscv64")

	const test = "OTHER=1 seedbed test -vet=off -v ."
	var output string
	for _, text := range []string{inVersion(7, foreign), foreign} {
		m.write(savedSchedule, text)
		output += m.want(3, "unknown: the code has not changed, .* saved on linux/riscv64", test)
	}
	m.write("counter_test.go", source+"// edited\n")
	output += m.want(0, "not reproduced on linux/.* saved on linux/riscv64", test)
	if strings.Contains(output, "fixed") {
		t.Errorf("the failure is called fixed:\n%s", output)
	}
}
