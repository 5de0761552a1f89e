package schedules

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"seedbed.example/internal/guest/overlay"
)

// build compiles the tests of a package in testdata with the overlay.
func build(t *testing.T, name string, flags ...string) *Binary {
	t.Helper()
	toolchain, err := overlay.Prepare(t.Context(), ".")
	if err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(t.TempDir(), name+".test")
	args := append([]string{"-c", "-o=" + path}, flags...)
	if output, err := toolchain.Command(t.Context(), "test", append(args, "./testdata/"+name)...).CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, output)
	}
	return &Binary{Path: path}
}

// search looks for a failure of a test, which must have few choices with texts that match.
func search(t *testing.T, b *Binary, name, failure string, choices ...string) {
	t.Helper()
	b.Args = []string{"-test.run=^" + name + "$"}
	report, err := (&Search{Binary: b, Seeds: 2000}).Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	f := report.Failure
	if f == nil || f.Schedule == nil {
		t.Errorf("%s: got %+v, want a failure", name, f)
		return
	}
	t.Logf("%s: seed %d, %d choices shrunk to %d", name, f.Seed, f.Before, len(f.Schedule.Choices))
	if f.Test != name || !strings.Contains(f.Output, failure) {
		t.Errorf("%s: %s failed with %s, want %q", name, f.Test, f.Output, failure)
	}
	if len(f.Schedule.Choices) > len(choices) {
		t.Errorf("%s: got %q, want %d choices", name, f.Schedule.Format(), len(choices))
		return
	}
	for i, c := range f.Schedule.Choices {
		if !regexp.MustCompile(choices[i]).MatchString(c.Text) {
			t.Errorf("%s: choice %d is %q, want one like %q", name, i+1, c.Text, choices[i])
		}
	}
}

func TestSearchFindsOrderOfGoroutines(t *testing.T) {
	b := build(t, "bugs")
	const waits = `(the test|the .*goroutine started at bugs_test.go:\d+) waits until the others have run`
	search(t, b, "TestLostUpdate", "got 1, want 2", waits, waits)
	search(t, b, "TestDeadlock", "deadlock", waits, waits)
	search(t, b, "TestMissedWakeup", "deadlock", `<-wake\n.*the test waits`)
	search(t, b, "TestSendOnClosedChannel", "send on closed channel", waits, waits)
	search(t, b, "TestDroppedValue", "want 3", waits)
	search(t, b, "TestCloseTwice", "close of closed channel", `closed.Store\(true\)\n.*`+waits)
}

// A goroutine that waits for another without blocking lets it run.
func TestSearchFindsNothingInCorrectTest(t *testing.T) {
	b := build(t, "bugs")
	b.Args = []string{"-test.run=TestSpin"}
	report, err := (&Search{Binary: b, Seeds: 500}).Run(t.Context())
	if err != nil || report.Failure != nil || report.Runs != 500 {
		t.Errorf("got %+v, %v, want 500 runs without a failure", report, err)
	}
}

func TestSearchSaysWhichTestsCanNotRunInABubble(t *testing.T) {
	b := build(t, "plain")
	b.Args = []string{"-test.skip=TestSleepsTooShort"}
	report, err := (&Search{Binary: b, Seeds: 20}).Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	want := map[string]string{
		"TestProgram":          "it waits for another program",
		"TestSometimesProgram": "with seed N it waits for another program",
		"TestNetwork":          "it waits for a network connection or a pipe",
		"TestServerOfPackage":  "it waits for a goroutine that was started before it",
	}
	for test, reason := range report.Excluded { // what a seed does depends on the version of Go
		report.Excluded[test] = regexp.MustCompile(`\d+`).ReplaceAllString(reason, "N")
	}
	if diff := cmp.Diff(want, report.Excluded); diff != "" {
		t.Errorf("excluded tests (-want +got):\n%s", diff)
	}
	if report.Failure != nil || report.Tests != 5 {
		t.Errorf("%d tests, failure %+v, want 5 tests without a failure", report.Tests, report.Failure)
	}
}

// Goroutines may also be slow, if the test was not written for a bubble.
func TestSearchFindsSleepsThatAreTooShort(t *testing.T) {
	search(t, build(t, "plain"), "TestSleepsTooShort", "not done", `before this, the goroutine started at plain_test.go:\d+ is delayed for 1\.024ms`)
}
