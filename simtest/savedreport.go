package simtest

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/judge"
	"seedbed.example/internal/search/replayer"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/internal/search/triage"
)

// recordReplay returns the run of a replay that a report tells. It has a trace only if somebody will read that.
func (p *property) recordReplay(t testing.TB, replay *replayer.Replay) (recorded, error) {
	request, run := requested(t), replay.Result.Listed()
	fails := run.Verdict == checkers.Violated
	isExplained := fails && !judge.Known(p.settings.ignore, run.Violations) && replay.Renewal == "" && !request.Shrink
	isWanted := request.Page != "" || request.PostMortem != "" || fails && os.Getenv(traceVariable) != ""
	if !isExplained && !isWanted {
		return recorded{Result: run}, nil
	}
	runs := executor.Executor{Scenario: p.scenario}
	if isExplained {
		run, runs.Echo = p.asList(t, run), echoOfSavedFailure
	}
	run, err := triage.RecordWith(t.Context(), runs, run)
	if err != nil {
		return recorded{}, err
	}
	if fails && run.Verdict != checkers.Violated {
		return recorded{}, errors.New("it holds when it runs again, so it depends on something outside of its world")
	}
	if replay.Result.Verdict == checkers.Unknown { // as it is if the file is stale, which its run does not know
		run.SetUnknown(replay.Result.WhyUnknown())
	}
	if !isExplained {
		return recorded{Result: run}, nil
	}
	return p.withNeighbors(t, run), nil
}

// A savedCause is what saved failures have in common that are likely the same bug.
type savedCause struct {
	symptom  shrinker.Symptom
	families string // of their faults
}

// reportsAsEarlier fails the test with a few lines, if a saved failure is like one that has had its report. It reports
// whether it has done so.
func (p *property) reportsAsEarlier(t testing.TB, file string, replay *replayer.Replay, command string) bool {
	t.Helper()
	r := replay.Result
	if r.Verdict != checkers.Violated || replay.Renewal != "" || judge.Known(p.settings.ignore, r.Violations) {
		return false
	}
	cause := savedCause{shrinker.SymptomOf(&r.Violations[0]), strings.Join(shrinker.FamiliesOf(r), " ")}
	first, known := p.reported[cause]
	if !known {
		if p.reported == nil {
			p.reported = make(map[savedCause]string)
		}
		p.reported[cause] = file
		return false
	}
	p.ending.report(t, fmt.Sprintf("%s still fails in the same way as %s\n    %s\nFor its own report: %s",
		userPath(file), filepath.Base(first), headline(r.Violations[0]), command))
	return true
}

// reportSaved fails a test with the report of a saved run that fails as it is. Reported is a file that has that
// run, or "".
func (p *property) reportSaved(t testing.TB, file, reported string, run recorded, what string) {
	t.Helper()
	files := p.page(t, run, file) + p.writeDisks(t, run.Result)
	if strings.HasSuffix(file, triage.UnshrunkSuffix) {
		files += "\nShrink:    seedbed shrink " + quote(userPath(file))
	}
	account := explained(run)
	text := report(new(triage.Case), account, what, p.commandsFor(run.Result, reported, p.fileCommand), files)
	claim, isAllowed := p.weakerClaim(run.Result)
	if isAllowed && !strings.HasSuffix(file, triage.UnshrunkSuffix) {
		text += allowance(claim)
	}
	p.ending.report(t, text)
	p.noteFailure(account, "A saved failure that still fails", p.fileCommand)
	p.debug(t, run.Result, reported)
}

// asList returns a saved failure as a short list of steps, if its file has none that still fails. Whoever asks for the
// exact run or for its trace gets the run of the file.
func (p *property) asList(t testing.TB, r *runner.Result) *runner.Result {
	if r.Verdict != checkers.Violated || r.Config.Steps != nil || requested(t).Exact || os.Getenv(traceVariable) != "" {
		return r
	}
	p.triage(t).Shrink.List(t.Context(), r)
	return r.Listed()
}
