//go:build long || slow

package compare

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"
	"testing"

	"seedbed.example/internal/base/garbage"
	"seedbed.example/internal/dev/compatibility"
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
	report.Print(Printer{Out: &text, Rows: func([]Row) {}})
	for _, pattern := range patterns {
		if !regexp.MustCompile("(?m)" + pattern).MatchString(text.String()) {
			t.Errorf("seed %d: no line matches %s:\n%s", seed, pattern, &text)
		}
	}
	checkReleasedFields(t, "compare "+c.ID, report)
	return report.JSON["results"].([]R)
}

// checkReleasedFields checks that the JSON of a report has the fields of the release. The tests of compatibility run
// these comparisons a second time only with the tag "slow".
func checkReleasedFields(t *testing.T, command string, report Report) {
	t.Helper()
	released := strings.Join(compatibility.Promised(t, "../../..", "json.txt"), "\n")
	text, err := json.Marshal(report.JSON)
	if err != nil {
		t.Fatal(err)
	}
	facts := compatibility.Fields(t, command, string(text))
	// The command adds this field to every report in the same way, and the tests of compatibility see it in the quick ones.
	facts = append(facts, command+" $.seedText string")
	wanted := regexp.MustCompile("(?m)^"+command+" .*").FindAllString(released, -1)
	if len(wanted) == 0 {
		t.Errorf("the release has no fields of %s", command)
	}
	for _, fact := range wanted {
		if !slices.Contains(facts, fact) {
			t.Errorf("the release has this, which is gone or has changed: %s", fact)
		}
	}
}
