package page

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"seedbed.example/checkers"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/runner"
)

// A heading says which run a page shows, and how it ended.
type heading struct {
	Title     string `json:"title"`
	Scenario  string `json:"scenario"`
	Seed      string `json:"seed"` // numbers of JavaScript have only 53 bits; "" if no seed gives the run
	Verdict   string `json:"verdict"`
	Property  string `json:"property"`        // that is violated
	Headline  string `json:"headline"`        // what went wrong, or why the verdict is unknown, in one sentence
	Proof     string `json:"proof,omitempty"` // the further lines of that message
	Cause     string `json:"cause"`           // why, in one sentence, if that is known
	Violation string `json:"violation"`       // the full messages of the first violations
	Mistake   string `json:"mistake"`         // the planted mistake in words
}

// timeOfViolation begins the messages of the engine. The page shows it elsewhere.
var timeOfViolation = regexp.MustCompile(`^at [0-9][0-9.hmsµn]*: `)

func newHeading(s *runner.Scenario, r *runner.Result, headline string) heading {
	h := heading{
		Title: r.Scenario, Scenario: r.Scenario, Verdict: string(r.Verdict),
		Headline: r.Reason,
	}
	if r.Config.Mistake != "" {
		h.Title += " with injected bug " + r.Config.Mistake
		if m, ok := s.Mistake(r.Config.Mistake); ok {
			h.Mistake = m.Summary
		}
	}
	if r.Config.Source == nil {
		h.Seed = fmt.Sprint(r.Config.Seed)
		h.Title += ", seed " + h.Seed
	}
	h.Title += ": " + h.Verdict
	violations := slices.Clone(r.Violations)
	if len(violations) > 0 {
		violations[0].Message = strings.TrimPrefix(headline, violations[0].Checker+": ")
		_, h.Proof, _ = strings.Cut(violations[0].Message, "\n")
	}
	h.addViolations(violations)
	h.Cause = explain.Cause(r)
	return h
}

func (h *heading) addViolations(violations []checkers.Violation) {
	if len(violations) == 0 {
		return
	}
	var messages []string
	for _, v := range violations[:min(len(violations), 2)] {
		messages = append(messages, v.Checker+": "+v.Message)
	}
	h.Violation = strings.Join(messages, "\n")
	v := violations[0]
	h.Property = v.Checker
	if v.Kind != "" && v.Kind != v.Checker {
		h.Property += ": " + v.Kind
	}
	h.Headline, _, _ = strings.Cut(v.Message, "\n")
	h.Headline = timeOfViolation.ReplaceAllString(h.Headline, "")
}
