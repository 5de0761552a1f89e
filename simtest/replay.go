package simtest

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/shell"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/replayer"
	"seedbed.example/internal/search/store"
	"seedbed.example/internal/search/triage"
)

// replayOne makes the run of a file that its report tells. It makes others only if that run holds without having followed
// the file.
func (p *property) replayOne(t *testing.T, file string) {
	t.Helper()
	file = inPackage(file)
	repro, err := store.OpenRepro(file)
	if errors.Is(err, fs.ErrNotExist) {
		p.fatal(t, fmt.Sprintf("%s=%s: the directory of the package has no such file. Put it there, "+
			"or use the command after \"From seed\" in its report", replayVariable, file))
	}
	if err != nil {
		p.fatal(t, fmt.Sprintf("%s: %v", replayVariable, err))
	}
	if repro.Scenario != p.scenario.ID && !slices.Contains(savedDirs(p.test), filepath.Dir(file)) {
		if !p.runsBeside(repro.Scenario) { // go test would print only "ok"
			p.fatal(t, fmt.Sprintf("%s names a file of %s, which does not run: unset it, or select that test", replayVariable, repro.Scenario))
		}
		p.note(t, fmt.Sprintf("not tested, since %s names a file of %s", replayVariable, repro.Scenario))
		return
	}
	drawn := p.inWorldOf(t, file, repro, func() { p.replayInWorld(t, file, repro) })
	if !drawn {
		p.fatal(t, userPath(file)+" "+noWorld)
	}
}

// replayInWorld goes on with replayOne once the test has its world.
func (p *property) replayInWorld(t *testing.T, file string, repro *store.Repro) {
	t.Helper()
	config := repro.Reported()
	handler, _ := strconv.Atoi(os.Getenv(breakVariable))
	if handler > 0 { // the test that has started this one has given the report
		p.breakAt(t, config, handler)
		return
	}

	config.Record = true
	result, err := p.runAlone(t, config)
	if err == nil {
		err = replayer.CheckDomains(t.Context(), repro, p.scenario)
	}
	_, byWorld := errors.AsType[*executor.TestError](err)
	_, stuck := errors.AsType[*executor.StuckError](err)
	if byWorld || stuck {
		p.endWithError(t, err, p.replayCommand(file))
	}
	pending := staleFilesOf(t)
	if err != nil { // it may belong to another world of the test
		pending.note(file, misfitMessage(file, err))
		return
	}
	pending.note(file, "")
	if p.settings.writeTest != "" {
		p.writeTest(t, file, result)
		return
	}
	p.fileCommand = p.replayCommand(file)
	sameness := sameness(repro, result)
	if repro.Violation != nil && p.settings.debug == "" && holdsInVain(repro, result) {
		p.replayFitted(t, file, repro, sameness)
		return
	}
	if err := p.writeTrace(result); err != nil {
		t.Error(err)
	}
	switch result.Verdict {
	case checkers.Violated:
		what := fmt.Sprintf("%s fails. %s\nOnly this run was made, so the steps have no marks of causes.", userPath(file), sameness)
		p.reportSaved(t, file, file, recorded{Result: result}, what)
	case checkers.Unknown:
		p.failWith(t, fmt.Sprintf("%s is unknown: %s", userPath(file), readable(result.Reason)))
	default:
		p.note(t, fmt.Sprintf("the run of %s holds. %s Only this run was made: to learn whether a failure is fixed, unset %s.",
			userPath(file), sameness, replayVariable))
	}
	p.debug(t, result, file)
}

// holdsInVain reports whether a run holds, but has left out steps, faults or choices of its file.
func holdsInVain(repro *store.Repro, r *runner.Result) bool {
	if r.Verdict != checkers.Holds || r.Hash == repro.ReportedHash() {
		return false
	}
	if r.Config.Steps != nil {
		return replayer.Skipped(r) != "" || len(r.NotInjected()) > 0
	}
	return len(r.NotInjected()) > 0 || len(r.UnusedOverrides()) > 0
}

