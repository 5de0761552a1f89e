package runner

import (
	"seedbed.example/checkers"
	"seedbed.example/internal/watch/figures"
)

// beginFigures makes the meter of the world, if it has one, measure from the beginning of the fault phase.
func (r *run) beginFigures() {
	meter := figures.Of(r.world)
	if meter != nil {
		r.whenReady(func() { meter.Begin(r.setup.Workload.Operations) })
	}
}

// endFigures is called before the rest, whose minutes of heartbeats only some runs have.
func (r *run) endFigures() {
	meter := figures.Of(r.world)
	if meter != nil {
		meter.End(isAnswered)
	}
}

// overruns returns a violation for each figure that is beyond its budget.
func (r *run) overruns() (found []checkers.Violation) {
	meter := figures.Of(r.world)
	if meter == nil {
		return nil
	}
	for _, o := range meter.Overruns() {
		found = append(found, checkers.Violation{Checker: figures.Checker, Kind: o.Figure, Message: o.Message, Excess: o.Excess})
	}
	return found
}
