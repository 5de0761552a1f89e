package runner

import (
	"fmt"
	"strings"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/base/reason"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/plugin/watch"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/internal/plugin/watch/figures"
	"seedbed.example/internal/run/claims"
	"seedbed.example/internal/run/guests"
)

// judge makes the last checks of a run, and gives its result the verdict. The phases have ended, and the world is still open.
func (r *run) judge(result *Result) {
	facts := r.gatherFacts()
	judgement := claims.Judge(&r.claims, facts)
	result.Verdict, result.Violations = judgement.Verdict, judgement.Violations
	r.expired = judgement.Expired
	if judgement.Expired {
		watch.Examined(r.world).Count("", evidence.Expired, 1)
	}

	absence, isAbsence := claims.AbsenceIn(judgement.Violations, facts.History)
	if isAbsence {
		r.absence = &absence
	}

	doubt := judgement.Reason
	if judgement.Verdict == checkers.Violated {
		doubt = unsupported(r.world, judgement.Violations)
	}
	if doubt.Exists() {
		result.SetUnknown(doubt)
	}
}

// gatherFacts calls [Setup.Check], and sees whether the servers stay up. It leaves out what could not change the verdict.
func (r *run) gatherFacts() *claims.Facts {
	w := r.world
	f := &claims.Facts{
		Servers: r.servers, Groups: r.cluster.initialGroups,
		Damaged: r.injector.DamagedDisks(), Emptied: r.injector.EmptiedDisks(), IgnoredSyncs: r.injector.IgnoredSyncs(),
	}
	if r.claims.Lifetime > 0 { // it is too costly to compute for each run
		f.ClockSpread = r.clockSpread()
	}
	if r.setup.Check != nil && len(w.Violations()) == 0 && r.extent() != steplist.ListOnly {
		w.CatchPanic("the check", func() { f.Check.Verdict, f.Check.Violations = r.setup.Check() })
		f.Check.Undecided, r.checked = r.undecided, true
	}
	f.History = w.History().Operations()

	// A trial of the shrinker may end before the servers have settled, and before the figures do.
	isOpen := len(w.Violations()) == 0 && r.extent() == steplist.WholeRun && len(claims.Judge(&r.claims, f).Violations) == 0
	if isOpen {
		// This may run the world further, so it comes after the check, which must see the state at the end of the phases.
		r.recovery.awaitPrograms()
		// A list of steps that a failure was shrunk to has lost most of its load, and so has the script that is written from it.
		isShrunk := r.followsList() && (r.config.Script == nil || r.config.KeepLimits)
		f.Overruns = overruns(w, isShrunk)
	}
	if len(w.Violations()) == 0 {
		w.CatchPanic("the description of operations", func() { addCounterexamples(f.Check.Violations) })
	}
	f.Stopped = violationsOf(w)
	return f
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
