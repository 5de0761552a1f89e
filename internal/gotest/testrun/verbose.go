package testrun

import (
	"fmt"
	"slices"
	"strings"

	"seedbed.example/internal/gotest/schedules"
)

// printVerbose prints one run of a test that has passed as go test -v does, if the user has asked for that.
func (p *packageTest) printVerbose(t *schedules.Test) {
	if !p.binary.Verbose || p.binary.WantsEvents() {
		return
	}
	isLeftOut := func(part schedules.Part) bool { return t.Skipped[part.Name] != "" }
	parts := slices.DeleteFunc(slices.Clone(t.Parts), isLeftOut)
	for _, part := range parts {
		fmt.Fprintf(p.out, "=== RUN   %s\n", part.Name)
		for _, attribute := range part.Attributes {
			fmt.Fprintf(p.out, "=== ATTR  %s %s\n", part.Name, attribute)
		}
		directory := p.artifactsOf(part.Name)
		if directory != "" {
			fmt.Fprintf(p.out, "=== ARTIFACTS %s %s\n", part.Name, directory)
		}
		if part.Output != "" {
			fmt.Fprintln(p.out, strings.TrimSuffix(part.Output, "\n"))
		}
	}
	if len(parts) > 0 {
		p.printVerdicts(parts, "", t.Took.Seconds())
	}
}

// printVerdicts prints that of the first of some parts, and below it those of the others, which are its descendants.
func (p *packageTest) printVerdicts(parts []schedules.Part, indent string, seconds float64) {
	fmt.Fprintf(p.out, "%s--- %s: %s (%.2fs)\n", indent, parts[0].Verdict, parts[0].Name, seconds)
	for _, family := range families(parts[1:]) {
		p.printVerdicts(family, indent+"    ", 0)
	}
}
