//go:build linux && (long || slow)

package schedules

import (
	"net"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	gocmp "github.com/google/go-cmp/cmp"
)

// conditions returns all that a report says about a failure.
func conditions(f *Failure) string {
	text := f.Output + "\nbeside: " + strings.Join(f.Beside, " ") + "\nclock: " + f.Clock + "\nchoices:"
	for _, c := range f.Schedule.Choices {
		text += "\n" + c.Text
	}
	return text
}

func TestSearchOfWhatApplicationsUse(t *testing.T) {
	other, err := net.Listen("unix", filepath.Join(t.TempDir(), "other"))
	if err != nil {
		t.Fatal(err)
	}
	defer other.Close()
	t.Setenv("OTHER_SOCKET", other.Addr().String())
	t.Setenv("TZ", "UTC")

	const alone = `beside: \nclock: \nchoices:`
	failures := map[string]string{
		"TestReadsEmptiedFile":     `the file is empty.*` + alone + `.*before the system call`,
		"TestWritesDuringCleanup":  `directory not empty.*` + alone + `.*the cleanup of t.TempDir`,
		"TestWatcherReadsTooEarly": `nothing is written yet.*` + alone + `.*os.WriteFile`,
		"TestCountsAfterAnswering": `not counted.*` + alone,
		"TestDialsTooEarly":        `connection refused.*` + alone,
		"TestSameSecond":           `starts at \S+ 12:00:\d\d\.9999.*a new second begins before clock_test.go:12: second :=.*choices:$`,
		"TestSameMinute":           `starts at \S+ 1[12]:\d\d:5.*a new minute begins before clock_test.go:21.*choices:$`,
		"TestSameDay":              `starts at \S+ 23:59:59\.9999.*a new day begins`,
		"TestSameYear":             `starts at \d+-12-31 23:59:59\.9999.*a new year begins`,
		"TestSleepsExactly":        `it has expired.*` + alone + `\nclock_test.go:\d+: time.Sleep.*before this, the test is delayed for 32.768ms$`,
		"TestSecondAndOrder":       `an update is lost.*` + alone,
		"TestParallelEuro":         `^--- FAIL: TestParallelEuro.*\n    parts_test.go:\d+: wrong currency\nbeside: TestCorrectParallelYen\n.*TestParallelEuro waits`,
		"TestSuite":                `TestSuite/orders.*an update is lost`,
		"TestBodyBesideProgram":    `an update is lost`,
		"TestFirstUseOnly":         `it is not loaded yet`,
		"TestLateDeadlock":         `A cycle of locks`,
	}
	b := build(t, "application")
	b.Args = []string{"-test.skip=TestTomorrow|SharedFile|IfStopped"}
	s := &Search{Binary: b, Seeds: 1000}
	tests := searchAll(t, s)
	for name, want := range failures {
		f := tests[name].Failure
		if f == nil {
			t.Errorf("got %+v, want a failure", tests[name])
			continue
		}
		got := conditions(f)
		if !regexp.MustCompile("(?s)"+want).MatchString(got) || f.Unfinished || len(f.Schedule.Choices) > fewChoices {
			t.Errorf("%s: want %q and few choices, got:\n%s", name, want, got)
		}
		if output, failed := runWith(t, b, name, f.Schedule); !failed || strings.Contains(output, "seedbed: ") {
			t.Errorf("%s does not fail with its schedule:\n%s%s", name, f.Schedule.Format(), output)
		}
	}

	leftOut := make(map[string]string)
	for name, test := range tests {
		for part, reason := range test.Skipped {
			leftOut[part], _, _ = strings.Cut(reason, " (parts_test.go:")
		}
		if test.LeftOut != "" {
			leftOut[name] = test.LeftOut
		} else if failures[name] == "" && test.Failure != nil {
			t.Errorf("%s: false alarm:\n%s", name, conditions(test.Failure))
		}
	}
	want := map[string]string{
		"TestAsksAnotherProgram":        "it waits for another program, at a Unix socket",
		"TestSuite/hook#1":              "it waits for another program",
		"TestSuite/group/program":       "it waits for another program",
		"TestSuite/database":            "it connects to 127.0.0.1:5432, which is not on the simulated network, and fails",
		"TestBodyBesideProgram/program": "it waits for another program",
		"TestOnlyPrograms":              "it waits for another program",
		"TestNeedsItsSubtest":           "it waits for another program",
	}
	if diff := gocmp.Diff(want, leftOut); diff != "" {
		t.Errorf("left out (-want +got):\n%s", diff)
	}
	if want := (Together{Tests: 2, Runs: 250, Apart: 1}); s.Together != want {
		t.Errorf("the parallel tests that remain: got %+v, want %+v", s.Together, want)
	}
}

