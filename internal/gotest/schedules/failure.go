package schedules

import "time"

// A Test is what a search has found out about a test, an example or a fuzz target.
type Test struct {
	Pace int // how many times longer than usual its work takes on the virtual clock; 0 if it needs no pace

	Name       string
	Runs       uint64
	Took       time.Duration
	Failure    *Failure // nil if none was found
	Leak       string   // the report of a leak that every order has
	LeakPlaces []string // how and where the goroutines of that report wait
	Parts      []Part   // of a run that has passed

	// Others are the further ways in which it has failed, in a search that keeps going. They are not shrunk.
	Others []*Failure
	// Undecided counts the runs after its failure that say nothing, such as those that start a program.
	Undecided uint64

	// Unconfirmed is set if it has failed in each order that was tried. The simulation may be the cause, so that counts
	// only if it fails in the same way in real time.
	Unconfirmed *Failure

	LeftOut string            // why it was not searched, or not to the end; "" if it was
	Output  string            // that shows why, if any
	Skipped map[string]string // its subtests and specs that were not searched, with the reason

	// Interrupted names files that the test had changed when an obstacle ended its process. They may make it fail from now
	// on, so it does not run as with go test.
	Interrupted string

	sample *request // for one run that has passed; nil if none has

	stuck *Failure // if it does not end in any order that was tried
	long  bool     // but is busy, so that it might with more time
	ways  []string // what identifies the failures of the orders behind Unconfirmed
}

// AllTests is the name of a [Test] that stands for all those of a binary, if their names are not known.
const AllTests = "every test"

// A Failure is a way in which a test fails.
type Failure struct {
	Test     string
	Kind     Kind
	Headline string
	Output   string        // the part of the test's output that shows it
	Schedule *Schedule     // the order with which it fails
	Random   bool          // it needs no choice, but the random numbers of its seed
	Always   bool          // it has passed in no order
	Before   int           // choices before the schedule was shrunk
	Took     time.Duration // to shrink it

	Clock  string   // says when the clock must start; "" if the usual time will do
	Beside []string // the other tests that it needs
	Order  []string // if it needs a sequence of tests: all of them
	Leak   string   // how and where the goroutine waits, if the search has found it leaked

	Iterations []string // describe those over maps on whose order it depends
	Select     string   // describes one with whose default case it fails, if it needs no choice
	CPU        int      // its GOMAXPROCS, if the test passes with another value of -cpu; else 0

	Runs     uint64        // until it was found
	Searched time.Duration // for those
	Count    uint64        // of the runs that have failed in this way

	// These are of the run that Output is from.
	Log     string   // its whole output
	Files   string   // its temporary directory; "" if it has left nothing there
	Changed []string // the other files that it has changed
	Parts   []Part

	Artifacts []Artifact // of that run; they are among its Files until [Binary.MoveArtifacts]

	// Unfinished says that shrinking has not shown that each choice is needed.
	Unfinished bool

	way     string // see [result.failure]
	request request
}

// NeedsOthers reports whether the run of the failure has more than one test.
func (f *Failure) NeedsOthers() bool { return len(f.Schedule.parallel) > 1 }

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
