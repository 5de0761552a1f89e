package simtest

import (
	"errors"
	"os"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/report/explain"
)

// noteFailure adds a failure to the summary of the test. Its report may be "".
func (p *property) noteFailure(v checkers.Violation, runs, command, report string) {
	p.summary.Failures = append(p.summary.Failures, explain.SummedFailure{
		Violation: headline(v), Runs: readable(runs), Command: command, Report: report,
	})
}

// writeSummary appends the summary of the test to the file that the environment names.
func (p *property) writeSummary(t testing.TB) {
	t.Helper()
	path := os.Getenv(summaryVariable)
	if path == "" {
		return
	}
	s := &p.summary
	s.Test = p.scenario.ID
	switch {
	case s.Verdict != "":
	case t.Failed():
		s.Verdict = "The test fails."
	default:
		s.Verdict = "The test passes."
	}
	s.Verdict = excerpt(s.Verdict)
	if t.Failed() && len(s.Failures) == 0 {
		s.Verdict += " Its log says why it fails."
	}

	// The tests of several packages may append at the same time. A single write keeps each section whole.
	file, err := os.OpenFile(path, os.O_WRONLY|os.O_APPEND|os.O_CREATE, 0o666)
	if err == nil {
		_, err = file.WriteString(s.Markdown())
		err = errors.Join(err, file.Close())
	}
	if err != nil {
		t.Errorf("%s: %v", summaryVariable, err)
	}
}
