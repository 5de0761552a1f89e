package evidence

import (
	"fmt"
	"time"
)

// ShortSpan counts the runs whose span had room for only a few timeouts of their servers.
type ShortSpan struct {
	Runs uint64 `json:"runs"`

	// These are the smallest values of those runs. A few runs with many restarts see mostly the timers that a start sets.
	Span   time.Duration `json:"span"`
	Timer  time.Duration `json:"timer"`
	Wanted time.Duration `json:"wanted"` // a span that would be enough
}

func (s *ShortSpan) add(other ShortSpan) {
	if other.Runs == 0 {
		return
	}
	if s.Runs == 0 {
		*s = other
		return
	}
	s.Runs += other.Runs
	s.Span = min(s.Span, other.Span)
	s.Timer = min(s.Timer, other.Timer)
	s.Wanted = min(s.Wanted, other.Wanted)
}

// String says what was not tested, and what to do about it.
func (s ShortSpan) String() string {
	return fmt.Sprintf("a series of faults, because the span of %v is short for timeouts of about %v. "+
		"Set Setup.Span to %v or more", s.Span, twoDigits(s.Timer), twoDigits(s.Wanted))
}

// twoDigits rounds a duration to two significant digits.
func twoDigits(d time.Duration) time.Duration {
	unit := time.Nanosecond
	for d/unit >= 100 {
		unit *= 10
	}
	return d.Round(unit)
}
