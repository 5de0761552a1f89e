package testrun

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/search/schedules"
)

// search searches the tests, and then runs them as go test does.
func (p *packageTest) search(ctx context.Context, from, seeds uint64) error {
	until, err := p.session.share()
	if err != nil {
		return err
	}
	s := &schedules.Search{
		Binary: p.binary, From: from, Seeds: seeds, Until: until, Timeout: p.session.Timeout, Leaks: p.session.Leaks,
		FailFast: p.binary.Flag("failfast") == "true",
		Failed: func(t *schedules.Test) {
			if err := p.failed(t, ""); err != nil {
				p.note(Error, "%s: the schedule was not saved: %v", t.Name, err)
			}
		},
		Suspected: func(test string) {
			fmt.Fprintf(p.out, "%s hangs in every order that was tried. It gets some time to end without a "+
				"search.\n", test)
		},
	}
	defer p.reportProgress(s)()
	tests, err := s.Run(ctx)
	if err != nil {
		return err
	}
	plain, err := s.Plain(ctx, tests, &p.saved)
	if err != nil {
		return err
	}
	p.printSearch(tests, plain)
	p.printTogether(s.Together)
	return nil
}

// printSearch prints all but the failures that the search has found, which are printed at once.
func (p *packageTest) printSearch(tests []*schedules.Test, plain *schedules.Plain) {
	var runs []uint64
	for _, t := range tests {
		switch {
		case t.Failure != nil || slices.Contains(plain.Failed, t.Name):
			p.Failed++
		case t.Skipped[t.Name] != "":
			p.LeftOut++
			p.leftOut(t.Name, t.Skipped[t.Name], "")
		case t.LeftOut != "":
			p.LeftOut++
			p.leftOut(t.Name, t.LeftOut, t.Output)
		case t.Runs > 0:
			p.Passed, runs = p.Passed+1, append(runs, t.Runs)
			p.passed(t)
		}
		if t.Interrupted != "" && t.Failure == nil {
			p.Code = Graver(p.Code, Unknown)
			fmt.Fprintf(p.out, "%s was stopped after it had changed %s, so it has not run as with go test either.\n",
				t.Name, t.Interrupted)
		}
	}
	if plain.Output != "" {
		p.Code = Violated
		for i, name := range plain.Failed {
			p.begin(name)
			if i == 0 {
				p.printPlain(plain)
			}
			p.end(name, "FAIL", 0)
		}
		if len(plain.Failed) == 0 {
			p.printPlain(plain)
		}
	}
	if plain.Unfinished != "" {
		fmt.Fprintf(p.out, "Not all tests have run without a search: %s.\n", plain.Unfinished)
	}
	switch {
	case len(runs) > 0:
		count := prose.LargeCount(slices.Max(runs), "run")
		if least := slices.Min(runs); least < slices.Max(runs) {
			count = strings.Fields(prose.LargeCount(least, "run"))[0] + " to " + count
		}
		fmt.Fprintf(p.out, "No failure in %s of %s.\n", count, prose.LargeCount(len(runs), "test"))
	case len(tests) == 0 && plain.Output == "":
		fmt.Fprintln(p.out, "testing: warning: no tests to run") // go test looks for this line
	}
}

// printTogether prints what the search of the parallel tests together has found, besides failures.
func (p *packageTest) printTogether(t schedules.Together) {
	tests := prose.LargeCount(t.Tests, "parallel test")
	if t.LeftOut != "" {
		p.Code = Graver(p.Code, Unknown)
		fmt.Fprintf(p.out, "The run of %s together is left out: %s\n", tests, t.LeftOut)
		p.printEvidence(t.Output)
	} else if t.Tests > 0 {
		fmt.Fprintf(p.out, "No failure in %s of %s together.\n", prose.LargeCount(t.Runs, "run"), tests)
	}
	if t.Apart > 0 {
		fmt.Fprintf(p.out, "Searched only alone, since bubbles of synctest can't be nested: %s.\n",
			prose.LargeCount(t.Apart, "parallel test"))
	}
}

func (p *packageTest) printPlain(plain *schedules.Plain) {
	fmt.Fprintf(p.out, "%s\nThis fails without a search, when the tests run as with go test.\n", plain.Output)
	if plain.Partial {
		fmt.Fprintln(p.out, "The tests that had failed before did not run then.")
	}
}

func (p *packageTest) passed(t *schedules.Test) {
	p.begin(t.Name)
	p.attribute(t.Name, "runs", t.Runs)
	if t.Leak != "" {
		p.Leaking++
		p.attribute(t.Name, "note", schedules.Leak)
		fmt.Fprintf(p.out, "note: %s leaks in every order. With -leaks that is a failure.\n%s\n\n", t.Name, t.Leak)
	}
	p.leftOutParts(t)
	p.end(t.Name, "PASS", t.Took)
}

