package simtest

import (
	"strings"

	"seedbed.example/internal/base/audience"
	"seedbed.example/internal/report/explain"
)

// inShort returns the paragraph that leads a learner into a long story, after a blank line; or "".
func inShort(r recorded, explanation *explain.Explanation) string {
	if !audience.IsLearner() {
		return ""
	}
	short := strings.TrimSuffix(explanation.InShort(r.Result), "\n")
	if short == "" {
		return ""
	}
	return "\n\nIn short:\n    " + indented(short)
}
