package simtest

import (
	"fmt"
	"runtime"
	"strconv"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/base/reason"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
)

// This file makes up for what rapid does not pass on to the Go test.

// lastStart returns the time after which no check may begin, or zero if the test has no deadline. Rapid itself stops only
// five average checks before the deadline. That may be a millisecond, and go test then panics before the verdict is printed.
func lastStart(t *testing.T) time.Time {
	deadline, ok := t.Deadline()
	if !ok {
		return time.Time{}
	}
	reserve := min(time.Until(deadline)/4, time.Second)
	return deadline.Add(-reserve)
}

// endIfLate ends the goroutine of the search if its time is up. A property has no other way to stop rapid without failing.
// A failure is never given up, since rapid limits the time for shrinking by itself.
func (s *rapidSearch) endIfLate() {
	if s.lastStart.IsZero() || s.shrinking || s.tally.Runs == 0 || time.Now().Before(s.lastStart) {
		return
	}
	s.ended = true
	runtime.Goexit()
}

// shortfall returns a reason if rapid has made fewer checks than it was asked to, because the deadline of the test was
// near. Rapid would let the test pass.
func (p *property) shortfall(t *testing.T, held uint64) reason.Reason {
	t.Helper()
	wanted, _ := strconv.ParseUint(flagValue("rapid.checks"), 10, 64) // 0 if the test has replaced flag.CommandLine
	if testing.Short() {
		const shortDivisor = 5 // as in rapid
		p.note(t, fmt.Sprintf("%d of %d checks, because of -short", wanted/shortDivisor, wanted))
		wanted /= shortDivisor
	}
	if held >= wanted {
		return reason.Reason{}
	}
	return reason.Newf(reason.Incomplete, "out of time after %d of %d checks, which held: "+
		"lower -rapid.checks, or add -timeout 0", held, wanted)
}

// passOnTestCalls does what a call of t or rt from within the world was meant to do. A node, client or machine has a stack
// of its own, so such a call has not reached the property, and the world has taken it for a panic at most.
func (s *rapidSearch) passOnTestCalls(rt *rapid.T, r *runner.Result) {
	var first checkers.Violation
	if r.Verdict == checkers.Violated {
		first = r.Violations[0]
	}
	switch {
	case checkname.Is(first.Checker, checkname.Panic) && strings.HasSuffix(first.Kind, "rapid.(*T).skip"):
		rt.SkipNow()
	case r.World.Trace() != nil: // rapid itself has failed t
	case r.Verdict == checkers.Violated && !executor.IsExit(first): // it counts, whatever has followed it
	case s.t.Failed():
		s.failedT = true
		s.t.FailNow()
	case s.t.Skipped():
		s.t.SkipNow()
	}
}

// noteUnrunFiles fails a test at its end if it has repro files, which [Rapid] can't run. They remain from a time when the
// test called [Run] or [RapidRun], unless it still does.
func (p *property) noteUnrunFiles(t *testing.T) {
	t.Helper()
	watchSubtests(t)
	for _, file := range saved(t) {
		staleFilesOf(t).note(file, staleMessage(file, "can't be run by simtest.Rapid, since a property has no Setup. "+
			"To keep it tested, call simtest.Run first, with the world in which it was found."))
	}
}