// leftOutParts names the subtests and specs of a test that were not searched.
func (p *packageTest) leftOutParts(t *schedules.Test) {
	for _, name := range slices.Sorted(maps.Keys(t.Skipped)) {
		if name != t.Name {
			p.Subtests++
			p.leftOut(name, t.Skipped[name], "")
		}
	}
}

func (p *packageTest) leftOut(name, reason, output string) {
	p.Code = Graver(p.Code, Unknown)
	if name != schedules.AllTests {
		word := strings.Join(strings.Fields(name), "_") // the text of a spec has spaces
		p.begin(word)
		defer p.end(word, "SKIP", 0)
		p.attribute(word, "unknown", reason)
	}
	fmt.Fprintf(p.out, "%s is left out: %s\n", name, reason)
	p.printEvidence(output)
}

// printEvidence prints the output that shows why something is left out.
func (p *packageTest) printEvidence(output string) {
	output = strings.ReplaceAll(output, "--- FAIL: ", "in a bubble, ") // tools that read the log would count it
	if output != "" {
		fmt.Fprintf(p.out, "    %s\n", strings.ReplaceAll(output, "\n", "\n    "))
	}
}

// failed prints the failure that a search has found, and saves it: see [packageTest.save].
func (p *packageTest) failed(t *schedules.Test, path string) error {
	f := t.Failure
	p.Code = Violated
	p.begin(t.Name)
	defer p.end(t.Name, "FAIL", t.Took)
	p.leftOutParts(t)
	p.attribute(t.Name, "failure", f.Kind)
	p.attribute(t.Name, "seed", f.Schedule.Seed)
	p.attribute(t.Name, "runs", t.Runs)
	fmt.Fprintf(p.out, "%s\n\n", f.Output)
	switch {
	case f.Always:
		fmt.Fprintf(p.out, "%s fails in every order that was tried, and does not end without a search either.\n",
			t.Name)
		return p.save(t, path)
	case f.Unfinished:
		fmt.Fprintf(p.out, "%s fails with the %s of the saved file. Shrinking did not finish, so it is not known which "+
			"of them matter.\n", t.Name, prose.LargeCount(len(f.Schedule.Choices), "choice"))
	case len(f.Schedule.Choices) > 0 || f.Clock != "" || len(f.Beside) > 0:
		p.printConditions(t)
	case f.Random:
		fmt.Fprintf(p.out, "%s fails without any delay, with the random numbers and the order of maps of this "+
			"seed.\n", t.Name)
	default:
		fmt.Fprintf(p.out, "%s fails if no goroutine is delayed: the one that has waited longest runs first.\n", t.Name)
	}
	fmt.Fprintf(p.out, "\nFound with seed %d in %s and %v; shrunk from %s in %v.\n", f.Schedule.Seed,
		prose.LargeCount(t.Runs, "run"), t.Took.Round(time.Millisecond), prose.LargeCount(f.Before, "choice"),
		f.Took.Round(time.Millisecond))
	return p.save(t, path)
}

// printConditions prints what a failure needs. The test was run without each of them.
func (p *packageTest) printConditions(t *schedules.Test) {
	f := t.Failure
	fmt.Fprintf(p.out, "%s fails if:\n", t.Name)
	for _, other := range f.Beside {
		fmt.Fprintf(p.out, "  %s runs in parallel with it\n", other)
	}
	if f.Clock != "" {
		fmt.Fprintf(p.out, "  %s\n", f.Clock)
	}
	if f.Random {
		fmt.Fprintln(p.out, "  it has the random numbers and the order of maps of this seed")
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

// With -json, go test turns lines with a mark into the events of a test. Without it they are not printed.
func (p *packageTest) frame(format string, args ...any) {
	if slices.Contains(p.binary.Args, "-test.v=test2json") {
		fmt.Fprintf(p.out, "\x16"+format+"\n", args...)
	}
}

func (p *packageTest) begin(test string) { p.frame("=== RUN   %s", test) }

func (p *packageTest) attribute(test, key string, value any) {
	p.frame("=== ATTR  %s seedbed.%s %s", test, key, strings.Join(strings.Fields(fmt.Sprint(value)), " "))
}

func (p *packageTest) end(test, verdict string, took time.Duration) {
	p.frame("--- %s: %s (%.2fs)", verdict, test, took.Seconds())
	parent := ""
	if i := strings.IndexByte(test, '/'); i >= 0 {
		parent = test[:i]
	}
	p.frame("=== NAME  %s", parent)
}
