package machine

// An Isolation says how far the machines of a run can have seen each other's package variables. Between the comparisons of
// all variables, a change that nobody knows of goes unnoticed. It shows only later, when that variable is found to change.
// The zero value is that of a run without machines.
type Isolation struct {
	// Unsettled says that the run must be repeated to be the same as later ones.
	Unsettled bool
	// Leaked says that the run is known to have shared something that it should not have.
	Leaked bool

	unwatched bool // at some switch between its machines, not all variables were compared

	// These count how often the process has found variables that change: up to that switch, and up to the end of the run.
	findsWhileWatched, finds uint64
}

// MayHaveLeaked reports whether a variable that was wrongly shared can explain why this run differs from a later one.
func (run Isolation) MayHaveLeaked(later Isolation) bool {
	return run.Leaked || later.Leaked || run.unwatched && later.finds > run.findsWhileWatched
}
