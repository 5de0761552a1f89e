package judge

import (
	"seedbed.example/checkers"
	"seedbed.example/internal/plugin/watch/evidence"
)

// A Reaction is what a test does under sabotage. It is information about the test, and no verdict on the system.
type Reaction int

// The reactions.
const (
	Noticed    Reaction = iota // a run has a violation
	Doubted                    // there is none, but the verdict is unknown, which fails a test too
	Missed                     // the test passes
	NotApplied                 // the world has nothing that the sabotage could act on
)

// Reaction returns that of a test whose hunt under sabotage has these facts.
func (f *Facts) Reaction() Reaction {
	verdict, _ := f.Verdict()
	switch {
	case verdict == checkers.Violated:
		return Noticed
	case verdict == checkers.Unknown:
		return Doubted
	case f.Basis.Evidence.Count(evidence.Sabotaged) == 0:
		return NotApplied
	default:
		return Missed
	}
}
