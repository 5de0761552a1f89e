package explain

import (
	"slices"

	"seedbed.example/internal/base/audience"
)

// fitAudience removes the advice about the Setup if a learner reads the explanation, who can't change the test.
func (e *Explanation) fitAudience() {
	if !audience.IsLearner() {
		return
	}
	e.Headline = audience.WithoutSetup(e.Headline)
	last := &e.Lines[len(e.Lines)-1] // which repeats the violation
	last.Text = audience.WithoutSetup(last.Text)
	for i, text := range e.conclusions {
		e.conclusions[i] = audience.WithoutSetup(text)
	}
	e.conclusions = slices.DeleteFunc(e.conclusions, func(text string) bool { return text == "" })
}
