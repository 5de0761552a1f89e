package testrun

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/gotest/schedules"
)

// failed prints the failure that a search has found, and saves it to a path, or if that is "" to one for its seed.
func (p *packageTest) failed(t *schedules.Test, path string) error {
	f := t.Failure
	p.Code = Violated
	p.moveArtifacts(f)
	p.artifacts = append(p.artifacts, f.Artifacts...)
	p.begin(t.Name)
	defer p.end(t.Name, "FAIL", t.Took)
	p.frameParts(f.Parts, false, t.Skipped)
	p.leftOutParts(t)
	p.attribute(t.Name, "failure", f.Kind)
	p.attribute(t.Name, "seed", f.Schedule.Seed)
	p.attribute(t.Name, "runs", t.Runs)
	if p.session.KeepGoing && f.Leak == "" {
		p.attribute(t.Name, "failures", t.Failures())
	}
	first, known := p.leaks[f.Leak]
	if known {
		fmt.Fprintf(p.out, "--- FAIL: %s (0.00s)\n    the same leak as in %s\n", t.Name, first)
	} else {
		p.printFailure(t)
	}
	if f.Leak != "" && !known {
		p.leaks[f.Leak] = t.Name
		fmt.Fprintln(p.out, "If the leak does no harm, allow it with -leaks=ignore.")
	}
	err := p.keep(t, f, cmp.Or(path, pathOf(f)))
	for _, other := range t.Others {
		p.moveArtifacts(other)
		fmt.Fprintf(p.out, "%s also fails in another way, with seed %d: %s\n", t.Name, other.Schedule.Seed, other.Headline)
		err = errors.Join(err, p.keep(t, other, pathOf(other)))
	}
	return err
}

func (p *packageTest) moveArtifacts(f *schedules.Failure) {
	if err := p.binary.MoveArtifacts(f); err != nil {
		p.note(Error, "%s: the artifacts were not kept: %v", f.Test, err)
	}
}

// keep saves the schedule and the log of a failure, and says where they and the files of its run are.
func (p *packageTest) keep(t *schedules.Test, f *schedules.Failure, path string) error {
	row := rowOf(t, f)
	if slices.Contains(p.found, p.session.relative(path)) { // a seed has one run alone, and another with other tests
		path = unusedPath(path)
	}
	err := p.save(f, path)
	if err == nil {
		row.Schedule = p.session.relative(path)
	}
	row.Log = p.keepRun(f)
	for _, file := range row.paths() {
		if f == t.Failure {
			p.attribute(t.Name, file.kind, file.path)
		}
	}
	if p.session.KeepGoing {
		p.frameRow(row)
	}
	p.rows[t.Name] = append(p.rows[t.Name], row)
	return err
}

// keepRun says where the files of the run of a failure are. It saves the log if a table or the report needs that, and
// returns its path.
func (p *packageTest) keepRun(f *schedules.Failure) (log string) {
	defer fmt.Fprintln(p.out)
	if f.Files != "" {
		fmt.Fprintf(p.out, "The files of this run: %s\n", f.Files)
	}
	for _, a := range f.Artifacts {
		fmt.Fprintf(p.out, "The artifacts of %s in this run: %s\n", a.Test, a.Directory)
	}
	if !p.session.KeepGoing && !f.Abridged() {
		return ""
	}
	log, err := p.saveAside(f, ".log", f.Log)
	if err != nil {
		p.note(Error, "%s: the log was not saved: %v", f.Test, err)
		return ""
	}
	fmt.Fprintf(p.out, "The whole log of this run: %s\n", log)
	return log
}

// doubted says how to repeat a failure that the simulation may have caused. Among the saved schedules it would fail the
// test from now on.
func (p *packageTest) doubted(t *schedules.Test) {
	p.moveArtifacts(t.Unconfirmed)
	path, err := p.saveAside(t.Unconfirmed, ".schedule", p.textOf(t.Unconfirmed))
	if err != nil {
		p.note(Error, "%s: the schedule was not saved: %v", t.Name, err)
		return
	}
	skipped := ""
	if p.session.SkipPlain {
		skipped = ", which -plain=false skips"
	}
	fmt.Fprintf(p.out, "%s has passed in no order. That counts if it fails in real time too%s. To see one run:\n"+
		"  %s=%s %s test -run %s %s\n", t.Name, skipped, scheduleVariable, prose.Quote(path), p.program.Command,
		prose.Quote("^"+t.Name+"$"), p.argument())
	row := rowOf(t, t.Unconfirmed)
	row.Runs, row.Summary = row.Failures, "not confirmed in real time: "+row.Summary
	row.Schedule, row.Log = path, p.keepRun(t.Unconfirmed)
	p.doubts[t.Name] = row
}