// One seed does the same in a search of its own as among others, where its process had made earlier runs.
func TestSeedKeepsItsStartOfTheClock(t *testing.T) {
	t.Setenv("TZ", "UTC")
	b := build(t, "application")
	const name = "TestTomorrowIsInThisMonth"
	b.Args = []string{"-test.run=" + name}
	among := searchAll(t, &Search{Binary: b, Seeds: 1000, From: 5})[name].Failure
	if among == nil || !regexp.MustCompile(` 2[23]:`).MatchString(among.Clock) {
		t.Fatalf("got %+v, want a failure at the end of a month", among)
	}
	alone := searchAll(t, &Search{Binary: b, Seeds: 1, From: among.Schedule.Seed})[name].Failure
	if alone == nil || alone.Clock != among.Clock {
		t.Errorf("got %+v, want %q", alone, among.Clock)
	}
}

func TestSearchWithLimitedTimeHasParallelTestsTogether(t *testing.T) {
	b := build(t, "application")
	b.Args = []string{"-test.run=TestCorrectParallel(Yen|By)"}
	s := &Search{Binary: b, Until: longAgo}
	searchAll(t, s)
	if s.Together.Tests != 2 || s.Together.Runs == 0 {
		t.Errorf("got %+v, want a run of two tests", s.Together)
	}
}

func TestFilesThatProcessesShareCauseNoFailure(t *testing.T) {
	shared := t.TempDir()
	t.Setenv("SHARED_DIRECTORY", shared)
	b := build(t, "application")
	b.Args = []string{"-test.run=SharedFile|IfStopped"}
	s := &Search{Binary: b, Seeds: 3000, Workers: 4}
	tests := searchAll(t, s)
	if test := tests["TestCorrectUseOfSharedFile"]; test.Failure != nil || test.LeftOut != "" || test.Interrupted != "" {
		t.Errorf("got %+v, want no failure", test)
	}
	stopped := tests["TestLeavesFileIfStopped"]
	if stopped.Interrupted != filepath.Join(shared, "busy") {
		t.Errorf("got %+v, want the file that it has left", stopped)
	}
	plain, err := s.Plain(t.Context(), []*Test{stopped}, new(Saved))
	if err != nil || plain.Output != "" {
		t.Errorf("as with go test: %+v, %v", plain, err)
	}
}

// Removing choices does not help in a long loop, since each changes all that follows.
func TestLateFailureGetsOtherChoices(t *testing.T) {
	search, failed := failingRun(t, build(t, "application"), "TestLateDeadlock", OfProcess, 300)
	s := search.shrinker(t.Context(), failed, shrinkBudget)
	fewer, found := s.drawNearFailure(failed.choices())
	if !found || len(fewer) > mostDrawn || !s.fails(fewer) {
		t.Fatalf("got %d choices in place of %d", len(fewer), len(failed.choices()))
	}
	for i := range fewer {
		if s.fails(slices.Delete(slices.Clone(fewer), i, i+1)) {
			t.Errorf("choice %d of %d is not needed", i+1, len(fewer))
		}
	}
}

// With so few seeds the test fails only among the others, whose choices give it another order than it has had alone.
func TestFailureAmongParallelTestsIsTriedAlone(t *testing.T) {
	b := build(t, "crowd")
	together := 0
	for from := range uint64(60) {
		f := searchAll(t, &Search{Binary: b, Seeds: 1, From: from})["TestLosesUpdate"].Failure
		if f == nil || len(f.Schedule.parallel) == 0 {
			continue // it has passed, or has failed alone already
		}
		if len(f.Beside) > 0 || f.Unfinished {
			t.Errorf("seed %d: want a failure without the others, got:\n%s", from, conditions(f))
		}
		together++
	}
	if together == 0 {
		t.Error("no seed has failed only among the others")
	}
}
