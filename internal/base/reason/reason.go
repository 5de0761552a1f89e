// Package reason says why a verdict is unknown. Code decides by the kind of a reason, and only people read its text.
package reason

import "fmt"

// A Reason says why a verdict is unknown, and what to do about it. The zero value is no reason, so cmp.Or returns the
// first of several.
type Reason struct {
	Kind Kind
	Text string
}

// A Kind is a class of reasons.
type Kind string

// The kinds of reasons for one run.
const (
	// Unsupported means that the tested code needs something that the simulation does not have. A sim.World can end
	// early only by a violation, so it has one of the checker with the same name.
	Unsupported Kind = "unsupported"

	Undecided     Kind = "undecided"      // a check could not decide
	Endless       Kind = "endless"        // the run or its check was given up, and might have ended later
	Unsurvivable  Kind = "unsurvivable"   // it failed under faults that no correct system has to survive
	NotRepeatable Kind = "not repeatable" // it depends on something outside of its world
	Blind         Kind = "blind"          // a check fails its control without faults too, so it may not see what it looks for
	Stale         Kind = "stale"          // a saved run no longer does what it did when it failed
)

// The kinds of reasons for runs that all hold.
const (
	Untested   Kind = "untested"   // they have not tested the system, or not with the faults that were asked for
	Incomplete Kind = "incomplete" // some of the runs that were asked for were not made with this code
)

// New returns a reason with a text.
func New(kind Kind, text string) Reason { return Reason{kind, text} }

// Newf returns a reason with a formatted text.
func Newf(kind Kind, format string, args ...any) Reason {
	return Reason{kind, fmt.Sprintf(format, args...)}
}

// Exists reports whether r is a reason, and not the zero value.
func (r Reason) Exists() bool { return r != Reason{} }

// String returns the text.
func (r Reason) String() string { return r.Text }
