// Package diagnosis tells a mistake in the set-up of a test from a failure of its service, and says what to change. A
// set-up is wrong if the service does not start or can't be reached, in a run without faults. Such a run has tested
// nothing, so it is neither shrunk nor saved. The package only looks at runs, and makes none.
package diagnosis

import (
	"seedbed.example/checkers"
	"seedbed.example/internal/base/reason"
	"seedbed.example/internal/run/runner"
)

// A Diagnosis is what a run without planned faults has shown of the set-up.
type Diagnosis struct {
	// Mistake exists if the service has not worked. It lists all that is wrong, each with its remedy.
	Mistake reason.Reason

	// Hint lists what the programs have lacked, or is "". A service that works often does without some of that.
	Hint string

	Fails bool // the run does not hold
}

// Suspect reports whether the service has never worked in a run, which may be the effect of its faults.
func Suspect(r *runner.Result) bool {
	x := examine(r)
	return x != nil && x.broken()
}

// MayExplain reports whether a program has lacked something that could be the cause of the violation of a run. A panic or
// a data race comes with its own.
func MayExplain(r *runner.Result) bool {
	if r.Verdict != checkers.Violated {
		return false
	}
	x := examine(r)
	return x != nil && x.ending != inCode && x.ending != panicked && len(x.problems()) > 0
}

// Of returns the diagnosis of a run that had no planned faults.
func Of(r *runner.Result) Diagnosis {
	x := examine(r)
	if x == nil {
		return Diagnosis{}
	}
	d := Diagnosis{Fails: r.Verdict != checkers.Holds}
	problems := x.problems()
	if len(problems) > 0 {
		d.Hint = "Without any fault, this goes wrong too, and may be the cause:" + problems.String()
	}

	// A test can make faults by itself. Then the service may be right not to work, unless it lacks something in any case.
	if !x.broken() || x.Disturbed && !problems.anyCertain() {
		return d
	}
	kind := reason.Untested
	if x.ending == unsupported {
		kind = reason.Unsupported
	}
	headline := "the service does not start or can't be reached, even without faults, so nothing was tested"
	if x.served() && !x.unserved() {
		headline = "a part of the service does not start or can't be reached, even without faults, so the test has ended"
	}
	if x.ending == neverReady && len(problems) == 0 && x.anyMachine(isServedClient) {
		headline = "the service answers, but not as the test expects, even without faults, so nothing was tested"
	}
	d.Mistake = reason.New(kind, headline+x.withSymptoms(problems).String())
	return d
}

// A Series diagnoses runs that can't be repeated without their faults, since the test makes them as it likes.
type Series struct {
	worked  bool // the set-up has, or a failure had another cause
	mistake reason.Reason
}

// Add adds the next run.
func (s *Series) Add(r *runner.Result) {
	if s.worked {
		return
	}
	x := examine(r)
	switch {
	case x == nil:
	case x.broken():
		if r.Verdict != checkers.Holds || !x.Disturbed {
			s.mistake = Of(r).Mistake
		}
	case r.Verdict != checkers.Holds || x.served():
		s.worked, s.mistake = true, reason.Reason{}
	}
}

// Mistake exists if a run has shown one, and the service has worked in none.
func (s *Series) Mistake() reason.Reason { return s.mistake }
