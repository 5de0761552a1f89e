package simtest

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"unicode"

	"seedbed.example/internal/base/atomicfile"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/report/export"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/store"
	"seedbed.example/internal/search/triage"
)

// The maximum number of lines of each part of a report.
const (
	maxViolationLines = 14
	maxPlanLines      = 8
)

// longStoryLines is from how many lines on a report says how to search its steps.
const longStoryLines = 100

// firstReport is what is known about a failure before it is shrunk.
func firstReport(r *runner.Result, what, command string, isSaved bool) string {
	what += ", and is being shrunk"
	if isSaved {
		what += "; the smallest run so far is always saved"
	}
	return fmt.Sprintf("%s\n    %s\n    To repeat it: %s", what, headline(r.Violations[0]), command)
}

// announce prints a text at once. Without -v, the log of a test appears only when the test ends.
func announce(t testing.TB, text string) {
	t.Helper()
	text = prose.ForTerminal(text)
	if testing.Verbose() || isBenchmark(t.Name()) { // whose result must stay one line
		t.Log(text)
	} else {
		printf("seedbed: %s: %s\n", t.Name(), text)
	}
}

// report returns everything that is printed about a failure. Command may be followed by further lines.
func report(c *triage.Case, account, what, command, page string) string {
	return fmt.Sprintf("%s\n    %s\n%s\nRun again: %s\nPage:      %s%s", what, account, size(c, account), command, page, savedLine(c))
}

// savedLine returns the last line of a report, or "" if the failure could not be saved.
func savedLine(c *triage.Case) string {
	if c.Path == "" {
		return ""
	}
	if filepath.IsAbs(c.Path) { // where the command wants it, and no test looks
		return "\nSaved:     " + c.Path
	}
	return "\nSaved:     " + userPath(c.Path) + " (runs first from now on)"
}

// explained describes a failing run, and how it happened.
func explained(r recorded) string {
	sought := os.Getenv(grepVariable)
	explanation := explain.Mentioning(sought, r.Result, r.neighbors...)
	text := violationText(r.Result, fitted(explain.Titled(r.Violations[0].Checker, explanation.Headline)))
	if explanation.Needs.Heading != "" {
		text += "\n\n" + prose.Shorten(explanation.Needs.String())
	}
	story := strings.TrimSuffix(explanation.Story(), "\n")
	if story != "" {
		text += "\n\nHow it happened:\n    " + indented(story)
	}
	if sought == "" && strings.Count(story, "\n") > longStoryLines {
		text += "\nTo see only the steps that mention a text, such as an ID, set " + grepVariable + " to it."
	}
	return readable(text)
}

// fitted cuts a long violation, unless the test is verbose, as the command that repeats a failure is.
func fitted(violation string) string {
	short := prose.Abridge(violation, maxViolationLines+1) // so that a proof with twelve operations stays whole
	if short == violation || testing.Verbose() {
		return violation
	}
	return short + ` The command "Run again" prints them.`
}

// violationText returns the first violation of a run and, for an overload, its cause.
func violationText(r *runner.Result, text string) string {
	if len(r.Violations) > 1 {
		text += fmt.Sprintf("\n(the first of %d violations)", len(r.Violations))
	}
	lead := explain.Lead(r)
	if lead != "" {
		text += "\n" + lead
	}
	return indented(explain.Fold(prose.Shorten(text)))
}

// writeTrace writes the trace of a recorded run to the file that the environment names.
func (p *property) writeTrace(r *runner.Result) error {
	path := os.Getenv(traceVariable)
	if path == "" {
		return nil
	}
	return atomicfile.Write(path, func(w io.Writer) error { return export.WriteTrace(w, path, r) })
}

// described describes a failing run whose story can't be told: its violation and its faults.
func described(r *runner.Result) string {
	r = r.Planned()
	first := r.Violations[0]
	var b strings.Builder
	violation := explain.Titled(first.Checker, first.Checker+": "+first.Message)
	b.WriteString(violationText(r, prose.Abridge(violation, maxViolationLines)))
	faults := explain.UnplannedFaults(r) // those that the test itself injects
	plan := explain.WithoutPacing(r.Plan)
	if len(plan) > 0 {
		faults = append(strings.Split(explain.Named(r, plan), "\n"), faults...)
	}
	switch {
	case len(faults) > 0:
		fmt.Fprintf(&b, "\n\nFaults:\n    %s", indented(prose.Abridge(strings.Join(faults, "\n"), maxPlanLines)))
	case explain.Healthy(r):
		b.WriteString("\n\n" + explain.NoFault(r))
	}
	return readable(b.String())
}

// neededFault matches an item in the list of the faults that a failure needs.
var neededFault = regexp.MustCompile(`(?m)^ +F\d+  `)

// size compares the shrunk run, which an account tells, with the original one. Each of its lines follows a line break.
func size(c *triage.Case, account string) string {
	s := c.Shrunk
	if s == nil {
		return ""
	}
	fault := "fault"
	if len(explain.UnplannedFaults(c.Result.Planned())) > 0 { // the report lists them too
		fault = "random fault"
	}
	before := prose.Count(s.Before.Faults, fault) + " and " + prose.Count(s.Before.Operations, "operation")
	if s.Before.Operations == 0 && c.Result.Config.Steps != nil { // the clients record none, although they may do much
		before = prose.Count(s.Before.Faults, fault)
	}
	late := ""
	if s.Late {
		late = "\nShrinking was ended early, so a smaller run may fail too."
	} else if s.Spent {
		late = "\nThe budget for shrinking was used up, so a smaller run may fail too: seedbed shrink goes on with the file."
		if c.Path == "" {
			late = "\nThe budget for shrinking was used up, so a smaller run may fail too."
		}
	}
	// One entry of a plan can make several pauses, and some faults come from no entry.
	left := max(s.After.Faults, len(neededFault.FindAllString(account, -1)))
	switch {
	case s.Abandoned != nil:
		return "\nNote: " + excerpt(s.Abandoned.Error())
	case s.Before.Faults+s.Before.Operations == 0:
		return late
	case c.Result.Config.Steps != nil: // whose losses and pauses are not the faults that were counted
		return fmt.Sprintf("\nShrunk from %s to these steps, in %s.", before, prose.Count(s.Runs, "run")) + late
	case left > s.Before.Faults:
		after := prose.Count(left, "fault") + " and " + prose.Count(s.After.Operations, "operation")
		return fmt.Sprintf("\nThe run has %s, after %s of shrinking.", after, prose.Count(s.Runs, "run")) + late
	case left == s.Before.Faults && s.After.Operations >= s.Before.Operations:
		after := prose.Count(left, fault) + " and " + prose.Count(s.After.Operations, "operation")
		return fmt.Sprintf("\nThe run has %s. Shrinking removed none in %s.", after, prose.Count(s.Runs, "run")) + late
	case s.After.Operations > s.Before.Operations: // with fewer faults, the clients can get further
		return fmt.Sprintf("\nShrunk from %s to %d, in %d runs.", prose.Count(s.Before.Faults, fault), left, s.Runs) + late
	}
	return fmt.Sprintf("\nShrunk from %s to %d and %d, in %d runs.", before, left, s.After.Operations, s.Runs) + late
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