// replayFitted judges a file whose own run says nothing. A fix makes a run skip steps, but so does a rename, and git bisect
// has to tell them apart. It saves nothing in the package, whose commit may be an old one.
func (p *property) replayFitted(t *testing.T, file string, repro *store.Repro, sameness string) {
	t.Helper()
	hunt := p.newHunt()
	how := hunt.Replays()
	how.Record = true
	replay, err := renew(p.ending.ctx, t, repro, how)
	if err != nil {
		p.endWithError(t, err, p.fileCommand)
	}
	summary := fmt.Sprintf("%s %s. %s", userPath(file), readable(replay.Summary(repro)), sameness)
	switch {
	case replay.Result.Verdict == checkers.Violated:
		if err := p.writeTrace(replay.Result); err != nil {
			t.Error(err)
		}
		reported := temporaryFile(replay.Result)
		p.reportSaved(t, reported, reported, recorded{Result: replay.Result}, summary)
	case replay.Passes() && !replay.SaysLittle():
		p.note(t, summary)
	default:
		conclusion := strings.TrimPrefix(replay.Conclusion(), "passes: ")
		p.failWith(t, fmt.Sprintf("%s is unknown: %s\n%s", userPath(file), readable(conclusion), sameness))
	}
}

// inPackage returns the path of a file from the directory of the package. The user may have given the one after "Saved", which
// begins where the test was started.
func inPackage(file string) string {
	_, err := os.Stat(file)
	_, saved, found := strings.Cut(filepath.ToSlash(file), "/testdata/")
	own := filepath.Join("testdata", saved)
	if err != nil && found && userPath(own) == filepath.Clean(file) {
		return own
	}
	return file
}

// runsBeside reports whether a scenario is that of a test in this package which -run selects.
func (p *property) runsBeside(scenario string) bool {
	test, isOwn := strings.CutPrefix(scenario, strings.TrimSuffix(p.scenario.ID, p.test))
	return isOwn && len(filterOf(test)) > 0
}

// sameness says whether a run is the one that the report of a file has told.
func sameness(repro *store.Repro, r *runner.Result) string {
	if r.Hash == repro.ReportedHash() {
		return fmt.Sprintf("It is the run that was saved, with the trace hash %v.", r.Hash)
	}
	text := fmt.Sprintf("It is not the run that was saved: the trace hash is %v, and was %v.", r.Hash, repro.ReportedHash())
	skipped := replayer.Skipped(r)
	if skipped != "" && r.Verdict != checkers.Violated {
		text += " " + readable(skipped) + "."
	}
	return text
}

// replayCommand returns the command that calls replayOne, with some more variables.
func (p *property) replayCommand(file string, variables ...string) string {
	variables = append(variables, replayVariable+"="+quoteIfNeeded(filepath.ToSlash(file)))
	command := testCommand(p.test)
	if strings.HasPrefix(variables[0], debugVariable) { // a debugger takes its time
		command += " -timeout 0"
	} else { // a run that holds says how it differs from the saved one
		command += " -v"
	}
	return shell.Current().WithVariables(variables, command)
}

// commandsFor returns what follows "Run again:" in the report of a recorded run. File has that run, or is "". The command
// for those who lack the file may be "" if there is one.
func (p *property) commandsFor(r *runner.Result, file, withoutFile string) string {
	if file == "" || p.served == "" { // only Run reads the variable
		return withoutFile + p.debugLine(r, "")
	}
	text := p.replayCommand(file)
	if withoutFile != "" && withoutFile != p.fileCommand {
		text += "\nFrom seed: " + withoutFile
	}
	text += p.debugLine(r, file)
	text += p.writeTestLine(r, file)
	if r.Config.Steps != nil && invoked().container == nil {
		text += "\nWhat if:   seedbed serve " + quoteIfNeeded(userPath(file))
	}
	return text
}

// fileWith returns a file whose reported run is r, or "". That is the given one unless its list of steps is missing or
// outdated. A saved file is never changed, so then a temporary one has the list that the report tells.
func fileWith(r *runner.Result, repro *store.Repro, file string) string {
	isReported := (r.Config.Steps != nil) == (repro.Listed != nil)
	if isReported && r.Config.Steps != nil {
		isReported = reflect.DeepEqual(r.Config.Steps.Steps, repro.Listed.List)
	}
	if isReported {
		return file
	}
	return temporaryFile(r)
}

// temporaryFile saves a run outside the package, and returns the path or "".
func temporaryFile(r *runner.Result) string {
	path, _ := triage.Save(r, func(other *store.Repro) string {
		return filepath.Join(os.TempDir(), fmt.Sprintf("seedbed-%.8s-%s", r.Hash.String(), reproName(other)))
	})
	return path
}
