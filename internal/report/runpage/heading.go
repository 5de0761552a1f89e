package runpage

import (
	"fmt"
	"slices"
	"strings"

	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/report/page"
	"seedbed.example/internal/run/runner"
)

func newHeading(s *runner.Scenario, r *runner.Result, headline string) page.Heading {
	h := page.Heading{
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
	h.AddViolations(violations)
	h.Cause = explain.Cause(r)
	return h
}
