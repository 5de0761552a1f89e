package cli

import (
	"fmt"
	"strings"
	"unicode/utf8"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/search/printer"
)

func runs(n uint64) string { return prose.LargeCount(n, "run") }

// each returns f of every element.
func each[T, U any](all []T, f func(T) U) []U {
	results := make([]U, 0, len(all))
	for _, one := range all {
		results = append(results, f(one))
	}
	return results
}

// A row is a name and what it means.
type row struct{ name, text string }

// printRows prints rows as a table. On a terminal the text is wrapped.
func (a *app) printRows(rows []row) {
	column := 0
	for _, r := range rows {
		column = max(column, utf8.RuneCountInString(r.name))
	}
	const margin, gap, narrowest = 2, 2, 20
	before := margin + column + gap
	for _, r := range rows {
		lines := []string{r.text}
		if a.width >= before+narrowest {
			lines = prose.Wrap(strings.Fields(r.text), a.width-before)
		}
		fmt.Fprintf(a.out, "  %-*s  %s\n", column, r.name, strings.Join(lines, "\n"+strings.Repeat(" ", before)))
	}
}

// printNames prints names in lines of up to 80 columns.
func (a *app) printNames(names []string) {
	const width = 78
	for _, line := range prose.Wrap(strings.SplitAfter(strings.Join(names, ", "), ", "), width) {
		fmt.Fprintf(a.out, "  %s\n", line)
	}
}

// printer returns a printer to the standard output.
func (a *app) printer() printer.Printer { return printer.Printer{Out: a.out, Paint: a.paint} }
