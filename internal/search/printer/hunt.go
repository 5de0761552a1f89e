package printer

import (
	"fmt"
	"strings"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/judge"
)

// HuntTitle prints what a hunt has run, and its verdict.
func (p Printer) HuntTitle(r *explore.Report) {
	fmt.Fprintf(p.Out, "%s: %s\n", Title(r.Scenario, r.Mistake), p.Verdict(r.Verdict(), r.Reason()))
}

// HuntFigures prints the numbers of a hunt, and what it has shown. Parameters lists those that its mistake has set.
func (p Printer) HuntFigures(r *explore.Report, parameters string) {
	if r.Hint() != "" {
		fmt.Fprintf(p.Out, "\n%s\n", prose.ForTerminal(prose.Shorten(r.Hint())))
	}
	fmt.Fprintf(p.Out, "\n%s in %s (%s runs/s), %s simulated, %s messages, trace hash %v\n",
		prose.LargeCount(r.Runs, "run"), Duration(r.Wall()), Rate(r), Duration(r.Simulated), prose.Large(r.Counts.Messages), r.Digest)
	if ignored := r.IgnoredRuns(); ignored > 0 {
		fmt.Fprintf(p.Out, "%s failed as --ignore says.\n", prose.LargeCount(ignored, "run"))
	}
	if r.Earlier > 0 {
		fmt.Fprintf(p.Out, "%s of earlier sessions are included in the result.\n", prose.LargeCount(r.Earlier, "run"))
	}
	if r.Sweep != nil {
		fmt.Fprintf(p.Out, "Sweep: %v.\n", r.Sweep)
	}
	if len(r.Figures) > 0 {
		fmt.Fprintf(p.Out, "Strategy %s: %s\n", r.Strategy, joinFigures(r.Figures))
	}
	for _, note := range r.Notes {
		fmt.Fprintln(p.Out, p.Paint.Doubtful.Sprint(note))
	}
	if parameters != "" {
		fmt.Fprintf(p.Out, "Parameters set by the injected bug: %s\n", parameters)
	}
	if len(r.Unknown) > 0 {
		fmt.Fprintf(p.Out, "Not decided: seeds %s\n", Seeds(r.Unknown))
	}
	if r.Verdict() == checkers.Holds && r.Strategy != "replay" {
		p.Shown(r.Facts())
	}
}

// Shown prints what runs that hold have tested, and what they have not.
func (p Printer) Shown(facts *judge.Facts) {
	fmt.Fprintf(p.Out, "Checked: %s.\n", facts.Basis.Evidence.Summary())
	byKind := facts.Basis.Evidence.FaultSummary()
	if byKind != "" {
		fmt.Fprintf(p.Out, "Faults: %s.\n", byKind)
	}
	gaps := facts.NotTested()
	if len(gaps) > 0 {
		fmt.Fprintf(p.Out, "%s\n  %s\n", p.Paint.Doubtful.Sprint("Not tested:"), strings.Join(gaps, "\n  "))
	}
	for _, slowdown := range facts.Basis.Evidence.Slowdowns {
		fmt.Fprintf(p.Out, "Slow: %s.\n", slowdown)
	}
}
