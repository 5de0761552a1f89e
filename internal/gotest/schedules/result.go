package schedules

import (
	"cmp"
	"fmt"
	"net/netip"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

// A result is what a process did.
type result struct {
	request
	recording
	*transcript
	success   bool  // its exit code was 0
	stopped   error // why the watchdog has stopped it; nil if it has not
	took, cpu time.Duration
	output    string
	files     string // its temporary directory, if that was kept
}

// passed reports whether each run that has begun has passed, and so has TestMain.
func (r *result) passed() bool {
	return r.success && r.Phase == between && r.Failed == 0 && (r.Passed > 0 || r.test == "")
}

// void reports whether the last run has reached the limit of work and has not stayed busy. Its clock was put forward to
// find that out, so the run says nothing about the test.
func (r *result) void() bool { return r.Hurried != 0 && r.Stuck != atLimit && r.stopped == nil }

// testFailed reports whether the process failed because the test did.
func (r *result) testFailed() bool { return !r.passed() && !r.void() && r.obstacle() == "" }

var outside = regexp.MustCompile(`(?m)^(?:fatal error|panic): seedbed: the test (.*)$`)

// obstacle returns why a failed run says nothing about the test; "" if the test itself has failed.
func (r *result) obstacle() string {
	if r.passed() {
		return ""
	}
	if found := outside.FindStringSubmatch(r.output); found != nil {
		return "it " + found[1]
	}
	switch {
	case strings.Contains(r.output, "from outside bubble"):
		return "it shares a channel or timer with a goroutine outside of its bubble"
	case r.stopped != nil:
		return r.stopped.Error()
	case r.Nested != 0 && r.Intact == 0:
		return "it fails"
	case r.success && r.Failed == 0:
		return "the process exits with code 0 before the test has ended"
	case r.Phase == starting:
		return "init or TestMain fails before it"
	}
	return ""
}

// exitsAtOnce reports whether the first run has ended the process with an error, but without a failure or a crash.
func (r *result) exitsAtOnce() bool {
	return !r.passed() && r.Passed == 0 && r.Failed == 0 && r.obstacle() == "" && r.kind() == Error
}

// skipsAtOnce reports whether the test has skipped itself in the first run.
func (r *result) skipsAtOnce() bool { return r.Skipped != 0 && r.Passed == 1 }

func (r *result) raced() bool { return strings.Contains(r.output, raceWarning) }

const (
	raceWarning = "WARNING: DATA RACE"
	leakMessage = "leak: the test has ended"
)

var (
	crash    = regexp.MustCompile(`(?m)^(panic|fatal error): .*`)
	position = regexp.MustCompile(`(?m)^\s+(\S+\.go:\d+): `)
	logged   = regexp.MustCompile(`(?m)^\s+\S+\.go:\d+: .{0,200}|\[FAILED\] .{0,200}`)
	numbers  = regexp.MustCompile(`0x[0-9a-f]+|\d+`)
)

// kind returns the sort of the failure.
func (r *result) kind() Kind {
	switch {
	case r.raced():
		return Race
	case r.Stuck == leftOver || r.schedule.leak != "" && strings.Contains(r.output, leakMessage):
		return Leak
	case r.Proven != 0:
		return Deadlock
	case r.Stuck != 0:
		return Hang
	case crash.MatchString(r.output):
		return Panic
	}
	return Error
}

// failure returns what identifies a failure: its kind, the message of a panic without its numbers, or the line of the
// test's first error.
func (r *result) failure() string {
	switch kind := r.kind(); kind {
	case Panic:
		message, _, _ := strings.Cut(crash.FindString(r.output), " [recovered") // in the goroutine of a test
		return numbers.ReplaceAllString(message, "#")
	case Error:
		spec := specFailure.FindStringSubmatch(r.output)
		if spec != nil {
			return spec[1]
		}
		if place, _, ok := strings.Cut(r.reason(), ": "); ok {
			return place
		}
		if found := position.FindStringSubmatch(r.output); found != nil {
			return found[1]
		}
		return ""
	case Deadlock:
		return string(Hang) // whether it can be proven depends on details
	default:
		return string(kind)
	}
}

// reason returns the message of the test's first error with its line, or "".
func (r *result) reason() string { return cmp.Or(r.noted("reason")...) }

// way is like failure, but also tells apart the errors that package testing has not logged.
func (r *result) way() string {
	return cmp.Or(r.failure(), numbers.ReplaceAllString(r.lastWords(), "#"))
}

var (
	complaint  = regexp.MustCompile(`(?i)^(fatal|error)\b`)
	decoration = regexp.MustCompile(`\x1b\[[\d;]*m|^\d{4}/\d\d/\d\d [\d:.]+ `) // colors, and the time of package log
)

// lastWords returns the line with which a test has explained its failure itself: the last one if it has ended the
// process, as log.Fatal does, or else the last one that begins like a complaint.
func (r *result) lastWords() string {
	exited := r.Phase == running
	for _, line := range slices.Backward(strings.Split(r.output, "\n")) {
		line = strings.TrimSpace(decoration.ReplaceAllString(line, ""))
		if line != "" && exited || complaint.MatchString(line) {
			return fmt.Sprintf("%.200s", line)
		}
	}
	return ""
}

// headline returns the line of the output that says most about a failure.
func (r *result) headline() string {
	switch r.kind() {
	case Panic:
		return crash.FindString(r.output)
	case Error:
		return cmp.Or(r.reason(), strings.TrimSpace(logged.FindString(r.output)), r.lastWords(), "the test fails")
	case Race:
		return "a data race"
	default:
		return "a " + string(r.kind())
	}
}

// explains reports whether a run that has passed shows that the test needs no real server for a connection that has
// failed. Either it has failed there too, or the test serves the port itself, and its client was merely too early.
func (r *result) explains(connection string) bool {
	address, err := netip.ParseAddrPort(strings.TrimPrefix(connection, "connects to "))
	local := err == nil && (address.Addr().IsLoopback() || address.Addr().IsUnspecified())
	served := local && slices.Contains(r.noted("serves"), strconv.Itoa(int(address.Port())))
	return served || slices.Contains(r.noted("beyond"), connection)
}
