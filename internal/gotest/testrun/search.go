package testrun

import (
	"context"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/gotest/schedules"
)

// search searches the tests, and then runs them as go test does.
func (p *packageTest) search(ctx context.Context, from, seeds uint64) error {
	until, err := p.session.share()
	if err != nil {
		return err
	}
	s := &schedules.Search{
		Binary: p.binary, From: from, Seeds: seeds, Until: until, Timeout: p.session.Timeout, Leaks: p.session.Leaks,
		FailFast:    p.binary.Flag("failfast") == "true",
		IgnoreLeaks: p.session.IgnoreLeaks, KeepGoing: p.session.KeepGoing, SkipPlain: p.session.SkipPlain,
		SaveDraft: p.saveDraft, Doubted: p.doubted,
		Failed: func(t *schedules.Test) {
			if err := p.failed(t, ""); err != nil {
				p.note(Error, "%s: the schedule was not saved: %v", t.Name, err)
			}
		},
	}
	defer p.reportProgress(s)()
	tests, err := s.Run(ctx)
	var plain *schedules.Plain
	if err == nil {
		for test := range p.drafts { // their failures have not repeated
			p.removeDraft(test)
		}
		plain, err = s.Plain(ctx, tests, &p.saved)
	}
	if err != nil {
		p.fillTable(tests, new(schedules.Plain))
		p.frameUnfinished(tests)
		return err
	}
	p.artifacts = append(p.artifacts, plain.Artifacts...)
	p.fillTable(tests, plain)
	p.printSearch(tests, plain)
	p.printTogether(s.Together, prose.LargeCount(s.Together.Tests, "parallel test")+" together")
	p.printTogether(s.InSequence, prose.LargeCount(s.InSequence.Tests, "test")+" in sequence")
	if plain.Coverage != "" {
		fmt.Fprintln(p.out, plain.Coverage)
	}
	return nil
}

// printSearch prints all but the failures that the search has found, which are printed at once.
func (p *packageTest) printSearch(tests []*schedules.Test, plain *schedules.Plain) {
	var runs []uint64
	notes := leakNotes{shown: make(map[string]bool)}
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
			p.passed(t, &notes)
		}
		if t.Pace > 0 {
			fmt.Fprintf(p.out, "note: the loops of %s depend on the speed of the computer, so its work takes %s times the "+
				"usual virtual time, and it is searched only alone. Another computer may choose another pace; a saved "+
				"schedule has it.\n", t.Name, prose.Large(t.Pace))
		}
		if t.Interrupted != "" && t.Failure == nil {
			p.Code = Graver(p.Code, Unknown)
			fmt.Fprintf(p.out, "%s was stopped after it had changed %s, so it has not run as with go test either.\n",
				t.Name, t.Interrupted)
		}
	}
	if len(notes.repeated) > 0 {
		fmt.Fprintf(p.out, "The same goroutines are left by %s.\n\n", strings.Join(notes.repeated, ", "))
	}
	if plain.Output != "" {
		p.Code = Violated
		for i, name := range plain.Failed {
			p.begin(name)
			if i == 0 {
				p.printPlain(plain)
			}
			p.frameParts(plain.Parts[name], i > 0, nil)
			p.frameTableRow(name)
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

// printTogether prints what the search of several tests in one run has found, besides failures.
func (p *packageTest) printTogether(t schedules.Together, tests string) {
	if t.LeftOut != "" {
		p.Code = Graver(p.Code, Unknown)
		fmt.Fprintf(p.out, "The run of %s is left out: %s\n", tests, t.LeftOut)
		p.printEvidence(t.Output)
	} else if t.Tests > 0 {
		fmt.Fprintf(p.out, "No failure in %s of %s.\n", prose.LargeCount(t.Runs, "run"), tests)
	}
	if t.Apart > 0 {
		fmt.Fprintf(p.out, "Searched only alone, since bubbles of synctest can't be nested: %s.\n",
			prose.LargeCount(t.Apart, "parallel test"))
	}
}

// printPlain prints what has failed in real time.
func (p *packageTest) printPlain(plain *schedules.Plain) {
	fmt.Fprintf(p.out, "%s\nThis fails without a search, when the tests run as with go test.\n", plain.Output)
	if plain.Partial {
		fmt.Fprintln(p.out, "The tests that had failed before did not run then.")
	}
}

// leakNotes keeps the tests of a suite from repeating the note about a leak in the code that they share.
type leakNotes struct {
	shown    map[string]bool // the places of leaks
	repeated []string        // the tests that have no others
}

func (n *leakNotes) print(out io.Writer, t *schedules.Test) {
	known := len(n.shown)
	for _, place := range t.LeakPlaces {
		n.shown[place] = true
	}
	if len(n.shown) == known {
		n.repeated = append(n.repeated, t.Name)
		return
	}
	fmt.Fprintf(out, "note: %s leaks in every order. With -leaks that is a failure, and -leaks=ignore allows it.\n%s\n\n",
		t.Name, t.Leak)
}

func (p *packageTest) passed(t *schedules.Test, notes *leakNotes) {
	p.begin(t.Name)
	p.attribute(t.Name, "runs", t.Runs)
	p.frameTableRow(t.Name)
	if t.Leak != "" {
		p.Leaking++
		p.attribute(t.Name, "note", schedules.Leak)
		notes.print(p.out, t)
	}
	p.frameParts(t.Parts, true, t.Skipped)
	p.printVerbose(t)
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
		p.frameTableRow(name)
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
