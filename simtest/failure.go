package simtest

import (
	"cmp"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"unicode"

	"seedbed.example/internal/base/atomicfile"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/pipeline/store"
	"seedbed.example/internal/pipeline/triage"
	"seedbed.example/internal/report/explain"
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

// firstReport is what is known about a failure before it is shrunk.
func firstReport(r *scenarios.Result, what, command string) string {
	first := r.Violations[0]
	return fmt.Sprintf("%s, and is being shrunk; the smallest run so far is always saved\n    %s: %s\n    To repeat it: %s",
		what, first.Checker, indented(readable(prose.Abridge(first.Message, maxFirstLines))), command)
}

// announce prints a text at once. Without -v, the log of a test appears only when the test ends.
func announce(t testing.TB, text string) {
	t.Helper()
	text = prose.ForTerminal(text)
	if testing.Verbose() {
		t.Log(text)
	} else {
		fmt.Printf("seedbed: %s: %s\n", t.Name(), text)
	}
}

// report returns everything that is printed about a failure, in about 50 lines.
func report(c *triage.Case, what, command, page string) string {
	return fmt.Sprintf("%s\n    %s%s\n\nRun again: %s\nPage:      %s%s",
		what, explained(c.Result), size(c), command, page, savedLine(c))
}

// savedLine returns the last line of a report, or "" if the failure could not be saved.
func savedLine(c *triage.Case) string {
	if c.Path == "" {
		return ""
	}
	if filepath.IsAbs(c.Path) { // where the command wants it, and no test looks
		return "\nSaved:     " + c.Path
	}
	return "\nSaved:     " + fromRoot(c.Path) + " (runs first from now on)"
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
	return text + "\n\nHow it happened:\n    " + readable(strings.Join(steps, "\n    "))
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
	return readable(b.String())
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
func size(c *triage.Case) string {
	s := c.Shrunk
	if s == nil {
		return ""
	}
	faults := "faults"
	if len(explain.UnplannedFaults(c.Result)) > 0 { // the report lists them too
		faults = "planned faults"
	}
	late := ""
	if s.Late {
		late = "\nThe time for shrinking ran out before it was done, so a smaller run may fail too."
	} else if s.Spent {
		late = "\nThe budget for shrinking was used up, so a smaller run may fail too: seedbed shrink goes on with the file."
	}
	switch {
	case s.Abandoned != nil:
		return "\n\nNote: " + excerpt(s.Abandoned.Error())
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
func reproName(r *store.Repro) string {
	const maxLength = 40
	what := strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) || unicode.IsDigit(r) {
			return unicode.ToLower(r)
		}
		return '-'
	}, strings.TrimSpace(r.Violation.Checker+" "+r.Violation.Kind))
	if runes := []rune(what); len(runes) > maxLength {
		what = string(runes[:maxLength])
	}
	return fmt.Sprintf("%s-%d-%v.repro.json", what, r.Seed, r.TraceHash.String()[:8])
}

// indented indents all lines but the first by four spaces.
func indented(text string) string { return strings.ReplaceAll(text, "\n", "\n    ") }
