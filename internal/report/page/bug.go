package page

import (
	"context"
	"sort"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/report/explain"
	"seedbed.example/scenarios"
)

// findBug returns the steps in which the injected bug of a failing run has acted. It finds them by experiment: the run
// holds if the bug is taken out just before the first of them, and fails if that is done just after it. There are none
// for a scenario that can't take its bug out in the middle of a run.
func (p Page) findBug(ctx context.Context) []explain.Line {
	r := p.Run
	// No single step misses an objective.
	if r.Config.Mistake == "" || r.Verdict != checkers.Violated || r.Violations[0].Checker == "objectives" {
		return nil
	}
	repaired := func(moment time.Duration) *scenarios.Result {
		other := p.repairedBefore(ctx, moment)
		if other == nil || other.Verdict != checkers.Holds {
			return nil
		}
		return other
	}
	moments := explain.Moments(r)
	if len(moments) == 0 || repaired(moments[0]) == nil {
		return nil
	}
	later := moments[1:]
	tooLate := sort.Search(len(later), func(i int) bool { return repaired(later[i]) == nil })
	last := moments[tooLate] // which is the one before later[tooLate]
	other := repaired(last)
	if other == nil {
		return nil
	}
	lines := explain.BugLines(r, other, last)
	// A scenario that can't take its bug out midway also holds only without it from the start. So that moment is no
	// evidence by itself, and its step must show the difference.
	if last <= 1 && len(lines) > 0 && lines[0].Difference == "" {
		return nil
	}
	return lines
}

// repairedBefore returns the same run with its bug taken out just before a moment. It is nil if there is no such run,
// as when only the bug allows its parameters.
func (p Page) repairedBefore(ctx context.Context, moment time.Duration) *scenarios.Result {
	if p.Repaired == nil {
		return nil
	}
	other, err := p.Repaired(ctx, max(moment-1, 0))
	if err != nil {
		return nil
	}
	return other
}
