package faults

import (
	"time"

	"seedbed.example/internal/plugin/watch"
)

// A fault that is shorter than the timeouts of the servers goes unnoticed, and one that is far longer wastes the run. A
// plan is drawn before any server has started, so it assumes a timeout, and its rules correct that as they learn better.

// timeoutsInSpan is how many timeouts a plan assumes in the span.
const timeoutsInSpan = 16

// fitLengths scales the lengths of the rule to the timeouts that the timers of the servers have shown so far.
func (r *rule) fitLengths() {
	if r.given.Timeout == 0 {
		return
	}
	assumed := time.Duration(r.given.Timeout)
	span := min(assumed, time.Hour) * timeoutsInSpan
	seen := watch.TimeoutsOf(r.in.world, span)
	if seen.Least == 0 {
		return
	}

	// The span is a hint from the author of the test, so it decides what the timers leave open.
	timeout := min(max(assumed, seen.Least), seen.Most)
	timeout = min(timeout, span/3) // beyond that, the first fault would never end
	if timeout == r.timeout {
		return
	}
	r.timeout = timeout
	r.Lately = scaled(r.given.Lately, timeout, assumed)
	r.Lasts = scaled(r.given.Lasts, timeout, assumed)
}

// scaled returns length*to/from in whole milliseconds, within the range of [React.Lasts].
func scaled(length Duration, to, from time.Duration) Duration {
	const longest = int64(time.Hour / time.Millisecond)
	inRange := func(milliseconds int64) int64 { return min(max(milliseconds, 1), longest) }
	product := inRange(time.Duration(length).Milliseconds()) * inRange(to.Milliseconds())
	return Duration(time.Duration(inRange(product/inRange(from.Milliseconds()))) * time.Millisecond)
}
