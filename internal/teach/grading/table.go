package grading

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"
	"text/tabwriter"
	"unicode"

	"seedbed.example/internal/base/prose"
)

// reason returns what has failed and why.
func (r Row) reason() string {
	if r.Failed == "" {
		return r.Detail
	}
	return r.Failed + ": " + r.Detail
}

// Text returns the rows as a table for a terminal, and how many have each result.
func Text(rows []Row) string {
	var text strings.Builder
	table := tabwriter.NewWriter(&text, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, "submission\tresult\treport\twhy")
	counts := make(map[Result]int)
	for _, r := range rows {
		counts[r.Result]++
		why := cmp.Or(oneLine(r.reason(), 120), "-")
		fmt.Fprintf(table, "%s\t%s\t%s\t%s\n", oneLine(r.Submission, longestCell), r.Result, r.Report, why)
	}
	table.Flush()
	var totals []string
	for _, result := range []Result{Pass, Review, Fail, Error, Missing, Unknown} {
		if counts[result] > 0 {
			totals = append(totals, fmt.Sprint(counts[result], " ", result))
		}
	}
	return fmt.Sprintf("%s\n%s: %s\n", &text, prose.Count(len(rows), "submission"), strings.Join(totals, ", "))
}

// CSV returns the rows for a spreadsheet.
func CSV(rows []Row) string {
	// Without a byte order mark, Excel garbles names that are not ASCII.
	lines := []string{"\uFEFFsubmission,result,failed,detail,code,report,repro,page"}
	for _, r := range rows {
		cells := []string{r.Submission, string(r.Result), r.Failed, r.Detail, r.Code, r.Report, r.Repro, r.Page}
		for i, cell := range cells {
			cell = formulaStart.ReplaceAllString(oneLine(cell, longestCell), "$1'$2")
			cells[i] = `"` + strings.ReplaceAll(cell, `"`, `""`) + `"`
		}
		lines = append(lines, strings.Join(cells, ","))
	}
	return strings.Join(lines, "\r\n") + "\r\n"
}

// formulaStart matches what a spreadsheet would evaluate in a student's text. In many countries it begins a new cell at
// each semicolon.
var formulaStart = regexp.MustCompile(`(^|;)([ "]*[-=+@])`)

const longestCell = 1000

// oneLine returns at most n characters of a text, without control characters.
func oneLine(text string, n int) string {
	characters := []rune(prose.Escape(text, unicode.IsControl))
	if len(characters) > n {
		return string(characters[:n-3]) + "..."
	}
	return string(characters)
}
