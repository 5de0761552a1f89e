// Package printer prints hunts and runs as the command does. It has the parts of those reports that examples/raft
// prints too, which can't import package cli without compiling every subcommand.
package printer

import (
	"fmt"
	"io"
	"strings"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/report/terminal"
)

// A Printer prints the parts of a report.
type Printer struct {
	Out   io.Writer // a [terminal.Palette.Writer] of Paint
	Paint terminal.Palette
}

// Verdict describes a verdict, with the reason if it is unknown.
func (p Printer) Verdict(v checkers.Verdict, reason string) string {
	if reason == "" || v != checkers.Unknown {
		return p.Paint.Verdict(v)
	}
	return p.Paint.Verdict(v) + ": " + prose.Shorten(reason)
}

// Violations prints violations, each below a blank line.
func (p Printer) Violations(violations []checkers.Violation) {
	for _, v := range violations {
		fmt.Fprintf(p.Out, "\n%s: %s\n", p.Paint.Bad.Sprint(explain.CheckTitle(v.Checker)), Indent(prose.Shorten(v.Message)))
	}
}

// Block prints lines, if there are any, below a blank one.
func (p Printer) Block(lines []string) {
	if len(lines) > 0 {
		fmt.Fprintf(p.Out, "\n%s\n", strings.Join(lines, "\n"))
	}
}
