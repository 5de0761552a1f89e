package simtest

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/atomicfile"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/search/explore"
	"seedbed.example/models"
	"seedbed.example/scenarios"
	"seedbed.example/sim/history"
)

// The maximum number of lines of each part of a report.
const (
	maxViolationLines = 14
	maxFirstLines     = 6 // of the violation, before it is shrunk
	maxPlanLines      = 8
	maxOperations     = 5
	maxReportLines    = 40 // of all of these and the explanation
)

// fail shrinks a failing run, saves it, and fails the test with a report. What begins
// the report, and command runs the original run again.
func (p *property) fail(t testing.TB, config scenarios.Config, what, command string) {
	t.Helper()
	began := time.Now()
	result, err := explore.Run(t.Context(), p.scenario, config)
	if err != nil {
		t.Fatalf("%s, and can't be repeated: %v\n\nRun again: %s", what, withKnownNames(err), command)
	}
	again := func(r *scenarios.Result) {
		t.Helper()
		if r.Verdict != checkers.Violated {
			t.Fatalf("%s, and holds when it runs again: the run depends on something outside of its world, "+
				"such as the order of a map or a package variable\n\nRun again: %s", what, command)
		}
	}
	again(result)
	shrink := explore.Shrink{Scenario: p.scenario, Ignore: p.settings.ignore}
	shrink.Slow = func(r *scenarios.Result) { announce(t, firstReport(r, what, command)) }
	if p.served != "" { // a fuzz test has no worker processes
		shrink.Process = p.worker
	}
	shrunk, err := shrink.From(shrinkContext(t, time.Since(began)), result)
	if err != nil {
		t.Fatal(withKnownNames(err))
	}
	path := filepath.Join(savedDir(p.test), reproName(shrunk.Result))
	if err := explore.NewRepro(shrunk.Result).SaveAs(path); err != nil {
		t.Errorf("this failure could not be saved: %v", err)
	}
	brief := fmt.Sprintf("%s\n    %s%s\n\nRun again: %s\nSaved:     %s (runs first from now on)",
		what, described(shrunk.Result), size(shrunk), command, fromRoot(path))
	if stuck := new(explore.StuckError); errors.As(shrunk.Abandoned, &stuck) { // so the run can't be recorded
		t.Fatal(brief)
	}
	recorded := shrunk.Result.Config
	recorded.Record = true
	if shrunk.Result, err = explore.Run(t.Context(), p.scenario, recorded); err == nil {
		again(shrunk.Result)
		err = p.writeTrace(shrunk.Result)
	}
	if err != nil {
		t.Errorf("%s\n\nThe run could not be recorded: %v", brief, err)
		return
	}
	t.Error(report(shrunk, what, command+p.debugLine(shrunk.Result),
		p.page(t, shrunk.Result, path), path))
	p.debug(t, recorded)
}

// firstReport is what is known about a failure before it is shrunk.
func firstReport(r *scenarios.Result, what, command string) string {
	first := r.Violations[0]
	return fmt.Sprintf("%s, and is shrunk for up to a minute\n    %s: %s\n    To repeat it: %s",
		what, first.Checker, indented(prose.Abridge(first.Message, maxFirstLines)), command)
}

// announce prints a text at once. Without -v, the log of a test appears only when the test ends.
func announce(t testing.TB, text string) {
	if t.Helper(); testing.Verbose() {
		t.Log(text)
	} else {
		fmt.Printf("seedbed: %s: %s\n", t.Name(), text)
	}
}

// report returns everything that is printed about a failure, in about 50 lines.
func report(shrunk *explore.Shrunk, what, command, page, path string) string {
	return fmt.Sprintf("%s\n    %s%s\n\nRun again: %s\nPage:      %s\nSaved:     %s (runs first from now on)",
		what, explained(shrunk.Result), size(shrunk), command, page, fromRoot(path))
}

// shrinkContext ends before the go command kills the test. It leaves time for the runs that confirm and record the
// result, which are no longer than the failing run.
func shrinkContext(t testing.TB, run time.Duration) context.Context {
	if os.Getenv("SEEDBED_INTERNAL_NO_SHRINKING") != "" { // for the tests of the lessons, which have many failures
		ctx, stop := context.WithCancel(t.Context())
		stop()
		return ctx
	}
	test, ok := t.(*testing.T) // a fuzz test does not tell its deadline
	if !ok {
		return t.Context()
	}
	deadline, ok := test.Deadline()
	if !ok {
		return t.Context()
	}
	ctx, stop := context.WithDeadline(t.Context(), deadline.Add(-time.Second-5*run))
	t.Cleanup(stop)
	return ctx
}

