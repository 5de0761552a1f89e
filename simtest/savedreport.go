package simtest

import (
	"errors"
	"os"
	"strings"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/friend"
	"seedbed.example/internal/pipeline/executor"
	"seedbed.example/internal/pipeline/judge"
	"seedbed.example/internal/pipeline/replayer"
	"seedbed.example/internal/pipeline/store"
	"seedbed.example/internal/pipeline/triage"
	"seedbed.example/scenarios"
)

// recordReplay returns the run of a replay that a report tells. It has a trace only if somebody will read that.
func (p *property) recordReplay(t testing.TB, replay *replayer.Replay) (recorded, error) {
	request, run := requested(t), friend.Of(replay.Result).Listed()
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
		friend.Of(run).SetUnknown(friend.Of(replay.Result).WhyUnknown())
	}
	if !isExplained {
		return recorded{Result: run}, nil
	}
	return p.withNeighbors(t, run), nil
}

// reportSaved fails a test with the report of a saved run that fails as it is.
func (p *property) reportSaved(t testing.TB, file string, repro *store.Repro, replay *replayer.Replay, run recorded) {
	t.Helper()
	account, files := explained(run), p.page(t, run, file)+p.writeDisks(t, run.Result)
	what := userPath(file) + " still fails" + partThatHolds(repro, replay)
	if repro.Violation == nil {
		what = userPath(file) + " fails, but its run held when it was saved"
	}
	if strings.HasSuffix(file, triage.UnshrunkSuffix) {
		files += "\nShrink:    seedbed shrink " + quote(userPath(file))
	}
	reported := ""
	if !requested(t).Temporary {
		reported = fileWith(run.Result, repro, file)
	}
	t.Error(report(new(triage.Case), account, what, p.commandsFor(run.Result, reported, p.fileCommand), files))
	p.noteFailure(account, "A saved failure that still fails", p.fileCommand)
	p.debug(t, run.Result, reported)
}

// partThatHolds continues "still fails" if only one of the two runs of a file does.
func partThatHolds(repro *store.Repro, replay *replayer.Replay) string {
	switch {
	case replay.OnlyListFails() && !repro.Listed.Only:
		return " with its list of steps, but no longer with its plan"
	case repro.Listed != nil && !repro.Listed.Only && replay.SameViolation && !replay.ListFails:
		text := " with its plan, but no longer with its list of steps. The steps below come from the plan"
		if replay.AboutList != "" {
			text += ".\n" + readable(replay.AboutList)
		}
		return text
	}
	return ""
}

// asList returns a saved failure as a short list of steps, if its file has none that still fails. Whoever asks for the
// exact run or for its trace gets the run of the file.
func (p *property) asList(t testing.TB, r *scenarios.Result) *scenarios.Result {
	if r.Verdict != checkers.Violated || r.Config.Steps != nil || requested(t).Exact || os.Getenv(traceVariable) != "" {
		return r
	}
	p.triage(t).Shrink.List(t.Context(), r)
	return friend.Of(r).Listed()
}
