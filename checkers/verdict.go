package checkers

import "seedbed.example/internal/base/checkname"

// A Verdict is the result of a check.
type Verdict string

// The verdicts.
const (
	Holds    Verdict = "holds"
	Violated Verdict = "violated"
	Unknown  Verdict = "unknown" // the check found no violation, but could not decide
)

// A Violation is a property that does not hold, as a checker found it. Checker is the name of the checker, such as
// "linearizability", and Message says what is wrong.
type Violation struct {
	Checker string `json:"checker"`
	Kind    string `json:"kind,omitempty"` // which of the checker's properties, if it has several
	Message string `json:"message"`
	// About is the name of what the violation is about, such as a key or a saga, as
	// log messages and operations mention it; "" if there is none.
	About string `json:"-"`
	// Counterexample has the operations that show the violation; nil if it is not
	// about operations. Reports print them below a Message of one line.
	Counterexample *Counterexample `json:"-"`
	// Excess says how far a measured property is beyond its limit, in any unit that does not grow with the length of
	// the run; 0 if the property is not measured. Shrinking keeps most of it, so that an overload stays one.
	Excess int `json:"-"`
}

// SameKind reports whether v is a violation like want: from the same checker and,
// if want has a kind, of the same kind.
func (v *Violation) SameKind(want *Violation) bool {
	return v.Checker == want.Checker && (want.Kind == "" || v.Kind == want.Kind)
}

// Guarded reports whether the violation is that of a changed message, whose culprit only a guarded run names: see
// [seedbed.example/sim.Options.Guard].
func (v *Violation) Guarded() bool { return checkname.Is(v.Checker, checkname.Aliasing) }

// VerdictOf returns the verdict for a checker that always decides, violated if
// it found anything, together with found.
func VerdictOf(found []Violation) (Verdict, []Violation) {
	if len(found) > 0 {
		return Violated, found
	}
	return Holds, nil
}
