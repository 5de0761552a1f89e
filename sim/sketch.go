package sim

import (
	"seedbed.example/internal/base/friend"
	"seedbed.example/internal/base/sketch"
)

// An actor embeds an easel under this name, which keeps it out of the API of [Process].
type easel = sketch.Easel

// Sketches returns the recording for the picture of the cluster, or nil if the run is not recorded.
func (w friendWorld) Sketches() *sketch.Recording { return w.sketches }

// recordSketches begins the recording for the picture of the cluster.
func (w *World) recordSketches() {
	w.sketches = new(sketch.Recording)
	friend.Of(w.network).WatchCuts(func(handle uint64, from, to []int, begins bool) {
		w.sketches.Cut(w.now, handle, from, to, begins)
	})
}

// recordSketch records the state of a server after a handler, and after its status.
func (a *actor) recordSketch() {
	var s sketch.Sketch
	draw := sketch.Attached(a.easel)
	switch {
	case draw != nil:
		draw(&s)
	case a.status != "":
		s.Text("%s", a.status)
	case a.node != nil:
		if _, hasStatus := a.node.(interface{ Status() string }); !hasStatus {
			s.Fields(a.node)
		}
	}
	a.world.sketches.Add(sketch.Frame{Event: uint64(len(a.world.trace.Events)), Node: int(a.id), Parts: s.Parts})
}
