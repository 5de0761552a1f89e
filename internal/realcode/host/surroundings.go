package host

import (
	"seedbed.example/internal/plugin/record"
	"seedbed.example/internal/realcode/child"
	"seedbed.example/internal/run/surroundings"
)

// SetSurroundings gives a new world its surroundings, before anything is added to it.
func (w *Host) SetSurroundings(around surroundings.Run) {
	w.surroundings = around
	if w.Trace() != nil {
		recorder := record.Of(w.World)
		recorder.Output, recorder.BreakAt = around.Output, around.BreakAt
	}
}

// Surroundings returns them, or the zero value.
func (w *Host) Surroundings() surroundings.Run { return w.surroundings }

// Children returns the child processes of the world's programs. It is never nil.
func (w *Host) Children() *child.Run {
	if w.children == nil {
		return new(child.Run)
	}
	return w.children
}

// watch returns what the world shares with its watchdog. If it has none, nobody reads that.
func (w *Host) watch() *surroundings.Watch {
	if w.surroundings.Watch == nil {
		return new(surroundings.Watch)
	}
	return w.surroundings.Watch
}
