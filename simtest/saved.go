package simtest

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/progress"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/redact"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/judge"
	"seedbed.example/internal/search/replayer"
	"seedbed.example/internal/search/store"
	"seedbed.example/internal/search/triage"
)

// saved returns the repro files of a test, sorted by name.
func saved(t testing.TB) []string {
	t.Helper()
	if file := requested(t).File; file != "" {
		return []string{file}
	}
	var files []string
	for _, dir := range savedDirs(t.Name()) {
		files = append(files, savedIn(t, dir)...)
	}
	return files
}

func savedIn(t testing.TB, dir string) []string {
	t.Helper()
	entries, err := os.ReadDir(dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		t.Fatal(err)
	}
	var files []string
	for _, e := range entries {
		if !e.IsDir() && strings.HasSuffix(strings.TrimSuffix(e.Name(), ".gz"), ".json") {
			files = append(files, filepath.Join(dir, e.Name()))
		}
	}
	return files
}

// baseNames returns the names of the subtests for some repro files.
func baseNames(files []string) (names []string) {
	for _, file := range files {
		names = append(names, filepath.Base(file))
	}
	return names
}

// runSaved runs saved failures, each as a subtest. It reports whether one still fails, and how many the flags of go test
// have left out.
func (p *property) runSaved(t *testing.T, files []string) (fails bool, leftOut int) {
	t.Helper()
	p.checkOrphans(t)
	watchSubtests(t)
	pending := staleFilesOf(t)
	leftOut, p.savedFiles = len(files), len(files)
	for _, file := range files {
		if p.brokenSetup || t.Skipped() || p.ending.interrupted() {
			break
		}
		t.Run(filepath.Base(file), func(t *testing.T) {
			leftOut--
			still, stale := true, "" // unless rerun returns
			defer func() { fails = fails || still }()
			still, stale = p.rerun(t, file, testCommand(t.Name()))
			pending.note(file, stale)
			if stale != "" {
				t.Skip("it does not apply to this world")
			}
		})
	}
	return fails, leftOut
}

// rerun runs a saved failure, and reports whether it is still there, or its file can't be run. Both fail the test. If
// the file no longer applies, rerun returns a message for the caller to report.
func (p *property) rerun(t testing.TB, file, command string) (fails bool, stale string) {
	t.Helper()
	repro, err := store.OpenRepro(file)
	if err != nil {
		t.Error(err)
		sendVerdict(t, filepath.Base(file), checkers.Unknown)
		return true, ""
	}
	drawn := p.inWorldOf(t, file, repro, func() { fails, stale = p.rerunInWorld(t, file, repro, command) })
	if !drawn {
		return false, staleMessage(file, noWorld)
	}
	if fails && len(p.draws) > 0 {
		t.Log("Its world was drawn with " + describeDraws(p.draws))
	}
	return fails, stale
}

