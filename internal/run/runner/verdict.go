package runner

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/base/reason"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/plugin/watch/figures"
	"seedbed.example/internal/run/guests"
)

// A judge gives a run its verdict.
type judge struct {
	*basis
	cluster  *cluster
	recovery *recovery
	expiry   *expiry
	checks   *checkResults

	review         review // with which a workload wants to test its violation, or nil
	checked        bool   // [Setup.Check] has been called
	checkIsExcused bool   // it has returned violations, and the run has passed over them
}

// decide gives the result of a run its verdict, after the phases have ended and before the world is closed.
func (j *judge) decide(result *Result) {
	verdict, violations := j.check()
	result.Verdict, result.Violations = verdict, violations

	var doubt reason.Reason
	switch verdict {
	case checkers.Unknown:
		doubt = reason.New(reason.Undecided, cmp.Or(j.checks.undecided, outOfTime))
	case checkers.Violated:
		doubt = cmp.Or(unsupported(j.world, violations), j.excuse(violations[0]))
	}
	if doubt.Exists() {
		result.SetUnknown(doubt)
	}
}

// outOfTime is the [Result.Reason] after a check that could not decide.
const outOfTime = "the check could not decide: its work is limited, and it decides more " +
	"if there are fewer operations on one key, or if all written values differ"

// check returns what the world and [Setup.Check] have found. There are violations if and only if the verdict is violated.
func (j *judge) check() (verdict checkers.Verdict, found []checkers.Violation) {
	w := j.world
	if j.setup.Check != nil && len(w.Violations()) == 0 && j.extent() != steplist.ListOnly {
		w.CatchPanic("the check", func() { verdict, found = j.setup.Check() })
		j.checked = true
	}
	verdict, found = reconcile(verdict, found)
	if verdict == checkers.Violated && j.expiry.excusesAll(found) {
		verdict, found, j.checkIsExcused = checkers.Holds, nil, true
	}

	// This may run the world further, so it comes after the check, which must see the state at the end of the phases.
	if verdict != checkers.Violated && len(w.Violations()) == 0 && j.extent() == steplist.WholeRun {
		j.recovery.awaitPrograms()
	}
	if len(w.Violations()) == 0 {
		w.CatchPanic("the description of operations", func() { addCounterexamples(found) })
	}
	if len(w.Violations()) > 0 {
		return checkers.Violated, violationsOf(w)
	}

	// A wrong answer matters more than its cost. A trial of the shrinker may end before the figures do.
	if verdict != checkers.Violated && j.extent() == steplist.WholeRun {
		// A list of steps that a failure was shrunk to has lost most of its load, and so has the script that is written from it.
		isShrunk := j.followsList() && (j.config.Script == nil || j.config.KeepLimits)
		exceeded := overruns(w, isShrunk)
		if len(exceeded) > 0 {
			return checkers.Violated, exceeded
		}
	}
	return verdict, found
}

// reconcile makes the two results of a user's check agree with each other.
func reconcile(verdict checkers.Verdict, found []checkers.Violation) (checkers.Verdict, []checkers.Violation) {
	if len(found) > 0 {
		return checkers.Violated, found
	}
	var mistake string
	switch verdict {
	case "", checkers.Holds:
		return checkers.Holds, found
	case checkers.Unknown:
		return checkers.Unknown, found
	case checkers.Violated:
		mistake = "Setup.Check returned the verdict violated, without a violation"
	default:
		mistake = fmt.Sprintf("Setup.Check returned the verdict %q: want checkers.Holds, Violated or Unknown", verdict)
	}
	return checkers.Violated, []checkers.Violation{{Checker: string(checkname.Check), Message: mistake}}
}

// violationsOf returns the violations that have stopped a world, with their times in their messages.
func violationsOf(w *engine.World) []checkers.Violation {
	var all []checkers.Violation
	for _, v := range w.Violations() {
		message := fmt.Sprintf("at %v: %s", v.At.Round(time.Microsecond), v.Message)
		found := checkers.Violation{Checker: v.Checker, Kind: v.Kind, About: v.About, Message: message}
		if checkname.Is(v.Checker, checkname.Budget) { // a budget stops a run only if that is far beyond it
			found.Excess = figures.MostExcess
		}
		all = append(all, found)
	}
	return all
}

// addCounterexamples appends the operations of a counterexample to each message that is a single line.
func addCounterexamples(found []checkers.Violation) {
	for i := range found {
		v := &found[i]
		if v.Counterexample != nil && !strings.Contains(v.Message, "\n") {
			v.Message += v.Counterexample.Lines()
		}
	}
	omitRepeatedLines(found)
}

// omitRepeatedLines removes the operations from the message of a violation if those of the
// one before are the same.
func omitRepeatedLines(found []checkers.Violation) {
	lines := ""
	for i := range found {
		c := found[i].Counterexample
		switch {
		case c == nil:
		case c.Lines() == lines:
			found[i].Message = strings.TrimSuffix(found[i].Message, lines)
		default:
			lines = strings.TrimSuffix(c.Lines(), "\n  "+c.Confirmation)
		}
	}
}

// unsupported returns a reason if the violations come from a limit of the simulation, and say nothing about the code.
func unsupported(w *engine.World, found []checkers.Violation) reason.Reason {
	for _, v := range found {
		if checkname.Is(v.Checker, checkname.Unsupported) {
			return reason.New(reason.Unsupported, v.Checker+": "+v.Message)
		}
	}
	doubt := guests.Of(w).Doubt(found[0].Checker + ": " + found[0].Message)
	if doubt == "" {
		return reason.Reason{}
	}
	return reason.New(reason.Unsupported, doubt)
}
