package printer

import (
	"fmt"
	"strings"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/runner"
)

// RunTitle prints what has run, and its verdict.
func (p Printer) RunTitle(r *runner.Result) {
	fmt.Fprintf(p.Out, "%s, seed %d: %s\n", Title(r.Scenario, r.Config.Mistake), r.Config.Seed, p.Verdict(r.Verdict, r.Reason))
}

// RunNumbers prints the numbers of a run that took the real time wall.
func (p Printer) RunNumbers(r *runner.Result, wall time.Duration) {
	fmt.Fprintf(p.Out, "\n%s events, %s messages, %s operations, %s simulated in %s, trace hash %v\n",
		prose.Large(r.Counts.Events), prose.Large(r.Counts.Messages), prose.Large(r.Operations), Duration(r.Simulated), Duration(wall), r.Hash)
}

// Lead prints the cause and the figures of an overload.
func (p Printer) Lead(r *runner.Result) {
	lead := explain.Lead(r)
	if lead != "" {
		fmt.Fprintf(p.Out, "\n%s\n", Indent(prose.Shorten(lead)))
	}
}

// Explanation prints how a recorded run happened, and the mistake planted in it unless the scenario is nil.
func (p Printer) Explanation(scenario *runner.Scenario, r *runner.Result, explanation *explain.Explanation) {
	p.Findings(r, explanation)
	fmt.Fprintf(p.Out, "\n%s\n%s", p.Paint.Bold.Sprint("How it happened:"), prose.Shorten(explanation.Story()))
	if scenario == nil {
		return
	}
	if mistake, ok := scenario.Mistake(r.Config.Mistake); ok {
		fmt.Fprintf(p.Out, "\nInjected bug: %s (%s)\n", mistake.Summary, mistake.Source)
	}
}

// Findings prints what an explanation has before its steps: the violation, and the faults that it needs.
func (p Printer) Findings(r *runner.Result, explanation *explain.Explanation) {
	if explanation.Headline != "" {
		checker, message, _ := strings.Cut(explanation.Headline, ": ")
		p.Violations([]checkers.Violation{{Checker: checker, Message: message}})
	}
	p.Lead(r)
	if explanation.Needs.Heading != "" {
		fmt.Fprintf(p.Out, "\n%s\n", prose.Shorten(explanation.Needs.String()))
	}
}

// Files are the paths of what was written about a run, or "".
type Files struct{ Trace, Page, Report, Test, Disks string }

// Lines returns where the files are.
func (f Files) Lines() []string {
	var lines []string
	if f.Trace != "" {
		lines = append(lines, "Trace:   "+f.Trace)
	}
	if f.Page != "" {
		lines = append(lines, "Page:    "+f.Page)
	}
	if f.Report != "" {
		lines = append(lines, "Report:  "+f.Report)
	}
	if f.Test != "" {
		lines = append(lines, "Test:    "+f.Test)
	}
	if f.Disks != "" {
		lines = append(lines, "Disks:   "+f.Disks)
	}
	return lines
}
