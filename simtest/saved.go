package simtest

import (
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/explore"
)

// saved returns the repro files of a test, sorted by name.
func saved(test string) ([]string, error) {
	dir := savedDir(test)
	entries, err := os.ReadDir(dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	var files []string
	for _, e := range entries {
		if !e.IsDir() && strings.HasSuffix(e.Name(), ".json") {
			files = append(files, filepath.Join(dir, e.Name()))
		}
	}
	return files, nil
}

// runSaved runs the saved failures, each as a subtest, and reports whether to run new
// seeds: not while one of the saved ones fails, which seeds would find again, and not if
// -run selects only saved ones.
func (p *property) runSaved(t *testing.T) (hunt bool) {
	t.Helper()
	files, err := saved(p.test)
	if err != nil {
		t.Fatal(err)
	}
	hunt, fails := true, false
	selected := subtestPattern(p.test)
	for _, file := range files {
		name := filepath.Base(file)
		only := selected != nil && selected.MatchString(name) && !selected.MatchString(seedTest(0))
		t.Run(name, func(t *testing.T) { fails = p.rerun(t, file, testCommand(t.Name())) || fails })
		hunt = hunt && !fails && !only
	}
	if fails {
		t.Log("No new seeds were run: first fix the saved failures, or remove their files.")
	}
	return hunt
}

// rerun runs a saved failure, and fails the test unless it is fixed. It reports whether the failure is still there,
// or its file can't be run.
func (p *property) rerun(t testing.TB, file, command string) (fails bool) {
	t.Helper()
	repro, err := explore.OpenRepro(file)
	if err != nil {
		t.Error(err)
		return true
	}
	if p.ofAnotherCall(repro) { // it says nothing about this world, unless it fails here too
		if here, err := repro.Replay(t.Context(), p.scenario, false); err != nil || here.Result.Verdict != checkers.Violated {
			t.Logf("%s was saved by another call of simtest.Run in this test", fromRoot(file))
			return false
		}
	}
	replay, err := repro.Renew(t.Context(), explore.Renew{Scenario: p.scenario, Record: true, Ignore: p.settings.ignore})
	if err == nil && replay.Result.Verdict == checkers.Violated {
		err = p.writeTrace(replay.Result)
	}
	switch {
	case err != nil:
		t.Errorf("%s: %v", fromRoot(file), withKnownNames(err))
		return true
	case replay.Result.Verdict == checkers.Violated && explore.Known(p.settings.ignore, replay.Result.Violations):
		t.Logf("%s still fails, as %s says", fromRoot(file), ignoreVariable)
	case replay.Renewal != "":
		what := fmt.Sprintf("%s still fails, renewed: its own run holds, but %s. The new file replaces it",
			fromRoot(file), replay.Renewal)
		config := replay.Result.Config
		config.Record = false
		p.fail(t, config, what, command)
		return true
	case replay.Result.Verdict == checkers.Violated:
		t.Errorf("%s still fails\n    %s\n\nRun again: %s\nPage:      %s",
			fromRoot(file), explained(replay.Result), command, p.page(t, replay.Result, file))
		return true
	case replay.Stale:
		t.Errorf("%s is %s\nThe file no longer tests its failure. If you have fixed that, remove the file.",
			fromRoot(file), replay.Conclusion())
	case replay.Result.Verdict == checkers.Unknown:
		t.Errorf("%s is %s", fromRoot(file), replay.Conclusion())
	default:
		t.Logf("%s passes now. Its failure is %s", fromRoot(file), replay.Conclusion())
	}
	return false
}

// ofAnotherCall reports whether a repro was saved by another call of Run in the same test, which has another world.
func (p *property) ofAnotherCall(r *explore.Repro) bool {
	_, saved, _ := strings.Cut(r.Scenario, callSeparator)
	_, now, _ := strings.Cut(p.scenario.ID, callSeparator)
	return saved != now
}

// subtestPattern returns the part of -run that selects subtests of a test, nil if there
// is none.
func subtestPattern(test string) *regexp.Regexp {
	run := flag.Lookup("test.run")
	if run == nil {
		return nil
	}
	depth := strings.Count(test, "/") + 1
	elements := strings.Split(run.Value.String(), "/")
	if len(elements) <= depth {
		return nil
	}
	pattern, err := regexp.Compile(elements[depth])
	if err != nil {
		return nil // it has a slash in brackets, which only the testing package can split
	}
	return pattern
}
