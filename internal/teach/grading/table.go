package grading

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"
	"unicode"

	"github.com/rivo/uniseg"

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
	table := [][]string{{"submission", "result", "report", "why"}}
	counts := make(map[Result]int)
	for _, r := range rows {
		counts[r.Result]++
		why := cmp.Or(oneLine(r.reason(), longestReason), "-")
		table = append(table, []string{oneLine(r.Submission, longestCell), string(r.Result), r.Report, why})
	}
	var totals []string
	for _, result := range []Result{Pass, Review, Fail, Error, Missing, Unknown} {
		if counts[result] > 0 {
			totals = append(totals, fmt.Sprint(counts[result], " ", result))
		}
	}
	return fmt.Sprintf("%s\n%s: %s\n", align(table), prose.Count(len(rows), "submission"), strings.Join(totals, ", "))
}

// longestReason is enough for a message of the compiler, and what would be right.
const longestReason = 200

// align pads all columns but the last. It counts the columns of a terminal, of which a Chinese character takes two and a
// combining accent none.
func align(table [][]string) string {
	const gap = 2
	widths := make([]int, len(table[0])-1)
	for _, row := range table {
		for i := range row {
			// A student's name must not reverse the rest of its line.
			row[i] = prose.Escape(row[i], func(r rune) bool { return unicode.Is(unicode.Bidi_Control, r) })
		}
		for i := range widths {
			widths[i] = max(widths[i], uniseg.StringWidth(row[i]))
		}
	}
	var text strings.Builder
	for _, row := range table {
		for i, width := range widths {
			text.WriteString(row[i] + strings.Repeat(" ", width-uniseg.StringWidth(row[i])+gap))
		}
		text.WriteString(row[len(widths)] + "\n")
	}
	return text.String()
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
