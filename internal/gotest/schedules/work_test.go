//go:build long || slow

package schedules

import (
	"regexp"
	"strings"
	"testing"
	"time"
)

func TestOutputKeepsARun(t *testing.T) {
	b := build(t, "work")
	run := func(log string, r request) (*result, string) {
		t.Setenv("LOG", log)
		found, err := b.run(t.Context(), r)
		if err != nil || !found.passed() {
			t.Fatalf("%s: got %+v, %v", log, found, err)
		}
		return found, regexp.MustCompile(`digest \S+`).FindString(found.output)
	}
	digests := make(map[string]bool)
	const tried = 6
	for seed := range uint64(tried) {
		r := request{test: "TestCluster", draw: seeds, keep: mostEvents, limit: stuckAfter}
		r.schedule = Schedule{Seed: seed, Bubble: OfProcess, start: usualStart(), timeout: defaultTimeout}
		silent, want := run("none", r.withRounds(round{Seed: seed}))
		digests[want] = true

		r.draw, r.count, r.schedule.Choices = listed, 1, silent.choices()
		for log := range strings.FieldsSeq("none log logfile slog json marshal fmt fmtfile since now stringer testing") {
			_, got := run(log, r)
			if got != want {
				t.Errorf("seed %d has the %s, but with the log %q the %s", seed, want, log, got)
			}
		}
	}
	if len(digests) != tried {
		t.Errorf("%d seeds have only %d digests", tried, len(digests))
	}
}

func TestScheduleKeepsTheOrderOfOverdueTimers(t *testing.T) {
	b := build(t, "work")
	run := func(r request) (*result, string) {
		found, err := b.run(t.Context(), r)
		if err != nil || !found.passed() {
			t.Fatalf("got %+v, %v", found, err)
		}
		return found, regexp.MustCompile(`order \d+`).FindString(found.output)
	}
	const tried = 20
	orders := make(map[string]bool)
	for seed := range uint64(tried) {
		r := request{test: "TestSleepersBesideWork", draw: seeds, keep: mostEvents, limit: stuckAfter}
		r.schedule = Schedule{Seed: seed, Bubble: OfProcess, start: usualStart(), timeout: defaultTimeout}
		drawn, want := run(r.withRounds(round{Seed: seed}))
		orders[want] = true

		r.draw, r.count, r.schedule.Choices = listed, 1, drawn.choices()
		_, got := run(r)
		if got != want {
			t.Errorf("seed %d has the %s, but its schedule the %s", seed, want, got)
		}
	}
	if len(orders) < tried/2 {
		t.Errorf("%d seeds have only %d orders", tried, len(orders))
	}
}

func TestSearchReachesTheWriterOfALog(t *testing.T) {
	search(t, build(t, "work"), "TestWriterLosesALine", "a line is lost", `log_test.go.*\n.*waits`, `waits`)
}

func TestSearchFindsAShortRead(t *testing.T) {
	search(t, build(t, "work"), "TestShortRead", "half a frame", `read\(receiver, frame\)\n.*reads only a part`)
}

func TestLongRunHasPausesAtRarePlacesToItsEnd(t *testing.T) {
	b := build(t, "work")
	failures := 0
	for seed := range uint64(60) {
		r := request{test: "TestLateSnapshot", draw: seeds, limit: stuckAfter}
		r.schedule = Schedule{Seed: seed, Bubble: OfProcess, start: usualStart(), timeout: defaultTimeout}
		found, err := b.run(t.Context(), r.withRounds(round{Seed: seed}))
		if err != nil {
			t.Fatal(err)
		}
		if strings.Contains(found.output, "applied out of order") {
			failures++
		}
	}
	if failures < 6 {
		t.Errorf("%d of 60 seeds fail, want about a quarter", failures)
	}
}

func TestWorkAndSocketsRaiseNoFalseAlarm(t *testing.T) {
	b := build(t, "work")
	b.Args = []string{"-test.run=TestCorrect"}
	tests := searchAll(t, &Search{Binary: b, Seeds: 30})
	for _, test := range tests {
		if test.Failure != nil || test.LeftOut != "" || test.Pace != 0 {
			t.Errorf("got %+v with the failure %+v", test, test.Failure)
		}
	}
	if len(tests) != 5 {
		t.Errorf("%d tests, want 5", len(tests))
	}
}

func TestLoopThatComputesGetsAPace(t *testing.T) {
	b := build(t, "work")
	b.Args = []string{"-test.run=TestHashes"}
	tests := searchAll(t, &Search{Binary: b, Seeds: 2})
	for _, test := range []*Test{tests["TestHashesForAWhile"], tests["TestHashesAndThenHurries"]} {
		if test.Pace < paceStep || test.Runs != 2 || test.LeftOut != "" || test.Failure != nil {
			t.Errorf("got %+v, want two runs at a slow pace", test)
		}
	}
}

func TestLongPollingTakesTimeWithoutAPace(t *testing.T) {
	b := build(t, "work")
	for _, test := range []string{"TestPollsUntilItIsCanceled", "TestPollsAreNotSeenInOtherLoops"} {
		r := request{test: test, draw: listed, count: 1, limit: stuckAfter}
		r.schedule = Schedule{Bubble: OfProcess, start: usualStart(), timeout: defaultTimeout}
		found, err := b.run(t.Context(), r)
		if err != nil {
			t.Fatal(err)
		}
		if !found.passed() {
			t.Errorf("%s fails:\n%s", test, found.output)
		}
	}
}

func TestErrorsAfterTheSameLogAreToldApart(t *testing.T) {
	b := build(t, "work")
	b.Args = []string{"-test.run=TestLogsAndFails"}
	test := searchAll(t, &Search{Binary: b, Seeds: 30, KeepGoing: true})["TestLogsAndFails"]
	if len(test.Others) != 1 || strings.Contains(test.Failure.Headline, "starting") {
		t.Errorf("got %+v with the failure %+v, want two ways to fail", test, test.Failure)
	}
}

func TestWatchdogSparesWork(t *testing.T) {
	w := watchdog{limit: 10 * time.Second}
	for _, look := range []struct {
		cost, seconds time.Duration
		want          string
	}{
		{1, 9, ""}, {2, 30, ""}, {2, 39, ""}, {2, 41, "without synchronizing"}, {3, 59, ""}, {4, 61, "of CPU time"},
	} {
		err := w.verdict(meter{Cost: look.cost}, look.seconds*time.Second)
		if (err == nil) != (look.want == "") || err != nil && !strings.Contains(err.Error(), look.want) {
			t.Errorf("%+v: got %v", look, err)
		}
	}
}
