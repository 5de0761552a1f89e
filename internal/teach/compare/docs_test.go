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

// Each number that docs/course/services.md quotes from a comparison of services is in its output with the default seed.
func TestDocsQuoteTheComparisons(t *testing.T) {
	text, err := os.ReadFile("../../../docs/course/services.md")
	if err != nil {
		t.Fatal(err)
	}
	rows := regexp.MustCompile("(?m)^\\| `(\\w+)` \\| .* \\| (.*) \\|$").FindAllStringSubmatch(string(text), -1)
	if len(rows) < 10 {
		t.Fatalf("%d rows, want at least 10", len(rows))
	}
	numbers := func(text string) []string {
		return regexp.MustCompile(`\d+(\.\d+)?`).FindAllString(strings.ReplaceAll(text, ",", ""), -1)
	}
	for _, row := range rows {
		t.Run(row[1], func(t *testing.T) {
			i := slices.IndexFunc(All(), func(c Comparison) bool { return c.ID == row[1] })
			if i < 0 {
				t.Fatal("there is no such comparison")
			}
			report, err := All()[i].Run(1, nil)
			if err != nil {
				t.Fatal(err)
			}
			var output strings.Builder
			report.Print(Printer{Out: &output, Bold: fmt.Sprint, Rows: func(rows []Row) { fmt.Fprintln(&output, rows) }})
			for _, number := range numbers(row[2]) {
				if !slices.Contains(numbers(output.String()), number) {
					t.Errorf("the page has %s, and the comparison does not:\n%s\n%s", number, row[2], &output)
				}
			}
		})
	}
}
