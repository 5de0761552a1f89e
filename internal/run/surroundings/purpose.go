package surroundings

// A Purpose says why a run is made, and so whether its result counts.
//
// Three shortcuts make runs with real code fast: machines exchange only the package variables that are known to change,
// a program may get the process of an earlier start, and waits skip time. Each can cause a failure that is none. So a
// failure counts only when it has been repeated without them, and when its workload has had the chance to review it.
// A run whose result will not be reported leaves out some of that work, and the methods say which.
type Purpose uint32

const (
	// Verdict is for a run whose result counts.
	Verdict Purpose = iota

	// Screening is for the runs of a hunt whose set-up may be broken. Such a run counts unless it has hurried. If it has,
	// the hunt diagnoses the set-up, and then makes the run again for its Verdict.
	Screening

	// Trial is for a run of which the caller only asks whether it fails, as the shrinker does. Its failure counts when a
	// run for the Verdict has repeated it.
	Trial

	// Diagnosis is for the run without faults that shows whether a set-up works. It never counts.
	Diagnosis

	// Review is for the run without faults with which a workload tests its own violation. It never counts.
	Review

	// NegativeControl is for the run that shows whether a test would notice its [Run.Sabotage], which then strikes all
	// servers when the clients have done the most. It should fail, and never counts.
	NegativeControl

	// Survey is for the run without faults from which the search learns what a system has. It never counts.
	Survey

	// Candidate is a Trial of a service that may fail only because it has skipped time, or for a reason that a review would
	// excuse. The caller must be ready for a run for the Verdict that holds.
	Candidate
)

// MayHurry reports whether a program that keeps exiting is restarted more and more rarely. A run in which that has
// happened is not the run of its seed.
func (p Purpose) MayHurry() bool { return p == Screening || p == Diagnosis || p == Survey }

// Disturbs reports whether the seed may pause goroutines and reorder threads. A run that is not disturbed also waits
// for programs that give up late.
func (p Purpose) Disturbs() bool { return p != Diagnosis && p != Review && p != Survey }

// RepeatsFailure reports whether a run that has taken shortcuts is made again if it fails.
func (p Purpose) RepeatsFailure() bool { return p != Review && p != NegativeControl }

// IsTrial reports whether the caller only asks whether the run fails.
func (p Purpose) IsTrial() bool { return p == Trial || p == Candidate }

// NeedsNewProcesses reports whether that second run gives each start of a program a new process.
func (p Purpose) NeedsNewProcesses() bool { return !p.IsTrial() }

// TrustsSkips reports whether a failure stands although its run has skipped time.
func (p Purpose) TrustsSkips() bool { return p == Candidate || p == NegativeControl }

// Rests reports whether the run may go on after its clients have finished.
func (p Purpose) Rests() bool { return p != Diagnosis && p != Review && p != NegativeControl }

// ReviewsFailure reports whether a workload may test its violation with further runs.
func (p Purpose) ReviewsFailure() bool { return p == Verdict || p == Screening || p == Trial }
