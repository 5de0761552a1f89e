package simtest

import (
	"fmt"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/reason"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/judge"
	"seedbed.example/internal/search/testverdict"
)

// printHunt fails the test if a hunt has found a failure, or has tested too little. The hunt was
// late if the deadline of the test has ended it.
func (p *property) printHunt(t *testing.T, r *explore.Report, mismatch *explore.Mismatch, late bool) {
	t.Helper()
	p.noteShortfall(r, late)
	verdict, why := r.Facts().Verdict()
	sendWithReason(t, testverdict.Seeds, verdict, why)
	if r.Diagnosis.Mistake.Exists() {
		p.failSetup(t, r.Diagnosis.Mistake, p.commandFor(r.From, 1))
		return
	}
	announceHint(t, r)
	switch {
	case len(r.Failures) > 1:
		p.failGroups(t, r)
	case len(r.Failures) == 1:
		p.summary.Verdict = fmt.Sprintf("1 of %s fails.", prose.Count(r.Runs, "run"))
		p.failSeed(t, r.Failures[0], r.FirstFailure(), "")
	case verdict == checkers.Holds:
		p.summary.Verdict = prose.Count(r.Runs-r.Ignored, "new run") + " hold."
	default:
		p.summary.Verdict = fmt.Sprintf("The verdict on %s is unknown.", prose.Count(r.Runs, "run"))
	}
	for _, note := range r.Notes {
		p.note(t, note)
	}
	unit := "seeds"
	if r.Sweep != nil { // all its runs have one seed
		unit = "runs"
		p.note(t, fmt.Sprint("sweep: ", r.Sweep))
	}
	if len(r.Failures) > 0 {
		p.noteSlowdowns(t, r.Facts())
		return
	}
	if p.settings.hash != "" { // the command repeats a search, since the seed alone does not decide the run
		p.noteIfPasses("no run fails as the one with the trace hash " + p.settings.hash + " did. " + judge.AfterOtherRun)
	}
	if r.Ignored > 0 {
		p.note(t, fmt.Sprintf("%s that fail as %s says: %d", unit, p.settings.ignoredBy, r.Ignored))
	}
	operations := fmt.Sprint(r.Operations, " operations")
	if r.Answered < r.Operations {
		operations += fmt.Sprintf(" (%d answered)", r.Answered)
	}
	digest := fmt.Sprint("trace hash ", r.Digest)
	if mismatch != nil {
		digest = "no trace hash"
	}
	t.Logf("%d %s hold: %s/s, %v simulated, %s, %s",
		r.Runs-r.Ignored-uint64(len(r.Unknown)), unit, prose.Rate(r.RunsPerSecond()), r.Simulated.Round(time.Second),
		operations, digest)
	p.noteMismatch(t, mismatch)
	if len(r.Unknown) > 0 {
		p.failWith(t, fmt.Sprintf("seed %d (the first of %d): unknown: %s\nRun again: %s",
			r.Unknown[0], len(r.Unknown), readable(r.Reason()), p.commandFor(r.Unknown[0], r.Runs)))
	} else {
		p.conclude(t, r.Facts())
	}
	p.noteUnusedParameters(t)
}

// noteShortfall adds to a report that a limit of time has ended the hunt before it had done what was asked.
func (p *property) noteShortfall(r *explore.Report, late bool) {
	const advice = "run fewer seeds, or add -timeout 0"
	length, lacksRuns := p.settings.length, r.Runs < r.Wanted
	runs := fmt.Sprintf("%d of %d seeds", r.Runs, r.Wanted)
	switch {
	case len(r.Failures) > 0 && !p.settings.keepGoing: // it was to end there
	case late && length > 0:
		r.Notes = append(r.Notes, fmt.Sprintf("the search was shorter than %s=%v, because its start took so long "+
			"that the test ran out of time: add -timeout 0", lengthVariable, length))
	case late && lacksRuns && r.Verdict() == checkers.Holds:
		r.Doubt(reason.New(reason.Incomplete, "out of time after "+runs+", which held: "+advice))
	case late && lacksRuns:
		r.Notes = append(r.Notes, "out of time after "+runs+": "+advice)
	case r.Stuck:
		r.Notes = append(r.Notes, "the search could not go on after a run that does not end")
	case length > 0 && r.Runs == r.Wanted && r.Wall()+p.timeOfFiles < length:
		r.Notes = append(r.Notes, fmt.Sprintf("the search had made all its %s before the end of %s=%v",
			prose.Count(r.Runs, "run"), lengthVariable, length))
	case lacksRuns && length > 0 && r.Wall()+p.timeOfFiles >= length:
		r.Notes = append(r.Notes, fmt.Sprintf("%s, because of %s=%v", runs, lengthVariable, length))
	}
}

// noteUnusedParameters logs those that were set for a workload, if there is none.
func (p *property) noteUnusedParameters(t testing.TB) {
	t.Helper()
	for _, name := range []string{"clients", "operations", "keys"} {
		if p.noClients.Load() && p.settings.config.Parameters[name] != "" {
			p.note(t, fmt.Sprintf("%s: %s has no effect, because the Setup has no Workload", p.settings.setBy(name), name))
		}
	}
}

// conclude fails the test if the verdict on runs without a failure is unknown, and otherwise logs what they have shown.
func (p *property) conclude(t testing.TB, facts *judge.Facts) {
	t.Helper()
	verdict, why := facts.Verdict()
	if verdict == checkers.Unknown {
		p.failWith(t, "unknown: "+readable(why.String()))
		if why.Kind == reason.Incomplete && facts.Runs > 0 { // what it has covered is still worth something
			announce(t, "checked so far: "+facts.Basis.Evidence.Summary())
		}
		p.noteSlowdowns(t, facts)
		return
	}
	p.logShown(t, facts)
}

// logShown says what runs that hold have tested. That is worth as much as the verdict, so it does not wait for -v.
func (p *property) logShown(t testing.TB, facts *judge.Facts) {
	t.Helper()
	shown := facts.Basis.Evidence.Summary()
	announce(t, "checked: "+shown)
	p.summary.Shown = prose.ForTerminal(shown)
	faults := facts.Basis.Evidence.FaultSummary()
	if faults != "" {
		p.note(t, "faults injected, in total (seedbed list faults describes them): "+faults)
	}
	for _, gap := range facts.NotTested() {
		p.note(t, "not tested: "+gap)
	}
	p.noteSlowdowns(t, facts)
	p.logCounts(t, facts.Counts())
	p.logNeverCalled(t, facts)
}

func (p *property) noteSlowdowns(t testing.TB, facts *judge.Facts) {
	t.Helper()
	for _, slowdown := range facts.Basis.Evidence.Slowdowns {
		p.note(t, "slow: "+slowdown.String())
	}
}

// sendVerdict tells the command of Seedbed a verdict, if that has started the test.
func sendVerdict(t testing.TB, subject string, verdict checkers.Verdict) {
	t.Helper()
	sendWithReason(t, subject, verdict, reason.Reason{})
}

func sendWithReason(t testing.TB, subject string, verdict checkers.Verdict, why reason.Reason) {
	t.Helper()
	if err := testverdict.Send(subject, verdict, why.Kind); err != nil {
		t.Errorf("the verdict could not be passed on: %v", err)
	}
}
