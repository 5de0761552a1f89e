package guests

import (
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/run/surroundings"
)

// Shortcuts make real code fast, and so give it causes of its own to make a run again. The methods are for closed worlds.
type Shortcuts interface {
	// Causes returns the table of those causes, in the order in which they are dealt with. It is the same for each call.
	Causes() []*Cause

	// Learn is called with each run of the world's series, before any cause is asked about it.
	Learn(Run)

	// MayHaveLeaked reports whether something that this world has wrongly shared can explain why a later one differs.
	MayHaveLeaked(later *engine.World) bool
}

// A Stage says when the runner deals with a cause.
type Stage int

const (
	// Settling causes come before all others. When none applies, the run is the same as later ones will be.
	Settling Stage = iota

	// Confirming causes come when the runner has no doubt of its own about a failure.
	Confirming
)

// A Cause is a reason to make a run again.
type Cause struct {
	Stage Stage

	// Most is how often the cause is dealt with for one verdict, or 0 for as long as it applies.
	Most int

	Applies func(Run) bool

	// Repeat returns the run that takes the place of another. The surroundings of that run hold from then on.
	Repeat func(Series, Run) (Run, error)
}

// A Series makes the run that is being considered again, in given surroundings.
type Series interface {
	// Again makes it once.
	Again(surroundings.Run) (Run, error)

	// Confirm makes a run that has failed until no settling cause applies.
	Confirm(surroundings.Run) (Run, error)
}

// A Run is one that has ended.
type Run interface {
	World() *engine.World

	// Surroundings returns those in which the run was asked for.
	Surroundings() surroundings.Run

	// Outcome returns its verdict.
	Outcome() Outcome

	// SetUnrepeated replaces the verdict by unknown, so that the run does not hide the failure that it was meant to repeat.
	SetUnrepeated(failed Run, why string)
}

// An Outcome is the verdict of a run. If that is unknown, the run neither holds nor has failed.
type Outcome struct {
	Holds, Failed bool
	Kind          FailureKind // of its first violation, if it has failed
}

// A FailureKind is the same for the runs of a search that fail in the same way.
type FailureKind struct{ Scenario, Checker, Kind string }

// FailsOnlyOnce reports whether a run has failed and its repetition holds, although the simulation has found nothing in
// between that its machines had wrongly shared.
func FailsOnlyOnce(first, second Run) bool {
	if !first.Outcome().Failed || !second.Outcome().Holds {
		return false
	}
	return !Of(first.World()).MayHaveLeaked(second.World())
}

// DependsOnOutside is the usual reason for [Run.SetUnrepeated].
const DependsOnOutside = "the run failed, and holds when it runs again. It depends on something outside of its world, " +
	"such as a variable that the runs of the test share."