// printFailure prints the output of a failure, and its explanation.
func (p *packageTest) printFailure(t *schedules.Test) {
	f := t.Failure
	fmt.Fprintf(p.out, "%s\n\n", f.Output)
	switch {
	case f.Always && (f.Kind == schedules.Error || f.Kind == schedules.Panic):
		fmt.Fprintf(p.out, "%s fails in every order that was tried, and without a search too.\n", t.Name)
		return
	case f.Always:
		fmt.Fprintf(p.out, "%s fails in every order that was tried, and does not end without a search either.\n",
			t.Name)
		return
	case f.Unfinished:
		p.printUnfinished(t)
	case len(f.Schedule.Choices) > 0 || f.Clock != "" || f.NeedsOthers() || len(f.Iterations) > 0 || f.CPU != 0 ||
		f.Select != "":
		p.printConditions(t)
	case f.Random:
		fmt.Fprintf(p.out, "%s fails without any delay, with the random numbers and the order of maps of this "+
			"seed.\n", t.Name)
	default:
		fmt.Fprintf(p.out, "%s fails if no goroutine is delayed: the one that has waited longest runs first.\n", t.Name)
	}
	fmt.Fprintf(p.out, "\nFound with seed %d in %s and %v", f.Schedule.Seed, prose.LargeCount(f.Runs, "run"),
		f.Searched.Round(time.Millisecond))
	if f.Before > 0 {
		fmt.Fprintf(p.out, "; shrunk from %s in %v", prose.LargeCount(f.Before, "choice"), f.Took.Round(time.Millisecond))
	}
	fmt.Fprintln(p.out, ".")
}

// printUnfinished prints what is left of a failure whose shrinking has not finished.
func (p *packageTest) printUnfinished(t *schedules.Test) {
	const doubt = "Shrinking did not finish, so it is not known which of them matter."
	f := t.Failure
	switch {
	case len(f.Schedule.Choices) > 0:
		fmt.Fprintf(p.out, "%s fails with the %s of the saved file. %s\n", t.Name,
			prose.LargeCount(len(f.Schedule.Choices), "choice"), doubt)
		if f.NeedsOthers() {
			fmt.Fprintln(p.out, "That run has other tests too, which the file names.")
		}
	case len(f.Beside) > 0:
		fmt.Fprintf(p.out, "%s fails without any delay, in a run with the %s that the saved file names. %s\n", t.Name,
			prose.LargeCount(len(f.Beside), "other test"), doubt)
	default:
		fmt.Fprintf(p.out, "%s fails without any delay. Shrinking did not finish, so it is not known what that depends on.\n",
			t.Name)
	}
}

// printConditions prints what a failure needs. The test was run without each of them.
func (p *packageTest) printConditions(t *schedules.Test) {
	f := t.Failure
	fmt.Fprintf(p.out, "%s fails if:\n", t.Name)
	if len(f.Order) > 0 {
		fmt.Fprintf(p.out, "  the tests run in this order: %s\n", strings.Join(f.Order, ", "))
	} else {
		for _, other := range f.Beside {
			fmt.Fprintf(p.out, "  %s runs in parallel with it\n", other)
		}
	}
	if f.Clock != "" {
		fmt.Fprintf(p.out, "  %s\n", f.Clock)
	}
	if f.CPU != 0 {
		fmt.Fprintf(p.out, "  GOMAXPROCS is %d\n", f.CPU)
	}
	if f.Random && len(f.Iterations) == 0 {
		fmt.Fprintln(p.out, "  it has the random numbers and the order of maps of this seed")
	}
	for _, iteration := range f.Iterations {
		fmt.Fprintf(p.out, "  %s\n", iteration)
	}
	if f.Select != "" {
		fmt.Fprintf(p.out, "  %s\n", f.Select)
	}
	const most = 20
	choices := f.Schedule.Choices
	for _, choice := range choices[:min(len(choices), most)] {
		fmt.Fprintf(p.out, "  %s\n", choice.Text)
	}
	if len(choices) > most {
		fmt.Fprintf(p.out, "  and %s, which the saved file has\n", prose.LargeCount(len(choices)-most, "further choice"))
	}
}
