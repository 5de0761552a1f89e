package runner

import (
	"seedbed.example/checkers"
	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/watch"
	"seedbed.example/internal/plugin/watch/figures"
)

// Budget is scenarios.Budget, which has its documentation.
func Budget(w *engine.World, figure string, limit float64) {
	isFirst := figures.Of(w) == nil
	figures.Budget(w, figure, limit)
	_, hasPhases := runOf(w)
	if isFirst && !hasPhases { // a test runs this world by itself, and [Result.Adopt] ends the measurement
		figures.Of(w).Begin(0)
	}
}

// beginFigures makes the meter of the world, if it has one, measure from the beginning of the fault phase.
func (r *run) beginFigures() {
	meter := figures.Of(r.world)
	if meter != nil {
		r.phases.whenReady(func() { meter.Begin(r.setup.Workload.Operations) })
	}
}

// endFigures is called before the rest, whose minutes of heartbeats only some runs have.
func endFigures(w *engine.World) {
	meter := figures.Of(w)
	if meter != nil {
		meter.End(isAnswered)
	}
}

// overruns returns a violation for each figure that is beyond its budget. A run that is shrunk is judged only by the
// figures that need no load.
func overruns(w *engine.World, isShrunk bool) (found []checkers.Violation) {
	meter := figures.Of(w)
	if meter == nil {
		return nil
	}
	for _, o := range meter.Overruns() {
		if isShrunk && figures.NeedsLoad(o.Figure) {
			watch.Examined(w).Omit("the budget of " + o.Figure + ", in runs that were shrunk to a few steps")
			continue
		}
		found = append(found, checkers.Violation{Checker: string(checkname.Budget), Kind: o.Figure, Message: o.Message, Excess: o.Excess})
	}
	return found
}
