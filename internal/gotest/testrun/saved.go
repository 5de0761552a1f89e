package testrun

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/gotest/schedules"
)

// savedDirectory has a directory for each test with saved schedules.
const savedDirectory = "testdata/seedbed"

// judgeSaved says what has become of each saved schedule, after the tests have run.
func (p *packageTest) judgeSaved(ctx context.Context, searched bool) error {
	outcomes, err := p.saved.Outcomes()
	if err != nil {
		return err
	}
	if p.saved.Only && !searched && len(outcomes) == 0 {
		p.note(Unknown, "%s: unknown: no test has run, since -plain=false leaves only saved failures, and no selected test "+
			"has one.", p.Package)
	}
	completed := p.Code != Violated // otherwise a panic or -failfast may have left out tests
	var failing []string
	for _, o := range outcomes {
		if o.State == schedules.Failed {
			failing = append(failing, o.Test)
		}
	}
	for _, o := range outcomes {
		path := p.session.relative(o.Path)
		switch {
		case slices.Contains(p.found, path): // the search has replaced it
		case o.State == schedules.Damaged:
			p.note(Error, "%s. Restore the file, or delete it and search again.",
				strings.Replace(o.Detail, o.Path, path, 1))
		case o.State == schedules.Skipped:
			p.note(Unknown, "%s: unknown: %s.", path, o.Detail)
		case o.State == schedules.Missing && completed && !p.binary.NotBuilt(ctx, o.Test):
			p.note(Unknown, "%s: unknown: no test %s has run. If it was renamed, rename the directory too.\n"+
				"  If it is gone: rm %s", path, o.Test, prose.Quote(path))
		case slices.Contains(failing, o.Test) || len(p.rows[o.Test]) > 0:
		case o.State == schedules.Stale || o.Unsure:
			renewed, err := p.renew(ctx, o)
			if err != nil {
				return err
			}
			if renewed {
				failing = append(failing, o.Test)
			}
		case o.State == schedules.Fixed:
			p.noteFixed(o)
		}
	}
	return nil
}

// noteFixed says what it means that a test passes with all choices of a schedule.
func (p *packageTest) noteFixed(o schedules.Outcome) {
	path, saved := p.session.relative(o.Path), schedules.OriginOf(o.Path)
	switch {
	case !saved.Foreign(p.saved.Platform):
		p.note(Holds, "%s: fixed: its choices were made, and %s passes.", path, o.Test)
	case saved.Sources != "" && saved.Sources == p.sources():
		p.note(Unknown, "%s: unknown: %s.", path, saved.NotRepeated(p.saved.Platform))
	default:
		p.note(Holds, "%s: %s.", path, saved.Unconfirmed(p.saved.Platform))
	}
}

// renew looks for a failure of a test that has passed with a schedule that proves nothing. It reports
// whether it has found one.
func (p *packageTest) renew(ctx context.Context, o schedules.Outcome) (bool, error) {
	test, err := p.binary.Renew(ctx, o, p.reportProgress)
	if err != nil {
		return false, err
	}
	path := p.session.relative(o.Path)
	search := fmt.Sprintf("A search of %s found no failure.", prose.LargeCount(test.Runs, "run"))
	if test.LeftOut != "" {
		search = fmt.Sprintf("The test can't be searched: %s.", test.LeftOut)
	}
	switch {
	case test.Failure != nil && o.Unsure:
		return true, p.failed(test, "")
	case test.Failure != nil:
		p.note(Violated, "%s: renewed: it no longer applied (%s), and %s fails with another schedule.",
			path, o.Detail, o.Test)
		return true, p.failed(test, o.Path)
	case o.Unsure && test.Leak != "" && schedules.ForLeak(o.Path):
		p.note(Unknown, "%s: unknown: its leak is gone from its line, but %s leaks in every order:\n%s\n"+
			"  If that is another leak, delete the file: rm %s", path, o.Test, test.Leak, prose.Quote(path))
		return false, nil
	case o.Unsure && test.LeftOut != "" && test.Runs == 0:
		p.note(Unknown, "%s: unknown: %s passes with it, but the file alone can't show that the failure is gone.\n  %s\n"+
			"  If you have fixed the bug, delete the file: rm %s", path, o.Test, search, prose.Quote(path))
		return false, nil
	case o.Unsure:
		p.noteFixed(o)
		p.note(Holds, "  The file alone can't show that the failure is gone, so it starts a search each time. %s", search)
		return false, nil
	}
	selection := "-run " + prose.Quote("^"+o.Test+"$") + " "
	if o.Parallel { // the test may need others
		selection = ""
	}
	p.note(Unknown, "%s: unknown: the schedule no longer applies: %s.\n  %s\n"+
		"  If you have fixed the bug, delete the file: rm %s\n  If not, search longer: %s test -seeds 10000 %s%s",
		path, o.Detail, search, prose.Quote(path), p.program.Command, selection, p.argument())
	return false, nil
}

// argument returns the one with which the user selects the package.
func (p *packageTest) argument() string {
	directory := p.session.relative(".")
	if filepath.IsLocal(directory) && directory != "." {
		directory = "./" + directory
	}
	return prose.Quote(directory)
}
