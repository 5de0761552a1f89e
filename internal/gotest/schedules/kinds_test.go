//go:build long || slow

package schedules

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"
)

// failures are the tests of testdata/kinds that have a bug, with the kind of their failure and a part of its report.
var failures = map[string]struct {
	kind   Kind
	report string
}{
	"TestPackageMutexes": {Deadlock, `A cycle of locks:\n +\+-> the 1st goroutine started at stuck_test.go:17\n` +
		`.*waits at stuck_test.go:24: b.Lock\(\).*for a sync.Mutex\n.*locked at stuck_test.go:23 by\n.*the ` +
		`2nd.*\+---\+` +
		`.*wg.Wait\(\).*counter is 2`},
	"TestPackageMutexesInOwnBubble":    {Deadlock, `A cycle of locks`},
	"TestCycleBesideFastTicker":        {Deadlock, `some goroutines go on.*A cycle of locks`},
	"TestCycleBesideTickerInOwnBubble": {Deadlock, `some goroutines go on.*A cycle of locks`},
	"TestReadLockTwice": {Deadlock,
		`A cycle.*to read-lock a sync.RWMutex.*is being locked for writing.*locked for reading`},
	"TestForgetsToUnlock": {Deadlock,
		`locked at stuck_test.go:\d+ by the goroutine started at \S+, which has ended`},
	"TestMissedSignalBesideTicker": {Hang, `<-ready\n +to receive from a chan struct {} with a capacity of 1\n`},
	"TestSpinsForEver":             {Hang, `TestSpinsForEver\n +runs at stuck_test.go`},

	"TestLeaksSometimes":          {Leak, `answer <- 42.*to send to an unbuffered chan int`},
	"TestLeaksBehindSmallMutex":   {Leak, `<-stop`},
	"TestLeaksBesideTicker":       {Leak, `answer <- 42`},
	"TestLeaksAlwaysAndSometimes": {Leak, `run again.\n\n[^\n]*\n[^\n]*answer <- 42`},
	"TestWorkerMissesStop":        {Leak, `select {`},
	"TestWorkerMissesClose":       {Leak, `<-jobs; !ok`},
	"TestWorkerStuckInJob":        {Leak, `<-job\n`},

	"TestBesideOwnBubble":          {Error, `/plain.*got 1, want 2`},
	"TestOwnBubbleBesideGoroutine": {Error, `got 1, want 2`},
	"TestLogsAndPanics": {Panic,
		`what came before\npanic: too early.*\[running\]:\n  \S+TestLogsAndPanics\n`},
	"TestRandomNumber":     {Error, `unlucky`},
	"TestFailsInTestMain":  {Error, `TestMain has found a leak`},
	"TestAtomicFunctions":  {Error, `got 1, want 2`},
	"TestMap":              {Error, `got 1, want 2`},
	"TestTwoLoads":         {Error, `it has changed`},
	"TestTryLock":          {Error, `it is locked`},
	"TestInsideOnce":       {Error, `half done`},
	"TestParallelSubtests": {Error, `both at once`},
	"TestRegistersOnce":    {Error, `got 1, want 2`},
	"TestFirstUse":         {Error, `not filled`},
	"TestGoroutineOfInit":  {Error, `got 1, want 2`},
	"TestSockets":          {Error, `b came first`},
	"Example":              {Error, `got:\nb\na`},
	"FuzzSeeds":            {Error, `got 1, want 2`},
}

func TestOneSearchFindsEachKindOfFailureAndNoOther(t *testing.T) {
	b := build(t, "kinds")
	tests := searchAll(t, &Search{Binary: b, Seeds: 300})
	for name, want := range failures {
		f := tests[name].Failure
		if f == nil {
			t.Errorf("got %+v, want a failure", tests[name])
			continue
		}
		if f.Kind != want.kind || !regexp.MustCompile("(?s)"+want.report).MatchString(f.Output+"\n") ||
			len(f.Schedule.Choices) > 3 {
			t.Errorf("%s: got a %s, want a %s with %q and at most 3 choices:\n%s\n%s", name, f.Kind, want.kind,
				want.report,
				f.Output, f.Schedule.Format())
		}
		if f.Random != (name == "TestRandomNumber") {
			t.Errorf("%s: Random is %t", name, f.Random)
		}
		if output, failed := runWith(t, b, name, f.Schedule); !failed {
			t.Errorf("%s passes with its schedule:\n%s%s", name, f.Schedule.Format(), output)
		}
	}
	for name, test := range tests {
		if _, fails := failures[name]; fails {
			continue
		}
		if test.Failure != nil {
			t.Errorf("%s: false alarm:\n%s\n%s", name, test.Failure.Output, test.Failure.Schedule.Format())
		} else if test.Runs != 300 || test.LeftOut != "" ||
			(test.Leak != "") != strings.HasPrefix(name, "TestLeaksAlways") {
			t.Errorf("got %+v, want 300 runs, and a note only for a leak in every order", test)
		}
	}
}

