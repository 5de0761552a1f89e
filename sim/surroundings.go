package sim

import (
	"seedbed.example/internal/guest/child"
	"seedbed.example/internal/guest/surroundings"
)

// SetSurroundings gives a new world its surroundings, before anything is added to it.
func (w friendWorld) SetSurroundings(around surroundings.Run) { w.surroundings = around }

// Surroundings returns them, or the zero value.
func (w friendWorld) Surroundings() surroundings.Run { return w.surroundings }

// Children returns the child processes of the world's programs. It is never nil.
func (w friendWorld) Children() *child.Run {
	if w.children == nil {
		return new(child.Run)
	}
	return w.children
}

// watch returns what the world shares with its watchdog. If it has none, nobody reads that.
func (w *World) watch() *surroundings.Watch {
	if w.surroundings.Watch == nil {
		return new(surroundings.Watch)
	}
	return w.surroundings.Watch
}
