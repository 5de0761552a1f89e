package simtest

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/audience"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/reason"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/testverdict"
	"seedbed.example/internal/search/weaker"
)

// If a weaker claim would allow a failure, the search goes on as if the test stated it. So one search finds all the lines that a
// correct system needs, and a real bug does not stay hidden behind them.

// concessions has the weaker claims under which the search of a test has gone on.
type concessions struct {
	possible bool // the search can go on after its next stop

	claims  []weaker.Claim
	reports []string // one for each claim, of the run that it would allow
	runs    uint64   // that were made before the last claim was added
	outcome string   // of the search since then, as a sentence; or ""
}

// canConcede reports whether a hunt ends at its first failure, and can then go on with the next seed.
func (p *property) canConcede() bool {
	s := &p.settings
	return !s.keepGoing && s.fleet == "" && s.config.Plan == nil && s.bySeed()
}

// weakerClaim returns one that allows a run.
func (p *property) weakerClaim(r *runner.Result) (weaker.Claim, bool) {
	if audience.IsLearner() || p.scripted { // the test of a lesson is not the learner's to change
		return weaker.Claim{}, false
	}
	return weaker.Find(p.ending.ctx, p.scenario, r)
}

// allowance returns the end of the report of a failure that a claim allows.
func allowance(claim weaker.Claim) string {
	return fmt.Sprintf("\n\nIf %s, this line allows the failure:\n    %s", claim.Meaning, claim.Line())
}

// concede adds a claim to all later runs and their commands. The report waits until the search has ended.
func (p *property) concede(claim weaker.Claim, report string) {
	c, s := &p.concessions, &p.settings
	c.claims, c.reports = append(c.claims, claim), append(c.reports, report)
	c.outcome = ""
	p.ending.delay(c.reports)

	s.config.Parameters = claim.AddTo(s.config.Parameters)
	prefix := claim.Parameter + "="
	others := slices.DeleteFunc(strings.Fields(s.set), func(assignment string) bool { return strings.HasPrefix(assignment, prefix) })
	s.set = strings.Join(append(others, prefix+s.config.Parameters[claim.Parameter]), " ")
}

// concedeUnknown reports whether a hunt has ended at a run that a weaker claim would decide, and then adds that claim.
func (p *property) concedeUnknown(t *testing.T, r *explore.Report) bool {
	t.Helper()
	_, why := r.Facts().Verdict()
	if !p.concessions.possible || len(r.Failures) > 0 || len(r.Unknown) != 1 || why.Kind != reason.Blind {
		return false
	}
	seed := r.Unknown[0]
	result, err := executor.Run(p.ending.ctx, p.scenario, p.firstRun(t, seed))
	if err != nil {
		return false
	}
	claim, ok := p.weakerClaim(result)
	if !ok {
		return false
	}

	sendWithReason(t, testverdict.Seeds, checkers.Unknown, why)
	text := fmt.Sprintf("seed %d: unknown: %s\nRun again: %s", seed, readable(why.Text), p.commandFor(seed, r.Runs))
	p.summary.Errors = append(p.summary.Errors, text)
	p.concede(claim, text)
	return true
}

// noteResumed records the outcome of a search under weaker claims that has found nothing. The test fails anyway, so it prints no
// evidence.
func (p *property) noteResumed(t *testing.T, r *explore.Report) {
	t.Helper()
	for _, note := range r.Notes {
		p.note(t, note)
	}
	// Package testing can't tell whether a run has called t.Error in a test that has failed, so this speaks only of violations.
	outcome := "With that edit, the remaining " + prose.Count(r.Runs-r.Ignored, "run") + " had no violation."
	verdict, why := r.Facts().Verdict()
	if verdict == checkers.Unknown {
		outcome += " The verdict on those alone is unknown: " + readable(why.Text)
	}
	p.concessions.outcome = outcome
}

// reportConcessions ends the output of a test whose search has gone on under weaker claims.
func (p *property) reportConcessions(t *testing.T) {
	t.Helper()
	c := p.concessions
	p.concessions = concessions{}
	if len(c.claims) == 0 {
		return
	}
	p.ending.delay(nil)
	for _, report := range c.reports {
		p.ending.report(t, report)
	}

	text := "If the system promises no more than this, say so in its test. Otherwise such a line would hide a bug."
	text += "\n\n    " + indented(weaker.Block(c.claims))
	if c.outcome != "" {
		text += "\n\n" + c.outcome
	}
	p.summary.Verdict = "The test fails, and weaker claims would allow " + prose.Count(len(c.claims), "run") + " that it reports."
	p.summary.Errors = append(p.summary.Errors, text)
	p.ending.report(t, text)
}
