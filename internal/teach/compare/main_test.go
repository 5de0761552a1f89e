package compare

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"seedbed.example/internal/base/garbage"
)

func TestMain(m *testing.M) {
	garbage.CollectRarely() // as a hunt does
	m.Run()
}

// printed runs a comparison, checks that its table has lines that match the patterns, and returns its results.
func printed[R any](t *testing.T, c Comparison, seed uint64, patterns ...string) []R {
	t.Helper()
	report, err := c.Run(seed, nil)
	if err != nil {
		t.Fatal(err)
	}
	var text strings.Builder
	report.Print(Printer{Out: &text, Bold: fmt.Sprint, Rows: func([]Row) {}})
	for _, pattern := range patterns {
		if !regexp.MustCompile("(?m)" + pattern).MatchString(text.String()) {
			t.Errorf("seed %d: no line matches %s:\n%s", seed, pattern, &text)
		}
	}
	return report.JSON["results"].([]R)
}
