package scenarios

import (
	"fmt"
	"slices"
	"strings"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/prose"
	"seedbed.example/models"
	"seedbed.example/sim/history"
)

// A check may misread a system, or ask for more than that promises. So some failures get a control: the same work without
// faults. This file decides what it means if that fails too, whoever has made it.

// ExcusedBy reports whether the failure of a run shows nothing, because its control has a wrong answer too. The account
// shows that control unless it holds. Whoever passes the failure over must pass the account on.
func (r friendResult) ExcusedBy(control *Result) (account string, excused bool) {
	if control.Verdict == checkers.Holds {
		return "", false
	}
	return accountOf(control), !isInexcusable(r.Result) && !isInexcusable(control)
}

// Excuse returns the account of the control for which the seed has got this run in place of another, or "".
func (r friendResult) Excuse() string { return r.excuse }

// isInexcusable reports whether a run has a panic or a broken assertion. No check has interpreted anything there, so those
// are bugs with or without faults.
func isInexcusable(r *Result) bool {
	return slices.ContainsFunc(r.Violations, func(v checkers.Violation) bool {
		return slices.Contains([]string{"panic", "recovered panic", "always", "never", "assertion", "invariants"}, v.Checker)
	})
}

// accountOf shows the last operations of a control that does not hold, and how it has ended.
func accountOf(control *Result) string {
	const mostLines = 12

	var lines []string
	for _, op := range control.World.History().Operations() {
		line := fmt.Sprintf("client %d: %s", op.Client, models.Describe(op.Input, op.Output))
		if op.Outcome != history.OK {
			line += fmt.Sprintf(" (%v)", op.Outcome)
		}
		line = prose.Shorten(line)
		// A check that waits for a better answer repeats the same few requests.
		if !slices.Contains(lines[max(len(lines)-mostLines/2, 0):], line) {
			lines = append(lines, line)
		}
	}
	earlier := len(lines) - mostLines
	if earlier > 0 {
		lines = append([]string{"(" + prose.Count(earlier, "earlier operation") + ")"}, lines[earlier:]...)
	}

	end := "unknown: " + control.Reason
	if len(control.Violations) > 0 {
		end = control.Violations[0].Checker + ": " + control.Violations[0].Message
	}
	lines = append(lines, prose.FirstLines(prose.Shorten(end), 1))
	return "The run without faults:\n    " + strings.Join(lines, "\n    ")
}
