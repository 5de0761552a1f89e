package simtest

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/progress"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/internal/search/store"
	"seedbed.example/internal/search/triage"
	"seedbed.example/internal/search/weaker"
)

// fail has a failure shrunk and saved, and fails the test with its report. What begins the report, and command runs the
// original run again.
func (p *property) fail(t testing.TB, failure triage.Failure, what, command string) {
	t.Helper()
	notRepeated := fmt.Sprintf("%s, and holds when it runs again: the run depends on something outside of its world, "+
		"such as the order of a map or a package variable\n\nRun again: %s", what, command)

	how := p.triage(t)
	if failure.Began == nil { // otherwise the hunt has kept going, and has printed each symptom as it found it
		how.Shrink.Announce = func(r *runner.Result) { announce(t, firstReport(r, what, command, how.Path != nil)) }
	}
	log := &searchLog{t: t}
	how.Shrink.Display = progress.New(progress.Log(log.announce), progress.LogInterval)
	p.ending.know(what + "\nRun again: " + command)
	first := how.Shrink.Announce
	how.Shrink.Announce = func(r *runner.Result) {
		p.ending.know(fmt.Sprintf("%s\n    %s\nRun again: %s%s", what, described(r), command, p.draftLine(how)))
		if first != nil {
			first(r)
		}
	}
	c, err := how.Run(p.ending.ctx, failure)
	log.flush()
	if errors.Is(err, shrinker.ErrNothing) {
		t.Error(notRepeated)
		p.noteNondeterminism(t, "a run has failed only once", p.realCode.Load())
		return
	}
	if err != nil {
		t.Errorf("%s, and can't be repeated: %s\n\nRun again: %s", what, readable(withKnownNames(err).Error()), command)
		return
	}
	if c.SaveErr != nil {
		t.Errorf("this failure could not be saved: %v", c.SaveErr)
	} else {
		p.keeper.Replace(&c.Result.Violations[0])
	}

	// The explanation needs one more run. If that is impossible, the report goes without it.
	account := described(c.Result)
	brief := fmt.Sprintf("%s\n    %s\n%s\nRun again: %s%s", what, account, size(c, account), command, savedLine(c))
	p.ending.know(brief)
	if c.Result.Inventory().Machines && executor.Blocked() != nil {
		t.Error(brief)
		p.noteFailure(account, what, command)
		return
	}
	name := reproName(store.NewRepro(c.Result))
	savedHash := c.Result.Listed().Hash
	c.Result, err = triage.Record(t.Context(), p.scenario, c.Result)
	if err == nil && c.Result.Hash != savedHash {
		defer p.noteNondeterminism(t, "two runs of this failure differ", p.realCode.Load())
	}
	if err == nil && c.Result.Verdict != checkers.Violated {
		t.Error(notRepeated)
		return
	}
	if err == nil {
		err = p.writeTrace(c.Result)
	}
	if err != nil {
		t.Errorf("%s\n\nThe run could not be recorded: %s", brief, excerpt(err.Error()))
		p.noteFailure(account, what, command)
		return
	}
	run := recorded{Result: c.Result}
	claim, isAllowed := weaker.Claim{}, false
	if c.Shrunk != nil && (!c.Shrunk.Late || how.For > 0) { // otherwise the test has no time for more runs
		run = p.withNeighbors(t, c.Result)
		claim, isAllowed = p.weakerClaim(c.Result)
	}
	p.writeRequested(t, run)
	files := p.page(t, run, name) + p.writeDisks(t, c.Result)
	account = explained(run)
	text := report(c, account, what, p.commandsFor(c.Result, c.Path, command), files)
	summed := account + "\n" + size(c, account) + savedLine(c)
	if isAllowed {
		text, summed = text+allowance(claim), summed+allowance(claim)
	}
	p.noteFailure(summed, what, command)
	if isAllowed && p.concessions.possible {
		p.ending.report(t, what+". A weaker claim would allow that, so its report is further down."+savedLine(c))
		p.concede(claim, text)
	} else {
		p.ending.report(t, text)
		p.concessions.outcome = "That edit is not enough: " + what + " even so, and its report is the first one above."
	}
	p.debug(t, c.Result, c.Path)
}

// draftLine returns the line of a report that says where a failure is saved while it is shrunk, or "".
func (p *property) draftLine(how triage.Triage) string {
	if how.Path == nil {
		return ""
	}
	return "\nSaved:     the smallest run so far, in " + userPath(savedDir(p.test))
}

// triage returns what is done with the failures of a test.
func (p *property) triage(t testing.TB) triage.Triage {
	h := p.newHunt()
	request := requested(t)
	dir := cmp.Or(request.Repros, savedDir(p.test))
	how := triage.Triage{
		Shrink:   h.Shrink(),
		Unshrunk: os.Getenv("SEEDBED_INTERNAL_NO_SHRINKING") != "", // for the many failures in the tests of the lessons
	}
	draws, outdated := p.draws, filepath.Base(p.outdated)
	how.Path = func(r *store.Repro) string {
		r.Draws = draws // a run does not know them, and each repro passes here before it is written
		name := reproName(r)
		if name == outdated { // a renamed function does not change the trace hash
			name = strings.TrimSuffix(name, store.ReproSuffix) + "-new" + store.ReproSuffix
		}
		return filepath.Join(dir, name)
	}
	if p.draw != nil && flagValue("rapid.nofailfile") == "true" || isBenchmark(p.test) { // no test would run the file of a benchmark
		how.Path = nil
	}
	how.Shrink.Runs, how.Shrink.Workers = request.Runs, request.Workers
	how.Shrink.Search = max(uint64(p.seeds), p.settings.seeds)
	how.Shrink.Patient = request.Shrink
	how.Shrink.KeepSymptom = p.settings.keepGoing
	if p.served == "" { // a fuzz test has no worker processes
		how.Shrink.Process = nil
	}
	how.Deadline, how.For = deadlineOf(t), p.settings.shrinkFor
	return how
}

// deadlineOf returns when the go command ends a test, or zero. A fuzz test does not tell that.
func deadlineOf(t testing.TB) (deadline time.Time) {
	if test, ok := t.(*testing.T); ok {
		deadline, _ = test.Deadline()
	}
	return deadline
}
