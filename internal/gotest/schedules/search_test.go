//go:build long || slow

package schedules

import (
	"cmp"
	"log"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	gocmp "github.com/google/go-cmp/cmp"

	"seedbed.example/internal/base/goflags"
	"seedbed.example/internal/base/testinputs"
	"seedbed.example/internal/realcode/overlay"
)

// binaries is the directory of the test binaries that build has made.
var binaries string

func TestMain(m *testing.M) {
	var err error
	binaries, err = os.MkdirTemp("", "schedules")
	if err != nil {
		log.Fatal(err)
	}
	defer os.RemoveAll(binaries)
	m.Run()
}

// build compiles the tests of a package in testdata with the overlay, unless another test has done so.
func build(t testing.TB, name string, flags ...string) *Binary {
	t.Helper()
	// Other processes read these, and go test may keep the result. The overlay is a part of this binary.
	testinputs.Tree(os.DirFS("testdata"))
	testinputs.Variables("GOFLAGS", "CGO_ENABLED", "GODEBUG", "GORACE")
	path := filepath.Join(binaries, name+strings.Join(flags, "")+".test")
	if _, err := os.Stat(path); err == nil {
		return &Binary{Path: path}
	}
	toolchain, err := overlay.Prepare(t.Context(), ".")
	if err != nil {
		t.Fatal(err)
	}
	gcflags, _ := goflags.Take(goflags.Words(toolchain.Flags), "gcflags") // as seedbed test does, whose builds this shares
	args := append(toolchain.TestFlags(gcflags), append(flags, "-c", "-vet=off", "-o="+path)...)
	if output, err := toolchain.Command(t.Context(), "test", append(args, "./testdata/"+name)...).CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, output)
	}
	return &Binary{Path: path}
}

// searchAll returns the tests of a search by their names.
func searchAll(t testing.TB, s *Search) map[string]*Test {
	t.Helper()
	tests, err := s.Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	byName := make(map[string]*Test)
	for _, test := range tests {
		byName[test.Name] = test
	}
	return byName
}

// search looks for a failure of a test, which must have few choices with texts that match.
func search(t *testing.T, b *Binary, name, failure string, choices ...string) {
	t.Helper()
	b.Args = []string{"-test.run=^" + name + "$"}
	f := searchAll(t, &Search{Binary: b, Seeds: 2000})[name].Failure
	if f == nil || f.Schedule == nil {
		t.Errorf("%s: got %+v, want a failure", name, f)
		return
	}
	t.Logf("%s: seed %d, %d choices shrunk to %d", name, f.Schedule.Seed, f.Before, len(f.Schedule.Choices))
	if !strings.Contains(f.Output, failure) {
		t.Errorf("%s failed with %s, want %q", name, f.Output, failure)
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
	const waits = `(the test|the .*goroutine started at bugs_test.go:\d+) waits until (the others have run|all ` +
		`others are blocked)`
	search(t, b, "TestLostUpdate", "got 1, want 2", waits, waits)
	search(t, b, "TestDeadlock", "deadlock", waits, waits)
	search(t, b, "TestMissedWakeup", "deadlock", `<-wake\n.*the test waits`)
	// Either of these delays lets the sender begin before the test goes on. Which one is found depends on the module path.
	const delayed = waits + `|the test runs only when no other goroutine can`
	search(t, b, "TestSendOnClosedChannel", "send on closed channel", delayed, waits)
	search(t, b, "TestDroppedValue", "want 3", waits)
	search(t, b, "TestCloseTwice", "close of closed channel", `closed.Store\(true\)\n.*`+waits)
}

// A goroutine that waits for another without blocking lets it run.
func TestSearchFindsNothingInCorrectTest(t *testing.T) {
	b := build(t, "bugs")
	b.Args = []string{"-test.run=TestSpin"}
	if test := searchAll(t, &Search{Binary: b, Seeds: 500})["TestSpin"]; test.Failure != nil || test.Runs != 500 {
		t.Errorf("got %+v, want 500 runs without a failure", test)
	}
}

func TestSearchSaysWhichTestsCanNotRunInABubble(t *testing.T) {
	b := build(t, "plain")
	b.Args = []string{"-test.skip=TestSleepsTooShort"}
	got := make(map[string]string)
	for name, test := range searchAll(t, &Search{Binary: b, Seeds: 20}) {
		// What a seed does depends on the version of Go.
		got[name] = regexp.MustCompile(`seed \d+`).ReplaceAllString(cmp.Or(test.LeftOut, "holds"), "seed N")
		if test.Failure != nil {
			got[name] = test.Failure.Output
		}
	}
	want := map[string]string{
		"TestProgram":          "it waits for another program",
		"TestSometimesProgram": "with seed N it waits for another program",
		"TestRealServer":       "it connects to 127.0.0.1:5432, which is not on the simulated network, and fails",
		"TestSignal":           "it sends a signal",
	}
	for name := range strings.FieldsSeq("Subtests LeavesGoroutine Polls HasBubble Network Works RefusesCount SavesItsFailure UnixSocket ProgramInSubtest") {
		want["Test"+name] = "holds"
	}
	if diff := gocmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

// Goroutines may also be slow, if the test was not written for a bubble.
func TestSearchFindsSleepsThatAreTooShort(t *testing.T) {
	search(t, build(t, "plain"), "TestSleepsTooShort", "not done",
		`this, the goroutine started at plain_test.go:\d+ is delayed for 1\.024ms`)
}

func lostUpdate(t *testing.T) (*testSearch, *result) {
	return failingRun(t, build(t, "bugs"), "TestLostUpdate", OfItsOwn, 5)
}

// failingRun returns the search of a test, and a recorded run of it that fails with at least some choices.
func failingRun(t *testing.T, b *Binary, name string, bubble Bubble, choices int) (*testSearch, *result) {
	s := &Search{Binary: b, Workers: 1, slots: make(chan struct{}, 1), standing: standing{unsettled: make(map[*Test]string)}}
	base := Schedule{Bubble: bubble, start: usualStart(), limit: leastWork, timeout: defaultTimeout}
	search := &testSearch{Search: s, Test: &Test{Name: name}, base: base}
	for seed := range uint64(200) {
		r, err := search.again(t.Context(), seed, seeds)
		if err != nil {
			t.Fatal(err)
		}
		if r.testFailed() && len(r.choices()) >= choices {
			return search, r
		}
	}
	t.Fatal("no seed fails")
	return nil, nil
}

func TestProgressCountsAFailureBeforeItIsReported(t *testing.T) {
	search, failed := lostUpdate(t)
	if err := search.explain(t.Context(), failed); err != nil || search.Failure.Unfinished {
		t.Fatalf("got %+v, %v", search.Failure, err)
	}
	before := search.Progress()
	search.settle(search.Test)
	after := search.Progress()
	if before.Failures != 1 || len(before.Shrinking) != 1 || after.Failures != 1 || len(after.Shrinking) != 0 {
		t.Errorf("the progress is %+v, and then %+v", before, after)
	}
	if len(before.Found) != 1 || !strings.HasSuffix(before.Found[0].Headline, "got 1, want 2") {
		t.Errorf("it has found %+v", before.Found)
	}
}

func TestShrinkWithoutEnoughRunsIsNotMinimal(t *testing.T) {
	search, failed := lostUpdate(t)
	s := search.shrinker(t.Context(), failed, shrinkBudget)
	s.runsLeft = 2
	if left := s.shrink(failed.choices()); s.minimal {
		t.Errorf("%d of %d choices are called minimal after two runs", len(left), len(failed.choices()))
	}
}
