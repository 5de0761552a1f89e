// Package checkname has the names of the checkers that Seedbed's own code reports or asks for. Saved failures have these
// names, so they can't be changed.
//
// A test may report violations under any other name, which is why the field Checker of a violation is a string.
package checkname

import "slices"

// A Name is that of a checker.
type Name string

// These examine a history.
const (
	Linearizability Name = "linearizability"
	Isolation       Name = "isolation"
	Durability      Name = "durability"
	Objectives      Name = "objectives"
)

// These examine what the test demands.
const (
	Always     Name = "always"
	Never      Name = "never"
	Eventually Name = "eventually"
	Assertion  Name = "assertion"
	Invariant  Name = "invariant"
	Invariants Name = "invariants"
	Replicas   Name = "replicas"
	Liveness   Name = "liveness"
	Budget     Name = "budget"
	Check      Name = "check"
	Property   Name = "property"
	Script     Name = "script"
)

// These find code that is wrong whatever it is meant to do.
const (
	Panic          Name = "panic"
	RecoveredPanic Name = "recovered panic" // may be how a server is meant to work, so a test can ignore it by this name
	DataRace       Name = "data race"
	Deadlock       Name = "deadlock"
	Exit           Name = "exit"
	ExitCode       Name = "exit code"
	EventLimit     Name = "event limit"
	Aliasing       Name = "aliasing"
	Versions       Name = "versions"
)

// Unsupported is no violation. It ends a run whose code needs something that the simulation does not have.
const Unsupported Name = "unsupported"

// Is reports whether the Checker of a violation is one of some names.
func Is(checker string, names ...Name) bool { return slices.Contains(names, Name(checker)) }