// runWith runs a test with a schedule, as a user does for a debugger.
func runWith(t *testing.T, b *Binary, test string, s *Schedule) (output string, failed bool) {
	path := filepath.Join(t.TempDir(), "a.schedule")
	if err := os.WriteFile(path, []byte(s.Format()), 0o666); err != nil {
		t.Fatal(err)
	}
	cmd := exec.CommandContext(t.Context(), b.Path, "-test.run=^"+test+"$")
	cmd.Env = append(os.Environ(), "SEEDBED_SCHEDULE="+path)
	text, _ := cmd.CombinedOutput()
	return string(text), !cmd.ProcessState.Success() && !strings.HasPrefix(string(text), "seedbed:")
}

func TestEveryLeakFailsOnRequestButNoPool(t *testing.T) {
	b := build(t, "kinds")
	b.Args = []string{"-test.run=TestLeaksAlways$|Pool|Late"}
	tests := searchAll(t, &Search{Binary: b, Seeds: 50, Leaks: true})
	for name, test := range tests {
		if (test.Failure != nil) != (name == "TestLeaksAlways") || test.LeftOut != "" {
			t.Errorf("got %+v with the failure %+v", test, test.Failure)
		}
	}
	if len(tests) != 9 {
		t.Errorf("%d tests, want 9", len(tests))
	}
}

var longAgo = time.Unix(1, 0)

func TestSearchMakesOneRunWhenItsTimeIsOver(t *testing.T) {
	b := build(t, "kinds")
	b.Args = []string{"-test.run=TestCorrectDate"}
	test := searchAll(t, &Search{Binary: b, Until: longAgo, Workers: 1})["TestCorrectDate"]
	if test.Runs != 1 || test.LeftOut != "" {
		t.Errorf("got %+v, want one run", test)
	}
}

func TestFailFastReportsOneFailure(t *testing.T) {
	b := build(t, "kinds")
	b.Args = []string{"-test.run=TestMap|TestTryLock|TestTwoLoads"}
	reported := 0
	searchAll(t, &Search{Binary: b, Seeds: 300, FailFast: true, Failed: func(*Test) { reported++ }})
	if reported != 1 {
		t.Errorf("%d failures, want 1", reported)
	}
}

// The limit of work must not turn a long test into a hang, nor what its expired deadline does into a deadlock.
func TestLongTestAndSkips(t *testing.T) {
	tests := searchAll(t, &Search{Binary: build(t, "unusual"), Seeds: 3})
	if test := tests["TestLongWithDeadline"]; test.Failure != nil || test.Runs != 3 || test.LeftOut != "" {
		t.Errorf("got %+v, want 3 runs", test)
	}
	if test := tests["TestSkipsAfterItsFirstRun"]; test.Runs != 3 || test.LeftOut != "" || len(test.Skipped) > 0 {
		t.Errorf("got %+v, want 3 runs, each in a new process", test)
	}
	if test := tests["TestWaitsInItsBubble"]; test.Failure != nil ||
		!strings.HasPrefix(test.LeftOut, "only its synctest") {
		t.Errorf("got %+v, want only its bubble searched", test)
	}
	if test := tests["FuzzSkips"]; !strings.HasPrefix(test.LeftOut, skipsItself) {
		t.Errorf("got %+v, want it left out", test)
	}
}

func TestOnlyTheTestIsInABubbleIfTestMainNeedsAProgram(t *testing.T) {
	tests := searchAll(t, &Search{Binary: build(t, "outside"), Seeds: 300})
	if f := tests["TestCounter"].Failure; f == nil || f.Schedule.Bubble != OfTest {
		t.Errorf("got %+v, want a failure in a bubble of the test", f)
	}
	if test := tests["TestSharesAFile"]; test.Failure != nil || test.LeftOut != "" {
		t.Errorf("got %+v, want it searched", test)
	}
	if test := tests["TestServerOfPackage"]; test.LeftOut != "it waits for a goroutine that was started before it" {
		t.Errorf("got %+v, want it left out", test)
	}
}

func TestEvidenceHasTheStacksOfARaceWithTheUsersLinesFirst(t *testing.T) {
	const output = `==================
WARNING: DATA RACE
Write at 0x00c0000a0 by goroutine 9:
  runtime.mapassign_fast64()
      /go/src/internal/runtime/maps/runtime_fast64.go:196 +0x0
  example.com/a.(*stats).add()
      /work space/a_test.go:17 +0x3c
  sync.(*WaitGroup).Go.func1()
      /go/src/sync/waitgroup.go:258 +0x5d

Goroutine 9 (running) created at:
  testing.(*T).Run()
      /go/src/testing/testing.go:2101 +0xb12
==================
--- FAIL: TestA (0.00s)
    testing.go:1712: race detected during execution of test
FAIL
`
	const want = `WARNING: DATA RACE
Write at 0x00c0000a0 by goroutine 9:
  example.com/a.(*stats).add, in runtime.mapassign_fast64
      /work space/a_test.go:17

Goroutine 9 (running) created at:
  testing.(*T).Run
      /go/src/testing/testing.go:2101

--- FAIL: TestA (0.00s)
    testing.go:1712: race detected during execution of test`
	if got := (&Search{root: "/go/src/"}).evidence(output); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}