// rerunInWorld goes on with rerun once the test has its world.
func (p *property) rerunInWorld(t testing.TB, file string, repro *store.Repro, command string) (fails bool, stale string) {
	t.Helper()
	verdict := checkers.Unknown
	defer func() { sendVerdict(t, filepath.Base(file), verdict) }() // also after t.Fatal
	if err := p.scenario.Check(repro.Config()); err != nil {        // it fits no world
		t.Errorf("%s: %v", userPath(file), withKnownNames(err))
		return true, ""
	}
	request := requested(t)
	if request.WhatIf {
		if err := p.answerPlayground(t, repro); err != nil {
			t.Error(readable(withKnownNames(err).Error()))
		}
		return false, ""
	}
	command = cmp.Or(request.Command, command)
	p.fileCommand = command
	hunt := p.newHunt()
	how := hunt.Replays()
	how.Exact, how.For, how.From = request.Exact, p.timeForEachFile, p.settings.from
	how.Files = p.savedFiles
	// Real code would take long for another run with a trace. But of many files, few need one.
	how.Record = repro.Versions.Modules != "" && p.savedFiles <= 1
	p.ending.know(userPath(file) + " was being run")
	defer p.ending.know("")
	before := p.state()
	replay, err := renew(p.ending.ctx, t, repro, how)
	if err != nil && p.ending.interrupted() {
		p.ending.report(t, userPath(file)+" was not run to its end")
		return true, ""
	}
	if err == nil {
		err = p.testError(before, replay.Result)
	}
	if _, ok := errors.AsType[*executor.TestError](err); ok {
		p.endWithError(t, err, command)
	}
	if stuck := (*executor.StuckError)(nil); errors.As(err, &stuck) {
		if !stuck.Outside {
			verdict = checkers.Violated
		}
		t.Errorf("%s: %s", userPath(file), readable(err.Error()))
		return true, ""
	}
	if err != nil && strings.HasPrefix(err.Error(), "no machines: ") { // the computer is unfit, and not the file
		t.Errorf("%s was not run: %v", userPath(file), err)
		return false, ""
	}
	if err != nil {
		return false, misfitMessage(file, err)
	}
	if request.File == "" && p.setupFails(t, replay.Result) {
		return true, ""
	}
	if replay.AboutSoftware() != "" {
		t.Logf("%s: %s", userPath(file), replay.AboutSoftware())
	}
	verdict = replay.Result.Verdict
	if p.reportsAsEarlier(t, file, replay, command) {
		return true, ""
	}
	run, err := p.recordReplay(t, replay)
	if err != nil {
		t.Errorf("%s could not be recorded: %s", userPath(file), excerpt(err.Error()))
		return true, ""
	}
	p.writeRequested(t, run)
	if verdict == checkers.Violated {
		if err := p.writeTrace(run.Result); err != nil {
			t.Error(err)
		}
	}
	summary := userPath(file) + " " + readable(replay.Summary(repro))
	switch {
	case verdict == checkers.Violated && judge.Known(p.settings.ignore, replay.Result.Violations):
		own := repro.Violation
		// The pattern may need a secret that the file lacks.
		recurs := own != nil && replay.SameViolation && strings.Contains(own.Message, redact.Mask)
		if own != nil && !recurs && !judge.Known(p.settings.ignore, []checkers.Violation{*own}) {
			verdict = checkers.Unknown
			return false, staleMessage(file, fmt.Sprintf("can no longer be run: its run ends with another failure, which %s hides: %s",
				p.settings.ignoredBy, prose.FirstLines(replay.Result.Violations[0].Message, 1)))
		}
		p.note(t, fmt.Sprintf("%s still fails, as %s says", userPath(file), p.settings.ignoredBy))
		if request.Shrink {
			t.Log("It is not shrunk, since the test ignores it.")
		}
	case replay.IsOtherBug: // the file still guards against its own
		p.fail(t, failureOf(replay), summary, command)
		return true, ""
	case replay.Renewal != "":
		p.outdated = file
		p.fail(t, failureOf(replay), summary, command)
		p.outdated = ""
		t.Logf("Keep the new file in place of the old one: rm %s", quote(userPath(file)))
		return true, ""
	case verdict == checkers.Violated && request.Shrink:
		p.fail(t, failureOf(replay), summary, command)
		return true, ""
	case verdict == checkers.Violated:
		reported := ""
		if !request.Temporary {
			reported = fileWith(run.Result, repro, file)
		}
		if reported != "" && reported != file {
			summary += "\nThis report is about a shorter run, in " + reported
		}
		p.reportSaved(t, file, reported, run, summary)
		return true, ""
	case replay.Stale:
		return false, staleMessage(file, replay.Summary(repro))
	case verdict == checkers.Unknown:
		t.Error(summary)
	case replay.SaysLittle(), repro.Violation == nil && replay.AboutList != "":
		p.note(t, summary)
	default:
		t.Log(summary)
	}
	return false, ""
}

// renew is [replayer.Renew]. With -v it logs the progress of a long search.
func renew(ctx context.Context, t testing.TB, repro *store.Repro, how replayer.Options) (*replayer.Replay, error) {
	log := &searchLog{t: t}
	defer log.flush()
	if testing.Verbose() {
		display := progress.New(progress.Log(func(line string) { log.logf("%s", line) }), progress.LogInterval)
		how.Progress = func(runs int) {
			display.Update(func() progress.Status { return progress.Textf("%d runs near the saved one", runs) })
		}
	}
	return replayer.Renew(ctx, repro, how)
}

// failureOf returns the failure of a replay, for a shrink. Its runs need no trace.
func failureOf(replay *replayer.Replay) triage.Failure {
	config := replay.Result.Config
	config.Record = false
	return triage.Failure{Config: config}
}
