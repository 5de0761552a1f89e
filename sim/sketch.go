package sim

import "seedbed.example/internal/base/sketch"

func init() {
	sketch.Of = func(w any) *sketch.Recording { return w.(*World).sketches } //seedbed:allow it never changes
	sketch.Attach = attachSketch                                             //seedbed:allow it never changes
}

func attachSketch(env any, draw func(*sketch.Sketch)) {
	switch env := env.(type) {
	case nodeEnv:
		env.draw = draw
	case *Process:
		env.draw = draw
	}
}

// recordSketches begins the recording for the picture of the cluster.
func (w *World) recordSketches() {
	w.sketches = new(sketch.Recording)
	sketch.WatchCuts(w.network, func(handle uint64, from, to []int, begins bool) {
		w.sketches.Cut(w.now, handle, from, to, begins)
	})
}

// recordSketch records the state of a server after a handler, and after its status.
func (a *actor) recordSketch() {
	var s sketch.Sketch
	switch {
	case a.draw != nil:
		a.draw(&s)
	case a.status != "":
		s.Text("%s", a.status)
	case a.node != nil:
		if _, hasStatus := a.node.(interface{ Status() string }); !hasStatus {
			s.Fields(a.node)
		}
	}
	a.world.sketches.Add(sketch.Frame{Event: uint64(len(a.world.trace.Events)), Node: int(a.id), Parts: s.Parts})
}
