package simtest

import (
	"fmt"
	"testing"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/store"
	"seedbed.example/internal/search/triage"
)

// failGroups reports the failures of a hunt that has kept going: one of each group, each in a subtest.
func (p *property) failGroups(t *testing.T, r *explore.Report) {
	t.Helper()
	how := p.triage(t)
	how.Unshrunk = how.Unshrunk || r.Stuck
	if !how.Unshrunk {
		announce(t, fmt.Sprintf("%d of %d runs have failed, and are being grouped", len(r.Failures), r.Runs))
	}
	grouped, err := how.Group(p.ending.ctx, r.Failures, nil)
	if err != nil {
		t.Errorf("the failures could not be grouped by their causes: %s", readable(err.Error()))
	}
	if grouped.Late && !p.ending.interrupted() {
		p.note(t, "the time for grouping the failures ran out: add -timeout 0")
	}

	distinct := len(grouped.Groups)
	for _, g := range grouped.Groups {
		runs := prose.Count(g.Count, "failing run") + " " + g.Needs()
		if g.Unshrunk > 0 {
			runs += fmt.Sprintf(", besides %d with this symptom that were not shrunk", g.Unshrunk)
		}
		smaller := triage.Failure{Config: g.Smallest.Result.Config, Began: g.Smallest}
		p.failSeed(t, g.Failure, smaller, runs)
	}
	for _, u := range grouped.Rests {
		if u.Alone {
			distinct++
			p.failSeed(t, u.First, triage.Failure{Config: u.First.Config()}, prose.Count(u.Count, "failing run"))
		}
	}
	ways := prose.Count(distinct, "distinct way")
	if !grouped.Complete {
		ways = "at least " + ways + ". The grouping was not finished, so failures with one symptom may have several causes"
	}
	p.summary.Verdict = fmt.Sprintf("%d of %d runs fail, in %s.", len(r.Failures), r.Runs, ways)
	t.Error(p.summary.Verdict)
}

// failSeed reports a failure of a hunt in the subtest of its seed. Runs says how many it stands for, or is "".
func (p *property) failSeed(t *testing.T, found store.Failure, failure triage.Failure, runs string) {
	t.Helper()
	failure.AfterRuns = found.AfterRuns
	command := p.commandFor(found.Seed, found.AfterRuns, hashSetting(found.Hash)...)
	what := fmt.Sprintf("seed %d failed (run %d)", found.Seed, p.concessions.runs+found.AfterRuns)
	if runs != "" {
		what += ", and stands for " + runs
	}
	noted := len(p.summary.Failures)
	inSubtest(t, seedTest(found.Seed), func(t *testing.T) {
		t.Helper()
		if found.Stuck {
			p.ending.report(t, fmt.Sprintf("%s\n\nRun again: %s", excerpt(found.Violations[0].Message), command))
			return
		}
		p.fail(t, failure, what, command)
		if len(p.summary.Failures) == noted {
			t.Logf("Its violation was: %s: %s", found.Violations[0].Checker, excerpt(found.Violations[0].Message))
		}
	})
	if len(p.summary.Failures) == noted { // it could not be repeated
		p.noteFailure(headline(found.Violations[0]), what, command)
	}
}

// keepFailures returns a function that passes on the first failure of each symptom as a hunt finds it, so that none is lost
// if the test is killed. It then calls next, unless that is nil.
func (p *property) keepFailures(t *testing.T, log *searchLog, next func(*explore.Report)) func(*explore.Report) {
	p.keeper = triage.Keeper{Scenario: p.scenario, Path: p.triage(t).Path}
	return func(r *explore.Report) {
		for _, f := range p.keeper.Unseen(r.Failures) {
			what, command := fmt.Sprintf("seed %d fails", f.Seed), p.commandFor(f.Seed, f.AfterRuns, hashSetting(f.Hash)...)
			where := ", and is being saved in " + userPath(savedDir(p.test))
			p.sumUpAtOnce(headline(f.Violations[0]), what+where, command)
			if !p.settings.keepGoing { // the hunt ends here, and the shrinker saves the run before it begins
				continue
			}
			text := fmt.Sprintf("%s: %s\n    To repeat it: %s", what, headline(f.Violations[0]), command)
			path := p.keeper.Save(t.Context(), f)
			if path != "" {
				text += "\n    Saved until it is shrunk: " + userPath(path)
			}
			log.announce(text)
		}
		if next != nil {
			next(r)
		}
	}
}
