//go:build slow

package compare

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// quotes are the places where the course gives figures of a comparison. The first group of a pattern is the comparison,
// and the second one the text with its figures.
var quotes = []struct {
	page, pattern string
	count         int // of matches, at least
}{
	{"services.md", "(?m)^\\| `(\\w+)` \\| .* \\| (.*) \\|$", 10},
	{"services.md", "(?s)`seedbed compare (compaction|delivery)` runs.*?\\|---\\|\n(.*?)\n\n", 2},
	{"services.md", "(?s)`seedbed compare (commit)`: (.*?)\n\n", 1},
	{"worked-examples.md", "(?s)seedbed compare (migration)\n\n(.*?)\n\n", 1},
}

// prediction matches a row of a table up to its last column, which has the result of the simulation.
var prediction = regexp.MustCompile(`(?m)^\|.* \| `)

// Each number that the course quotes from a comparison is in its output with the default seed.
func TestDocsQuoteTheComparisons(t *testing.T) {
	for _, quote := range quotes {
		text, err := os.ReadFile("../../../docs/course/" + quote.page)
		if err != nil {
			t.Fatal(err)
		}
		matches := regexp.MustCompile(quote.pattern).FindAllStringSubmatch(string(text), -1)
		if len(matches) < quote.count {
			t.Fatalf("%s has %d matches of %q, want at least %d", quote.page, len(matches), quote.pattern, quote.count)
		}
		for _, match := range matches {
			name, figures := match[1], prediction.ReplaceAllString(match[2], "")
			t.Run(name, func(t *testing.T) {
				output := outputOf(t, name)
				for _, number := range numbersIn(figures) {
					if !slices.Contains(numbersIn(output), number) {
						t.Errorf("the page has %s, and the comparison does not:\n%s\n%s", number, figures, output)
					}
				}
			})
		}
	}
}

func numbersIn(text string) []string {
	return regexp.MustCompile(`\d+(\.\d+)?`).FindAllString(strings.ReplaceAll(text, ",", ""), -1)
}

// outputOf returns what the command prints for a comparison.
func outputOf(t *testing.T, name string) string {
	i := slices.IndexFunc(All(), func(c Comparison) bool { return c.ID == name })
	if i < 0 {
		t.Fatal("there is no such comparison")
	}
	report, err := All()[i].Run(1, nil)
	if err != nil {
		t.Fatal(err)
	}
	var output strings.Builder
	report.Print(Printer{Out: &output, Rows: func(rows []Row) { fmt.Fprintln(&output, rows) }})
	return output.String()
}
