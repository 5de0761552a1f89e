package runpage

import (
	"cmp"
	"context"
	"sort"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

// findBug returns the steps in which the injected bug of a failing run has acted. It finds them by experiment: the run
// holds if the bug is taken out just before the first of them, and fails if that is done just after it. There are none
// for a scenario that can't take its bug out in the middle of a run.
func (p Page) findBug(ctx context.Context) []explain.Line {
	r := p.Run
	// No single step misses an objective.
	if r.Config.Mistake == "" || r.Verdict != checkers.Violated || checkname.Is(r.Violations[0].Checker, checkname.Objectives) {
		return nil
	}
	repaired := func(event uint64) *runner.Result {
		other := p.repairedAfter(ctx, event)
		if other == nil || other.Verdict != checkers.Holds {
			return nil
		}
		return other
	}
	other := repaired(0)
	if other == nil {
		return nil
	}
	suspects := explain.Suspects(r)
	culprit := sort.Search(len(suspects), func(i int) bool {
		held := repaired(suspects[i])
		other = cmp.Or(held, other) // the search goes on only with later steps
		return held == nil
	})
	if culprit == len(suspects) {
		return nil
	}
	lines := explain.BugLines(r, other, suspects[culprit])
	// A scenario that can't take its bug out midway also holds only without it from the start. So a first start is no
	// evidence by itself, and must show the difference.
	isStart := lines[0].At == 0 && r.World.Trace().Events[lines[0].Event-1].Kind == sim.BootEvent
	if isStart && lines[0].Difference == "" {
		return nil
	}
	return lines
}

// repairedAfter returns the same run with its bug taken out after an event. It is nil if there is no such run, as when
// only the bug allows its parameters.
func (p Page) repairedAfter(ctx context.Context, event uint64) *runner.Result {
	if p.Repaired == nil {
		return nil
	}
	other, err := p.Repaired(ctx, event)
	if err != nil {
		return nil
	}
	return other
}
