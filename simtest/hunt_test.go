package simtest

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/realcode/machine"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/judge"
)

// A logger records what a test logs.
type logger struct {
	testing.TB
	lines []string
}

func (l *logger) Helper() {}
func (l *logger) Logf(format string, args ...any) {
	l.lines = append(l.lines, fmt.Sprintf(format, args...))
}
func (l *logger) Error(args ...any) { l.lines = append(l.lines, fmt.Sprint(args...)) }

func TestMissingCoverageFailsTheTest(t *testing.T) {
	report := &explore.Report{Tally: judge.Tally{
		Runs: judge.CoverageRuns, Injected: map[string]int{"crash": 7, "pause": 0, "slow": 0},
		Missed:     map[string]int{"pause": judge.CoverageRuns, "slow": 3}, // few runs had a profile with slow nodes
		Situations: []engine.Situation{{Name: "a snapshot", Asked: 9}, {Name: "a leader", Asked: 9, Held: 1}},
	}}
	log := &logger{}
	new(property).conclude(log, report.Facts())
	const want = `^unknown: Sometimes\("a snapshot"\) was never true in 100 runs.*\n  no pause fault occurred in 100 runs.*$`
	if got := strings.Join(log.lines, "\n"); !regexp.MustCompile(want).MatchString(got) {
		t.Error(got)
	}
}

func TestProgressIsLoggedOncePerInterval(t *testing.T) {
	often, seldom := &logger{}, &logger{}
	logOften, logSeldom := logProgress(&searchLog{t: often}, 0), logProgress(&searchLog{t: seldom}, time.Hour)
	for runs := range uint64(3) {
		logOften(&explore.Report{Tally: judge.Tally{Runs: runs}})
		logSeldom(&explore.Report{Tally: judge.Tally{Runs: runs}})
	}
	var got []string
	for _, line := range often.lines {
		before, _, _ := strings.Cut(line, ",")
		got = append(got, before)
	}
	if diff := cmp.Diff([]string{"0 seeds so far", "1 seeds so far", "2 seeds so far"}, got); diff != "" {
		t.Error(diff)
	}
	if len(seldom.lines) > 0 {
		t.Error(seldom.lines)
	}
}

// A machine that waits for the lock of the test never gets it.
func TestProgressWaitsForTheEndOfARunWithMachines(t *testing.T) {
	test := &logger{}
	log := &searchLog{t: test}
	machine.Begin(new(machine.Claim), false, nil)
	logProgress(log, 0)(&explore.Report{})
	during := len(test.lines)
	machine.End()
	log.flush()
	if during != 0 || len(test.lines) != 1 {
		t.Errorf("%d lines during the run, and then %q", during, test.lines)
	}
}
