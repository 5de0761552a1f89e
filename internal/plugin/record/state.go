package record

import (
	"fmt"
	"strings"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/record/sketch"
)

// nameForSketch returns the name of a node. A corrupted message can have an address at which there is none.
func (r *Recorder) nameForSketch(node uint64) string {
	id := engine.NodeID(node).Node()
	if id == 0 || int(id) > len(r.Actors()) {
		return "node " + id.String()
	}
	return r.Name(id)
}

// Differences returns the parts in which two states of a node differ. The world need not be recorded.
func Differences(w *engine.World, node engine.NodeID, before, after any) []string {
	r := &Recorder{World: w}
	return sketch.Differences(r.nameForSketch, uint64(node), before, after)
}

// statusLines is into how many lines the status of a server is split at most.
const statusLines = 6

// readable returns the node of an actor if its fields are its state, or else nil.
func (a *node) readable() engine.Node {
	if a.draw != nil || a.onlyStatus && a.status != "" {
		return nil
	}
	return a.Node
}

// recordEnd records the state of a server after a handler. One that was interrupted or has panicked may have left its
// node in any state, so then its method Status is not called.
func (a *node) recordEnd(finished bool) {
	r := a.recorder
	r.RecordOutput()
	node := a.readable()
	if node != nil {
		r.Sketches.Read(int(a.ID()), node)
		a.onlyStatus = len(r.Sketches.States[int(a.ID())].Fields()) == 0
	}
	if finished {
		a.recordStatus()
		a.recordSketch()
	} else {
		a.recordUnfinishedSketch()
	}
	r.Sketches.End(r.LastEvent())
}

// recordUnfinishedSketch records how far a handler has come, such as to a commit just before a crash. A bundled protocol
// that can't draw such a state keeps its last picture.
func (a *node) recordUnfinishedSketch() {
	defer func() { _ = recover() }()
	a.recordSketch()
}

// recordSketch records the picture of a server, after its fields and its status.
func (a *node) recordSketch() {
	var s sketch.Sketch
	recording, id := a.recorder.Sketches, int(a.ID())
	frame := sketch.Frame{Event: uint64(len(a.recorder.Trace().Events)), Node: id}
	draw := a.draw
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
func (r *Recorder) recordLastStates() {
	for _, a := range r.Actors() {
		node := r.node(a).readable()
		if node != nil {
			r.Sketches.ReadLast(int(a.ID()), node)
		}
	}
}

// recordClock records what a handler reads on its clock, if that is noticeably off.
func (a *node) recordClock(reading any, off time.Duration) {
	if off.Abs() >= time.Millisecond {
		a.recorder.Sketches.WrongClock(reading)
	}
}

// recordValue records the message, the input or the output of an event, whose text the trace has.
func (r *Recorder) recordValue(event uint64, v any, text string) {
	value := r.Sketches.Describe(v, text)
	if value != nil && r.caption(v) == "" {
		r.Sketches.Values[event] = value
	}
}

// recordNote records the text that reports have for a call of Log or Role. Servers that draw themselves use names already.
func (a *node) recordNote(event uint64, format string, args []any) {
	if a.draw != nil || a.HasKernel() {
		return
	}
	a.recorder.recordStack(event)
	text := a.recorder.Sketches.Sprintf(format, args)
	if text != "" {
		a.recorder.Sketches.Notes[event] = text
	}
}

// recordStatus records the status of a server, if it has one that has changed.
func (a *node) recordStatus() {
	node, ok := a.Node.(interface{ Status() string })
	if !ok {
		return
	}
	if text := statusOf(node); text != a.status {
		a.status = text
		trace := a.recorder.Trace()
		trace.Statuses = append(trace.Statuses, engine.Status{Event: a.recorder.LastEvent(), Node: a.ID(), Text: text})
	}
}

// statusOf calls the method Status. Only a recorded run does that after each handler, so a panic must not change the run.
func statusOf(node interface{ Status() string }) (text string) {
	defer func() {
		thrown := recover()
		if thrown != nil {
			text = fmt.Sprint("Status panicked: ", thrown)
		}
	}()
	return node.Status()
}
