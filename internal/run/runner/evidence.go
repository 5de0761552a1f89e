package runner

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"

	"seedbed.example/internal/base/redact"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/ability"
	"seedbed.example/internal/plugin/watch"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/guests"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// evidence returns what the run has examined, and what its setup kept it from examining.
func (r *run) evidence() evidence.Evidence {
	w, s := r.world, &r.setup
	for _, kind := range s.Kinds {
		w.ExpectKind(kind)
	}
	all := guests.Evidence(w)
	if r.checked && !slices.ContainsFunc(all.Items, isOfCheck) && len(w.Violations()) == 0 {
		watch.Examined(w).Count("", evidence.OwnChecks, 1)
		all = guests.Evidence(w)
	}

	l := &s.Workload
	if !l.used() && l.Clients+l.Operations+l.Keys+len(l.Functions) > 0 {
		all.Flaws = append(all.Flaws, "the Workload has neither Store nor Client, so it sent no operation: set one of them")
	}
	if len(r.servers) == 0 && r.wantsFaults && s.profile() != faults.ProfileCalm {
		all.Flaws = append(all.Flaws,
			`no fault was injected: the world has no server. Add one with AddNode or Serve, or set Faults: "calm"`)
	}
	if l.Store != nil && s.Check == nil {
		all.Omit("the answers of the store, because the Setup has no Check")
	}
	if s.Check == nil { // otherwise a check that is never called has been replaced, as in a world that builds on another
		r.countJudgement(w, &all)
	}
	r.operator.countActions(&all)
	if r.planning.namesUndrawnFaults() {
		isOfDisks := func(item evidence.Item) bool { return item.What == evidence.DamagedWrites }
		all.Undrawn = r.planning.undrawnFaults(ability.Any(r.world, ability.CallSystem) || slices.ContainsFunc(all.Items, isOfDisks))
	}
	for _, storm := range watch.Storms(w, r.config.Seed) {
		all.AddSlowdown(storm)
	}
	all.Finished = len(w.Clients()) > 0 && r.progress.clientsFinished()
	short := r.shortSpan()
	if short.Runs > 0 && r.planning.mayLengthenSpan() { // then the test needs no advice
		r.wantedSpan = short.Wanted
	} else {
		all.ShortSpan = short
	}
	all.LateWork = r.lateWork.evidence()
	if r.claims.MayBeLate && r.patience.slowest > 0 {
		all.SlowestRecovery = evidence.Recovery{Took: r.patience.slowest, Seed: r.config.Seed}
	}
	r.countUses(&all)
	if ability.Any(r.world, ability.CallSystem) {
		for _, kind := range r.injector.Occurred() {
			all.AddItem(evidence.Item{What: evidence.Faults(string(kind)), Count: 1})
		}
	}

	// Errors are normal under faults, and their texts are worth making only if they may have to explain something.
	if len(r.errors) > 0 && (len(all.Lacking()) > 0 || !r.succeededUnderFaults()) {
		for _, e := range r.errors {
			all.AddError(evidence.Error{Text: redact.Text(e.String()), Count: 1}) // hunts save their evidence
		}
	}
	return all
}

func isOfCheck(item evidence.Item) bool { return item.Check != "" }

// countJudgement is for a run without a [Setup.Check]. It adds whether anything else has judged the answers of its clients, and
// whether the checks that the test has made for those were called.
func (c *checkResults) countJudgement(w *engine.World, all *evidence.Evidence) {
	if !hasAnswersToJudge(w.History()) {
		return
	}
	// A budget says nothing about answers, and a server can't see which ones its clients have got.
	judges := func(item evidence.Item) bool { return isOfCheck(item) && !item.IsBudget() }
	isJudged := slices.ContainsFunc(all.Items, judges) || all.Count(evidence.Comparisons) > 0 || w.HasOutsideAssertion()
	all.CountUse(evidence.SetupCheck, "", isJudged)

	// A property of rapid has no Setup.Check, and replaces a check by calling another one.
	replaces := func(item evidence.Item) bool { return judges(item) && item.What != evidence.InvariantRuns }
	if slices.ContainsFunc(all.Items, replaces) {
		return
	}
	for _, made := range c.made {
		all.CountUse(evidence.MadeCheck, made.name, made.called)
	}
}

// hasAnswersToJudge reports whether clients have recorded answers that could be wrong. A client that always gets the same one,
// as for a ping, records it only to show progress, and so do HTTP clients.
func hasAnswersToJudge(h *history.History) bool {
	var first *history.Operation
	operations := h.Operations()
	for i := range operations {
		op := &operations[i]
		_, isRequest := op.Input.(Request)
		if op.Outcome != history.OK || isRequest {
			continue
		}
		first = cmp.Or(first, op)
		_, ofStore := op.Input.(history.Input)
		if ofStore || !reflect.DeepEqual(op.Output, first.Output) {
			return true
		}
	}
	return false
}

// shortSpan counts the run if the search has had no time for a series of faults, each of which takes the servers a timeout
// to notice.
func (r *run) shortSpan() evidence.ShortSpan {
	const fewestTimeouts, wantedTimeouts = 6, 16
	if !r.drawsPlan || r.setup.ownPlan != nil || r.setup.profile() == faults.ProfileCalm ||
		ability.Any(r.world, ability.RunThreads) {
		return evidence.ShortSpan{}
	}
	span := r.phases.faultsEnd - r.phases.origin
	timeouts := watch.TimeoutsOf(r.world, span)
	if timeouts.Least <= span/fewestTimeouts {
		return evidence.ShortSpan{}
	}
	wanted := wantedTimeouts * min(timeouts.Least, sim.MaxTime/wantedTimeouts)
	return evidence.ShortSpan{Runs: 1, Span: span, Timer: timeouts.Timer, Wanted: wanted}
}

// succeededUnderFaults reports whether an operation has succeeded in the fault phase.
func (r *run) succeededUnderFaults() bool {
	return slices.ContainsFunc(r.world.History().Operations(), func(op history.Operation) bool {
		return op.Outcome == history.OK && op.Return <= r.phases.faultsEnd
	})
}

// A clientError is what a [Store] or an HTTP client has got for an operation.
type clientError struct {
	operation fmt.Stringer
	err       error
}

func (e clientError) String() string {
	return fmt.Sprintf("%v: %.300q", e.operation, fmt.Sprint(e.err))
}

// NoteError implements [surroundings.Driver].
func (c *checkResults) NoteError(operation fmt.Stringer, err error) {
	const sample = 16
	if len(c.errors) < sample {
		c.errors = append(c.errors, clientError{operation, err})
	}
}

// firstError returns a line with the first error that a client has got, or "".
func (c *checkResults) firstError() string {
	if len(c.errors) == 0 {
		return ""
	}
	return "\nThe first error of a client was in " + c.errors[0].String()
}
