// Package record is the observer that fills in the trace of a recorded run. The engine notes which events there were, and
// this package what they mean: the contents of messages, the states of nodes, what they print, and the lines of their code.
//
// Real code adds what only it can know, such as its [traffic.Log], so that reports need nothing but the [Recorder].
package record

import (
	"slices"

	"seedbed.example/internal/base/console"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/core/simdisk"
	"seedbed.example/internal/plugin/record/sketch"
	"seedbed.example/internal/plugin/record/traffic"
)

// A Recorder has what reports need of one run, besides its trace.
type Recorder struct {
	*engine.World
	Sketches *sketch.Recording // the pictures of the cluster; nil if the run is not recorded
	Facts    Facts

	// Real code fills these in. They are empty in a world of nodes.
	Traffic      traffic.Log
	DiskWaits    []*simdisk.Wait // of programs
	MissingFiles []MissingFile

	// The runner sets these: see surroundings.Run.
	Output  *console.Diversion
	BreakAt int

	nodes         []*node                  // by ID, from 1
	describer     func(v any) string       // set by DescribeWith, or nil
	stacks        map[string][]sketch.Call // see recordStack; by their program counters
	interruptions []uint64                 // see [Recorder.Interruptions]
	interventions interventions
}

// A node is what the recorder knows of an actor.
type node struct {
	*engine.Actor
	recorder   *Recorder
	draw       func(*sketch.Sketch) // see [Recorder.Draw]; or nil
	status     string               // what its method Status has returned last
	onlyStatus bool                 // it has no fields that can be read, so its status is its state
}

// Start begins to record a new world that has a trace.
func Start(w *engine.World) {
	r := &Recorder{World: w}
	r.Sketches = sketch.NewRecording(r.nameForSketch)
	w.Network().WatchCuts(func(handle uint64, from, to []int, begins bool) {
		r.Sketches.Cut(w.Now(), handle, from, to, begins)
	})
	w.Attach(r)
	w.Observe(engine.Sent|engine.TimerFired|engine.DiskUsed|engine.Invoked|engine.Returned|engine.Closing, engine.ObserverFunc(r.observe))

	const ofNodes = engine.Created | engine.Died | engine.Logged | engine.ClockRead |
		engine.HandlerBegins | engine.HandlerEnters | engine.HandlerGoesOn | engine.HandlerEnds
	w.Observe(ofNodes, engine.ObserverFunc(func(e engine.Event) {
		if e.Actor != nil {
			r.node(e.Actor).observe(e)
		}
	}))
}

// Of returns the recorder of a world. It is empty if the world is not recorded.
func Of(w *engine.World) *Recorder {
	r := engine.Attached[Recorder](w)
	if r == nil {
		return &Recorder{World: w}
	}
	return r
}

func (r *Recorder) node(a *engine.Actor) *node {
	for len(r.nodes) < int(a.ID()) {
		r.nodes = append(r.nodes, &node{Actor: r.Actors()[len(r.nodes)], recorder: r})
	}
	return r.nodes[a.ID()-1]
}

// Draw makes draw describe a server after each of its handlers, until it goes down.
func (r *Recorder) Draw(a *engine.Actor, draw func(*sketch.Sketch)) { r.node(a).draw = draw }

// observe completes the events of the trace.
func (r *Recorder) observe(e engine.Event) {
	switch e.Kind {
	case engine.Sent:
		r.recordSend(e.Packet, e.Value)
	case engine.TimerFired:
		r.Facts.Add(e.ID, Timer{Name: e.Timer.Name(), Late: e.Timer.Lateness(), Literal: e.Timer.IsLiteral()})
	case engine.DiskUsed:
		r.recordDisk(e.ID, e.Actor, e.Value.(*simdisk.Operation))
	case engine.Invoked:
		text := r.describe(e.Value)
		r.Trace().Events[e.ID-1].Name = text
		r.recordValue(e.ID, e.Value, text)
	case engine.Returned:
		output := e.Value.(*engine.Result).Output
		text := r.describe(output)
		r.Trace().Events[e.ID-1].Detail = text
		r.recordValue(e.ID, output, text)
	case engine.Closing:
		hasGuests := slices.ContainsFunc(r.Actors(), func(a *engine.Actor) bool { return a.Guest != nil })
		if !hasGuests {
			r.RecordOutput()
			r.recordLastStates()
		}
	}
}

// observe follows the handlers of a node.
func (a *node) observe(e engine.Event) {
	r, id := a.recorder, int(a.ID())
	switch e.Kind {
	case engine.Created:
		a.watchCallbacks()
	case engine.HandlerBegins:
		r.RecordOutput()
		r.Sketches.Begin(id, r.Cause(), a.readable())
	case engine.HandlerEnters:
		r.Sketches.Enter()
		if r.BreakAt != 0 && len(r.Sketches.Handlers) == r.BreakAt {
			r.BreakAt = 0
			r.Break()
		}
	case engine.HandlerGoesOn:
		a.recordEnd(true)
		r.Sketches.Continue(id, r.LastEvent())
	case engine.HandlerEnds:
		a.recordEnd(e.Value.(bool))
	case engine.Logged:
		a.recordNote(e.ID, e.Name, e.Value.([]any))
	case engine.ClockRead:
		a.recordClock(e.Value, e.Time)
	case engine.Died:
		if e.Name == string(faultkind.Crash) && (a.CrashedInHandler() || a.WaitsForDisk()) {
			r.interruptions = append(r.interruptions, e.ID)
		}
		delete(r.Sketches.States, id)
		a.status, a.draw = "", nil
	}
}

// recordSend records the contents of a message, which the network may have damaged.
func (r *Recorder) recordSend(p *engine.Packet, message engine.Message) {
	text := r.describe(message)
	arrivesDamaged := r.Delivery().Corruption != 0 && !p.Spoiled
	if arrivesDamaged {
		text += ", arrives as " + r.describe(p.Message)
	} else {
		r.recordValue(p.Sent, message, text)
	}
	r.Trace().Events[p.Sent-1].Detail = text
	r.recordStack(p.Sent)
	if p.Kind.Inner != "" {
		r.Sketches.Kinds[p.Sent] = p.Kind.Inner
	}
}

// recordDisk records an operation on the disk of an actor.
func (r *Recorder) recordDisk(event uint64, a *engine.Actor, o *simdisk.Operation) {
	r.recordStack(event)
	o.Data = r.Facts.Keep(o.Data)
	if !a.HasKernel() {
		r.Facts.followRenames(a.ID(), o)
	}
	r.Facts.Add(event, o)
}
