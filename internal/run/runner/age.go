package runner

import (
	"time"

	"seedbed.example/internal/core/faultkind"
)

// A test asks that things outlast its span, and the settle period and the outages that it states. All further time is
// Seedbed's: the default rest, a longer span, a drawn outage, a fault that waits for late work, the time by which pauses, stops and other
// faults delay the checks, what a wait has beyond [Setup.Bound], and what wrong clocks add to an age. This file finds that
// time by subtraction, so a new kind of wait needs no line here.

// An age says how old the things of a run may have seemed when one of them was first missed.
type age struct {
	span   time.Duration // of the fault phase, without an overtime
	stated time.Duration // the part of the time since then that the test has asked for
	added  time.Duration // the remainder, and the error of the clocks
	waited time.Duration // for the thing afterwards, beyond the bound

	afterRest bool // the thing was missed when the run had come to rest
}

// leastAdded is the time below which no thing is taken to have expired. Each run takes a moment for its checks.
const leastAdded = time.Second

// hasGrown reports whether things have got older than the test has asked for.
func (a age) hasGrown() bool { return a.added+a.waited >= leastAdded }

// ageAt returns the age of things at a time of the run that has passed.
func (e *expiry) ageAt(t time.Duration) age {
	spanEnd := e.phases.faultsEnd
	if e.overtime.lasted > 0 {
		spanEnd = e.overtime.began
	}
	if e.setup.Span > e.askedSpan { // the search has lengthened it
		spanEnd = e.phases.origin + e.askedSpan
	}
	a := age{span: spanEnd - e.phases.origin, afterRest: e.rest.over && t > e.rest.began}

	// An outage counts as a part of the rest, so the two don't add up.
	if !e.choosesFaults() || e.setup.requests(faultkind.Outage) {
		a.stated = e.phases.faultsEnd - spanEnd
	}
	if a.afterRest {
		a.stated = max(a.stated, e.setup.Rest)
	}
	sinceSpan := max(t-spanEnd, 0)
	a.stated = min(a.stated, sinceSpan)
	a.added = sinceSpan - a.stated + e.clockError()
	return a
}

// clockError returns how much older than they are wrong clocks may make things seem.
func (e *expiry) clockError() time.Duration {
	// Controls let that much time pass, and a given plan may set a clock back by years. No drawn one comes near the limit.
	const most = 15 * time.Minute
	return min(e.injector.ClockSpread(e.phases.faultsEnd-e.phases.origin), most)
}

// ClockError returns how much older than they are wrong clocks may make things seem.
func (c *Client) ClockError() time.Duration { return c.workload.run.expiry.clockError() }
