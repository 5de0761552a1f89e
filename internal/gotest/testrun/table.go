package testrun

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode/utf8"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/gotest/schedules"
)

// A Row of the table is a way in which a test has failed, or a test without a saved failure. With -json it is the value
// of an attribute.
type Row struct {
	Test     string  `json:"test"`
	Failures uint64  `json:"failures"` // runs that have failed in this way; leaks are not counted
	Runs     uint64  `json:"runs"`
	Seed     *uint64 `json:"seed,omitempty"`
	Summary  string  `json:"summary,omitempty"` // of the failure, or why the result is incomplete
	Schedule string  `json:"schedule,omitempty"`
	Log      string  `json:"log,omitempty"`
	Files    string  `json:"files,omitempty"`
}

type keptPath struct{ kind, path string }

// paths returns those that the row has.
func (r *Row) paths() []keptPath {
	all := []keptPath{{"schedule", r.Schedule}, {"log", r.Log}, {"files", r.Files}}
	return slices.DeleteFunc(all, func(p keptPath) bool { return p.path == "" })
}

// rowOf returns the row of a failure, without the paths that are yet to be written.
func rowOf(t *schedules.Test, f *schedules.Failure) Row {
	row := Row{Test: t.Name, Failures: f.Count, Runs: t.Runs - t.Undecided, Seed: &f.Schedule.Seed, Summary: f.Headline,
		Files: f.Files}
	if f.Leak != "" {
		row.Failures, row.Summary = 0, "a leak, whose runs are not counted"
	}
	if f.NeedsOthers() {
		row.Summary = "with other tests: " + row.Summary
	}
	return row
}

// rowWithoutFailure returns that of a test for which the search has saved none.
func rowWithoutFailure(t *schedules.Test, plain *schedules.Plain) Row {
	row := Row{Test: t.Name, Runs: t.Runs}
	switch {
	case slices.Contains(plain.Failed, t.Name):
		row.Summary = "it fails without a search"
	case t.LeftOut != "":
		row.Summary = "left out: " + t.LeftOut
	case len(t.Skipped) > 0:
		row.Summary = "partly left out"
	}
	return row
}

// fillTable sets the table of a search that keeps going.
func (p *packageTest) fillTable(tests []*schedules.Test, plain *schedules.Plain) {
	if !p.session.KeepGoing {
		return
	}
	for _, t := range tests {
		doubt, doubted := p.doubts[t.Name]
		switch {
		case t.Failure != nil:
			p.Table = append(p.Table, p.rows[t.Name]...)
		case doubted:
			p.Table = append(p.Table, doubt)
		default:
			p.Table = append(p.Table, rowWithoutFailure(t, plain))
		}
	}
}

// PrintTable prints the table of a package, if it has one.
func (r *Result) PrintTable(out io.Writer) {
	if len(r.Table) == 0 {
		return
	}
	lines := [][4]string{{r.Package, "failed", "seed"}}
	for _, row := range r.Table {
		seed := ""
		if row.Seed != nil {
			seed = fmt.Sprint(*row.Seed)
		}
		count := prose.Large(row.Failures) + " of " + prose.Large(row.Runs)
		lines = append(lines, [4]string{row.Test, count, seed, prose.ForTerminal(row.Summary)})
		for _, file := range row.paths() {
			lines = append(lines, [4]string{3: file.kind + ": " + file.path})
		}
	}
	var widths [3]int
	for _, cells := range lines {
		for i := range widths {
			widths[i] = max(widths[i], utf8.RuneCountInString(cells[i]))
		}
	}
	fmt.Fprintln(out)
	for _, cells := range lines {
		line := fmt.Sprintf("%-*s  %*s  %*s  %s", widths[0], cells[0], widths[1], cells[1], widths[2], cells[2], cells[3])
		fmt.Fprintln(out, strings.TrimRight(line, " "))
	}
	fmt.Fprintln(out)
}
