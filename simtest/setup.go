package simtest

import (
	"testing"

	"seedbed.example/internal/base/reason"
	"seedbed.example/internal/base/shell"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/diagnosis"
	"seedbed.example/internal/search/explore"
)

// failSetup fails a test whose set-up does not work. Command runs a seed that shows it, or is "".
func (p *property) failSetup(t testing.TB, mistake reason.Reason, command string) {
	t.Helper()
	p.brokenSetup = true
	p.summary.Verdict = "The verdict is unknown: " + mistake.Text
	text := "unknown: " + readable(mistake.Text)
	if command != "" {
		text += "\n\nAll output and events: " + shell.Current().Append(command, "-v")
	}
	t.Error(text)
}

// setupFails fails the test if a single run has gone wrong because the set-up does not work, and reports whether it has.
func (p *property) setupFails(t testing.TB, r *runner.Result) bool {
	t.Helper()
	if !diagnosis.Suspect(r) {
		return false
	}
	h := p.newHunt()
	mistake := h.Diagnose(t.Context()).Mistake
	if mistake.Exists() {
		p.failSetup(t, mistake, "")
	}
	return mistake.Exists()
}

// announceHint prints the hint of a diagnosis at once, since a shrink may follow that is not worth waiting for.
func announceHint(t testing.TB, r *explore.Report) {
	t.Helper()
	if r.Hint() != "" {
		announce(t, readable(r.Hint()))
	}
}
