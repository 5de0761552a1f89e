package evidence

import (
	"fmt"
	"time"
)

// LateWork counts the runs that have looked for background work which begins only after the span.
type LateWork struct {
	Runs   uint64 `json:"runs"`
	Missed uint64 `json:"missed,omitempty"` // those that have found some, and could aim no fault at it

	// These are of the run that has missed the latest work.
	By    time.Duration `json:"by,omitempty"`    // the work had begun by then, counted like the span
	Where string        `json:"where,omitempty"` // its server and code location
}

func (l *LateWork) add(other LateWork) {
	l.Runs += other.Runs
	l.Missed += other.Missed
	if other.By > l.By || other.By == l.By && other.Where > l.Where { // the same in any order
		l.By, l.Where = other.By, other.Where
	}
}

// IsOutOfReach reports whether runs miss work as a rule. A few always do, since their faults have held up work that other
// runs do within the span.
func (l LateWork) IsOutOfReach() bool {
	const fewestRuns, oneIn = 3, 3
	return l.Missed >= fewestRuns && l.Missed*oneIn > l.Runs
}

// String says what was not tested, and what to do about it.
func (l LateWork) String() string {
	return fmt.Sprintf("faults during the background work of %s, which begins only after they have ended. "+
		"Set Setup.Span to %v or more, or shorten the period of that work in the test", l.Where, twoDigits(2*l.By))
}
