// Package crossingtest crosses tables, to find the verdicts that depend on how a test is written or run.
//
// Each field of scenarios.Setup meets each way to run a world. The way must honour the field, or say that it has not tested it.
// A new field needs a row in fields_test.go, and a new front end one in ways_test.go.
//
// Each pair of a correct and a broken system meets each way to run, and each change that must not matter. The verdicts and the
// exit codes must stay the same. The rows are in pairs_test.go, verdictways_test.go and changes_test.go. The tag long adds
// machines, programs and written tests, and the tag slow all injected bugs and published flaws.
//
// The file laws_test.go has two more laws. A weaker claim never fails what a stronger one passes, and nothing that is idle turns
// a failure into a pass.
package crossingtest

import (
	"errors"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
)

// A trial is the world of one field, about to be run in one way.
type trial struct {
	*testing.T
	field    string
	witness  *witness
	scenario *runner.Scenario
}

func newTrial(t *testing.T, field string, hasField bool) *trial {
	w := &witness{path: filepath.Join(t.TempDir(), "observations")}
	return &trial{t, field, w, runner.Unwrap(scenarios.New(scenarioID, world(field, hasField, w)))}
}

const scenarioID = "ring"

// complaint returns why the runs have not honoured the field, or "".
func (t *trial) complaint() string {
	text, err := os.ReadFile(t.witness.path)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		t.Fatal(err)
	}
	_, breach, isBreached := strings.Cut(string(text), breachMark)
	switch {
	case isBreached:
		return strings.TrimSpace(breach)
	case !strings.Contains(string(text), seenMark):
		return "no run has had it"
	}
	return ""
}

// saysNotTested reports whether an output lists the field as not tested.
func saysNotTested(output, field string) bool {
	subject := regexp.QuoteMeta("Setup." + field)
	if field == "Alternatives" { // those that nodes ask about are listed whether the Setup has them or not
		subject = `Env\.Buggify`
	}
	// The advice that follows the subject of a line may name other fields.
	return regexp.MustCompile(`(?ms)(?i:not tested:).*(^  |: |; )`+subject+`\b`).MatchString(output) ||
		regexp.MustCompile(`(?i:not tested:) `+subject+`\b`).MatchString(output)
}

func TestEachFieldHasARow(t *testing.T) {
	got, want := slices.Sorted(maps.Keys(rows)), slices.Sorted(slices.Values(fields()))
	if !slices.Equal(got, want) {
		t.Errorf("there are rows for\n%v\nwant one for each of\n%v", got, want)
	}
}

// Otherwise a row would pass with a way that ignores its field.
func TestEachRowNoticesThatItsFieldIsMissing(t *testing.T) {
	for field := range rows {
		t.Run(field, func(t *testing.T) {
			t.Parallel()
			trial := newTrial(t, field, false)
			_, holds := hunt("")(trial)
			if holds && trial.complaint() == "" {
				t.Error("the world can't tell whether it has the field")
			}
		})
	}
}

func TestDefaultSearchUsesEachFieldAndSaysNothing(t *testing.T) {
	for field := range rows {
		t.Run(field, func(t *testing.T) {
			t.Parallel()
			trial := newTrial(t, field, true)
			output, holds := hunt("")(trial)
			hasNoise := slices.ContainsFunc(fields(), func(other string) bool { return saysNotTested(output, other) })
			if !holds || hasNoise || trial.complaint() != "" {
				t.Errorf("%s\n%s", trial.complaint(), output)
			}
		})
	}
}