// explained describes a failing run that was recorded, and how it happened. If there is no room for
// all of that, its beginning is left out.
func explained(r *scenarios.Result) string {
	text := described(r)
	explanation := explain.Run(r)
	for i := range explanation.Lines { // the violation is above with all its lines
		if line := &explanation.Lines[i]; line.Violation {
			line.Text, _, _ = strings.Cut(line.Text, "\n")
		}
	}
	steps := strings.Split(strings.TrimSuffix(explanation.String(), "\n"), "\n")
	settings := 0 // lines, which are never left out
	if trace := r.World.Trace(); trace != nil && len(trace.Settings) > 0 {
		settings = 1 + strings.Count(explanation.Lines[0].Text, "\n")
	}
	if more := min(len(steps)+strings.Count(text, "\n")-maxReportLines, len(steps)-1-settings); more > 0 {
		steps = slices.Replace(steps, settings, settings+more, fmt.Sprintf("(the page has %d earlier lines)", more))
	}
	return text + "\n\nHow it happened:\n    " + strings.Join(steps, "\n    ")
}

// writeTrace writes the trace of a recorded run to the file that the environment names.
func (p *property) writeTrace(r *scenarios.Result) error {
	path := os.Getenv(traceVariable)
	if path == "" {
		return nil
	}
	return atomicfile.Write(path, func(w io.Writer) error { return explain.WriteTrace(w, path, r) })
}

// described describes a failing run: its violation, its faults and, unless the violation
// has them, the last operations of its clients.
func described(r *scenarios.Result) string {
	first := r.Violations[0]
	var b strings.Builder
	if lead := explain.Lead(r); lead != "" {
		b.WriteString(indented(lead) + "\n\n    ")
	}
	fmt.Fprintf(&b, "%s: %s", first.Checker, indented(prose.Abridge(first.Message, maxViolationLines)))
	if n := len(r.Violations); n > 1 {
		fmt.Fprintf(&b, "\n    (the first of %d violations)", n)
	}
	faults := explain.UnplannedFaults(r) // those that the test itself injects
	if len(r.Plan) > 0 {
		faults = append(strings.Split(explain.Named(r, r.Plan), "\n"), faults...)
	}
	switch {
	case len(faults) > 0:
		fmt.Fprintf(&b, "\n\nFaults:\n    %s", indented(prose.Abridge(strings.Join(faults, "\n"), maxPlanLines)))
	case r.World.Trace() != nil:
		b.WriteString("\n\nNo fault is needed: it fails on a healthy network.")
	}
	if operations := lastOperations(r.World.History().Operations()); first.Counterexample == nil && len(operations) > 0 {
		b.WriteString("\n\nLast operations:")
		for _, op := range operations {
			fmt.Fprintf(&b, "\n    client %d: %s", op.Client, operation(&op))
		}
	}
	return b.String()
}

// lastOperations returns the last operation of each client and, if there is room, the latest
// others. If two clients hold a lock, say, one of them may have asked for it long ago.
func lastOperations(all []history.Operation) []history.Operation {
	var latest, others []history.Operation
	for _, op := range slices.Backward(all) {
		if slices.ContainsFunc(latest, func(later history.Operation) bool { return later.Client == op.Client }) {
			others = append(others, op)
		} else {
			latest = append(latest, op)
		}
	}
	latest = append(latest, others...)
	latest = latest[:min(maxOperations, len(latest))]
	slices.SortFunc(latest, func(a, b history.Operation) int { return cmp.Compare(a.Invoked, b.Invoked) })
	return latest
}

// operation describes an operation and its times.
func operation(op *history.Operation) string {
	output, end := op.Output, op.Return.String()
	if op.Outcome == history.Unknown {
		output, end = history.Unknown, "?"
	}
	return fmt.Sprintf("%s  [%v, %s]", models.Describe(op.Input, output), op.Call, end)
}

// size compares the shrunk run with the original one.
func size(s *explore.Shrunk) string {
	faults := "faults"
	if len(explain.UnplannedFaults(s.Result)) > 0 { // the report lists them too
		faults = "planned faults"
	}
	late := ""
	if s.Late {
		late = "\nThe time for shrinking ran out before it was done, so a smaller run may fail too."
	}
	switch {
	case s.Abandoned != nil:
		return "\n\nNote: " + prose.Abridge(s.Abandoned.Error(), maxViolationLines)
	case s.Before.Faults+s.Before.Operations == 0:
		return late
	case s.Before.Faults == s.After.Faults && s.Before.Operations == s.After.Operations:
		return fmt.Sprintf("\n\nThe run has %d %s and %d operations.",
			s.Before.Faults, faults, s.Before.Operations) + late
	}
	return fmt.Sprintf("\n\nShrunk from %d %s and %d operations to %d and %d, in %d runs.",
		s.Before.Faults, faults, s.Before.Operations, s.After.Faults, s.After.Operations, s.Runs) + late
}

// reproName returns a file name for a failing run: the violation, the seed, the hash.
func reproName(r *scenarios.Result) string {
	const maxLength = 40
	what := strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) || unicode.IsDigit(r) {
			return unicode.ToLower(r)
		}
		return '-'
	}, strings.TrimSpace(r.Violations[0].Checker+" "+r.Violations[0].Kind))
	if runes := []rune(what); len(runes) > maxLength {
		what = string(runes[:maxLength])
	}
	return fmt.Sprintf("%s-%d-%v.repro.json", what, r.Config.Seed, r.Hash.String()[:8])
}

// indented indents all lines but the first by four spaces.
func indented(text string) string { return strings.ReplaceAll(text, "\n", "\n    ") }
