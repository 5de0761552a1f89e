package host

import (
	"sync/atomic"

	"seedbed.example/internal/realcode/child"
	"seedbed.example/internal/realcode/machine"
	"seedbed.example/internal/run/surroundings"
)

// Children returns the child processes of the world's programs. It is never nil.
func (w *Host) Children() *child.Run {
	if w.children == nil {
		return new(child.Run)
	}
	return w.children
}

// A Watch is what the real code of a run shares with its watchdog. Any goroutine may use it.
type Watch struct {
	Claim    machine.Claim
	Children atomic.Pointer[child.Run] // nil until a world has a program; those of the latest, if the run is repeated
	Timers   atomic.Pointer[string]    // says which code the timers wake; nil until many have fired
}

// NewWatch returns the watch for a run that may have real code.
func NewWatch() *surroundings.Watch { return &surroundings.Watch{OfHost: new(Watch)} }

// WatchIn returns the part of a result of [NewWatch] that belongs to real code.
func WatchIn(shared *surroundings.Watch) *Watch { return shared.OfHost.(*Watch) }

// watch returns what the world shares with its watchdog. If it has none, nobody reads that.
func (w *Host) watch() *Watch {
	if w.surroundings.Watch == nil {
		return new(Watch)
	}
	return WatchIn(w.surroundings.Watch)
}
