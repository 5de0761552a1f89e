package sim

import (
	"strings"
	"time"

	"seedbed.example/internal/base/sketch"
)

// An actor embeds an easel under this name, which keeps it out of the API of [Process].
type easel = sketch.Easel

// Sketches returns the recording for the picture of the cluster, or nil if the run is not recorded.
func (w friendWorld) Sketches() *sketch.Recording { return w.sketches }

// recordSketches begins the recording for the picture of the cluster.
func (w *World) recordSketches() {
	w.sketches = sketch.NewRecording(w.nameForSketch)
	w.network.WatchCuts(func(handle uint64, from, to []int, begins bool) {
		w.sketches.Cut(w.now, handle, from, to, begins)
	})
}

// nameForSketch returns the name of a node. A corrupted message can have an address at which there is none.
func (w *World) nameForSketch(node uint64) string {
	id := NodeID(node).Node()
	if id == 0 || int(id) >= len(w.actors) {
		return "node " + id.String()
	}
	return w.Name(id)
}

// statusLines is into how many lines the status of a server is split at most.
const statusLines = 6

// readable returns the node of an actor if its fields are its state, or else nil.
func (a *actor) readable() Node {
	if sketch.Attached(a.easel) != nil || a.onlyStatus && a.status != "" {
		return nil
	}
	return a.node
}

// recordEnd records the state of a server after a handler. One that was interrupted or has panicked may have left its
// node in any state, so then its method Status is not called.
func (a *actor) recordEnd(finished bool) {
	w := a.world
	w.recordOutput()
	node := a.readable()
	if node != nil {
		w.sketches.Read(int(a.id), node)
		a.onlyStatus = len(w.sketches.States[int(a.id)].Fields()) == 0
	}
	if finished {
		w.trace.status(a)
		a.recordSketch()
	} else {
		a.recordUnfinishedSketch()
	}
	w.sketches.End(uint64(len(w.trace.Events)))
}

// recordUnfinishedSketch records how far a handler has come, such as to a commit just before a crash. A bundled protocol
// that can't draw such a state keeps its last picture.
func (a *actor) recordUnfinishedSketch() {
	defer func() { _ = recover() }()
	a.recordSketch()
}

// recordSketch records the picture of a server, after its fields and its status.
func (a *actor) recordSketch() {
	var s sketch.Sketch
	recording, id := a.world.sketches, int(a.id)
	frame := sketch.Frame{Event: uint64(len(a.world.trace.Events)), Node: id}
	draw := sketch.Attached(a.easel)
	switch {
	case draw != nil:
		draw(&s)
		recording.Drawn[id] = len(s.Parts) > 0
		recording.Adopt(id, s)
	case a.status != "":
		if a.onlyStatus {
			recording.Adopt(id, sketch.OfStatus(a.status))
			recording.Summarized[id] = true
		}
		for _, item := range strings.SplitN(a.status, ", ", statusLines) { // so that the one that changes is marked
			s.Text("%s", item)
		}
	default:
		frame.Fields = recording.States[id]
	}
	frame.Parts = s.Parts
	recording.Add(frame)
}

// recordLastStates reads all nodes once more, since others may have changed them after their last handlers.
func (w *World) recordLastStates() {
	for _, a := range w.actors[1:] {
		node := a.readable()
		if node != nil {
			w.sketches.ReadLast(int(a.id), node)
		}
	}
}

// recordClock records what a handler reads on its clock, if that is noticeably off.
func (a *actor) recordClock(reading any, off time.Duration) {
	if off.Abs() >= time.Millisecond {
		a.world.sketches.WrongClock(reading)
	}
}

// recordValue records the message, the input or the output of an event, whose text the trace has.
func (w *World) recordValue(event uint64, v any, text string) {
	value := w.sketches.Describe(v, text)
	if value != nil && w.caption(v) == "" {
		w.sketches.Values[event] = value
	}
}

// recordNote records the text that reports have for a call of Log or Role. Servers that draw themselves use names already.
func (a *actor) recordNote(event uint64, format string, args []any) {
	if sketch.Attached(a.easel) != nil || a.program != nil {
		return
	}
	a.world.recordStack(event)
	text := a.world.sketches.Sprintf(format, args)
	if text != "" {
		a.world.sketches.Notes[event] = text
	}
}
