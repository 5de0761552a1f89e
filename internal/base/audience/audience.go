// Package audience says who reads the reports of a test: its author, or a learner who has written only the code that it
// tests. A learner can't change the test, and needs a shorter way into a long report.
package audience

import (
	"os"
	"regexp"
	"slices"
	"strings"
)

const variable = "SEEDBED_INTERNAL_LEARNER"

// Learner is the entry of the environment that tells a test that a learner reads its reports.
const Learner = variable + "=yes"

// isLearner is read early, since the process has another environment while a machine runs.
var isLearner = os.Getenv(variable) != ""

// IsLearner reports whether a learner reads the reports of this process. That must change only their words, and no run.
func IsLearner() bool { return isLearner }

// ForAuthor returns advice about the test, or "" if a learner reads the report.
func ForAuthor(advice string) string {
	if isLearner {
		return ""
	}
	return advice
}

var (
	fieldOfSetup = regexp.MustCompile(`\bSetup\.[A-Z]`)
	// A sentence ends with a period and a space, or with its line.
	sentence = regexp.MustCompile(`\S.*?(\. +|$)`)
)

// WithoutSetup removes the sentences that name a field of scenarios.Setup from a text, and the lines that have no others.
func WithoutSetup(text string) string {
	lines := strings.Split(text, "\n")
	for i, line := range slices.Backward(lines) {
		if !fieldOfSetup.MatchString(line) {
			continue
		}
		rest := sentence.ReplaceAllStringFunc(line, func(s string) string {
			if fieldOfSetup.MatchString(s) {
				return ""
			}
			return s
		})
		lines[i] = strings.TrimRight(rest, " ")
		if lines[i] == "" {
			lines = slices.Delete(lines, i, i+1)
		}
	}
	return strings.Join(lines, "\n")
}
