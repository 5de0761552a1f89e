package replayer

import (
	"strings"

	"seedbed.example/checkers"
	"seedbed.example/internal/search/store"
)

// Summary says what the replay of a file has shown. It continues a sentence that begins with the name of the file, and has
// no final period. Tests and commands all print this text.
func (r *Replay) Summary(repro *store.Repro) string {
	switch {
	case r.Result.Verdict == checkers.Violated:
		return r.failure(repro)
	case r.Result.Verdict == checkers.Unknown && !r.Stale:
		return "is unknown: " + r.Result.Reason
	case r.Stale || repro.Violation != nil:
		return r.Conclusion()
	}
	return r.withAboutList("holds")
}

// failure is the summary of a replay with a violation.
func (r *Replay) failure(repro *store.Repro) string {
	saved := repro.Violation
	hasTwoRuns := repro.Listed != nil && !repro.Listed.Only
	switch {
	case saved == nil:
		return "fails, but its run held when it was saved"
	case r.IsOtherBug:
		return "is fixed: neither its run nor those near it violate " + saved.Checker + ". But there is another failure: " + r.Renewal
	case r.Renewal != "":
		return "still fails: its own run holds, but " + r.Renewal
	case !r.SameViolation:
		return "now fails in another way: the saved run violated " + strings.TrimSuffix(saved.Checker+", "+saved.Kind, ", ")
	case hasTwoRuns && r.OnlyListFails():
		return "still fails with its list of steps, but no longer with its plan"
	case hasTwoRuns && !r.ListFails:
		return r.withAboutList("still fails with its plan, but no longer with its list of steps")
	}
	return "still fails"
}

func (r *Replay) withAboutList(text string) string {
	if r.AboutList == "" {
		return text
	}
	return text + ". " + r.AboutList
}
