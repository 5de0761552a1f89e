package schedules

import "time"

// A Test is what a search has found out about a test, an example or a fuzz target.
type Test struct {
	Pace int // how many times longer than usual its work takes on the virtual clock; 0 if it needs no pace

	Name    string
	Runs    uint64
	Took    time.Duration
	Failure *Failure // nil if none was found
	Leak    string   // the report of a leak that every order has

	LeftOut string            // why it was not searched, or not to the end; "" if it was
	Output  string            // that shows why, if any
	Skipped map[string]string // its subtests and specs that were not searched, with the reason

	// Interrupted names files that the test had changed when an obstacle ended its process. They may make it fail from now
	// on, so it does not run as with go test.
	Interrupted string

	stuck *Failure // if it does not end in any order that was tried
	long  bool     // but is busy, so that it might with more time
}

// AllTests is the name of a [Test] that stands for all those of a binary, if their names are not known.
const AllTests = "every test"

// A Failure is a way in which a test fails.
type Failure struct {
	Kind     Kind
	Output   string        // the part of the test's output that shows it
	Schedule *Schedule     // the order with which it fails
	Random   bool          // it needs no choice, but the random numbers of its seed
	Always   bool          // it has passed in no order
	Before   int           // choices before the schedule was shrunk
	Took     time.Duration // to shrink it

	Clock  string   // says when the clock must start; "" if the usual time will do
	Beside []string // the other parallel tests that it needs

	// Unfinished says that shrinking has not shown that each choice is needed.
	Unfinished bool

	test string // that fails
}

// A Kind is a sort of failure.
type Kind string

// The kinds.
const (
	Error    Kind = "error"
	Panic    Kind = "panic"
	Race     Kind = "race"
	Deadlock Kind = "deadlock"
	Hang     Kind = "hang"
	Leak     Kind = "leak"
)
