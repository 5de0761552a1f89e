package runpage

import (
	"cmp"
	"maps"
	"slices"

	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/base/sorted"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/plugin/record"
	"seedbed.example/internal/plugin/record/traffic"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/report/page"
	"seedbed.example/internal/report/steps"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

// addStory gives the diagram the events that the lines tell. A run that holds and an overload have few lines, and get more.
func (p *run) addStory(r *runner.Result, events []sim.TraceEvent) {
	if p.Service {
		p.addActions(r, events)
	} else {
		p.addHandlers(r.World, events)
	}
	told := make(map[uint64]bool)
	for _, l := range p.Lines {
		for _, id := range l.Events {
			told[id] = true
		}
	}
	for _, id := range explain.Evidence(r) {
		told[id] = true
	}
	switch {
	case len(r.Violations) == 0:
		p.tellAll(events, told)
	case checkname.Is(r.Violations[0].Checker, checkname.Objectives):
		p.slowest(events, told)
	}
	p.Story = slices.AppendSeq([]uint64{}, maps.Keys(told))
	sorted.Func(p.Story, cmp.Compare)
}

// addHandlers gives each line of a run of nodes what its step has done, and the state after it.
func (p *run) addHandlers(w *engine.World, events []sim.TraceEvent) {
	handlers, drops := steps.Handlers(w), dropsOf(events)
	states, code := newStates(handlers.Steps), make(codeReader)
	for i := range p.Lines {
		l := &p.Lines[i]
		l.Events = ownEvents(l, events)
		s := handlers.Of[l.Event]
		if s == nil || s.Event.ID != l.Event {
			continue
		}
		for _, e := range s.Events(sim.NoteEvent, sim.RoleEvent, sim.InvokeEvent, sim.ReturnEvent, sim.FaultEvent) {
			l.Events = append(l.Events, e.ID)
		}
		for _, sent := range s.Events(sim.SendEvent) {
			if drops[sent.ID] != 0 && handlers.Arrival[sent.ID] == nil {
				l.Events = append(l.Events, drops[sent.ID])
			}
		}
		l.Sources = code.sourcesOf(s, record.Of(w).Sketches.Stacks, events)
		if !record.Of(w).Sketches.Drawn[int(s.Node)] {
			l.State = states.after(s)
		}
	}
}

// addActions gives each line of a service its event, and that in which its request, message or operation ends.
func (p *run) addActions(r *runner.Result, events []sim.TraceEvent) {
	ends := dropsOf(events)
	for _, e := range slices.Backward(events) {
		if e.Kind == sim.DeliverEvent {
			ends[e.Cause] = e.ID
		}
	}
	for _, o := range p.Operations {
		ends[o.Call] = o.Return
	}
	for _, x := range record.Of(r.World).Traffic.Exchanges {
		if x.Request != nil && x.Answer != nil {
			ends[x.Request.Event] = x.Answer.Event
		}
	}
	for i := range p.Lines {
		l := &p.Lines[i]
		l.Events = ownEvents(l, events)
		if l.Event != 0 && ends[l.Event] != 0 {
			l.Events = append(l.Events, ends[l.Event])
		}
	}
}

// ownEvents returns the event of a line. If it names none, these are the faults that begin at its time.
func ownEvents(l *line, events []sim.TraceEvent) (ids []uint64) {
	if l.Event != 0 {
		return []uint64{l.Event}
	}
	for i := range events {
		e := &events[i]
		if e.At == l.At && e.Kind == sim.FaultEvent && e.Node == 0 && !hasEventOnNode(e) {
			ids = append(ids, e.ID)
		}
	}
	return ids
}

// hasEventOnNode reports whether a fault shows again at the node that it hits.
func hasEventOnNode(fault *sim.TraceEvent) bool {
	return slices.Contains([]faultkind.ID{faultkind.Crash, faultkind.Kill, faultkind.Pause, faultkind.Point},
		faultkind.ID(fault.Name))
}

// tellAll adds the story of a run without a violation: its faults and roles, and each operation with the messages that
// led to its answer.
func (p *run) tellAll(events []sim.TraceEvent, told map[uint64]bool) {
	for i := range events {
		switch e := &events[i]; e.Kind {
		case sim.FaultEvent, sim.FaultEndEvent:
			if e.Node != 0 || !hasEventOnNode(e) {
				told[e.ID] = true
			}
		case sim.CrashEvent, sim.HaltEvent, sim.RoleEvent, sim.InvokeEvent, traffic.RequestEvent, traffic.AnswerEvent:
			told[e.ID] = true
		}
	}
	const longestChain = 12 // if a client has asked several servers, only the last ones are of interest
	hasRequests := slices.ContainsFunc(events, func(e sim.TraceEvent) bool { return e.Kind == traffic.RequestEvent })
	for _, o := range p.Operations {
		for id, left := o.Return, longestChain; id > o.Call && left > 0; id, left = events[id-1].Cause, left-1 {
			if !hasRequests || events[id-1].Name != "Segment" {
				told[id] = true
			}
		}
	}
}

// slowest adds what the slowest operation has caused until it returned. Of several it is the last one, long after the faults.
func (p *run) slowest(events []sim.TraceEvent, told map[uint64]bool) {
	const most = 80
	var slowest page.Operation
	took := int64(-1)
	for _, o := range p.Operations {
		if o.Return == 0 {
			continue
		}
		if d := p.Events[o.Return-1][0] - p.Events[o.Call-1][0]; d >= took {
			slowest, took = o, d
		}
	}
	if took < 0 {
		return
	}
	call, calling := &events[slowest.Call-1], true // while the client does so, nothing else happens
	caused := map[uint64]bool{call.ID: true}
	for i := slowest.Call; i < slowest.Return && len(caused) < most; i++ {
		e := &events[i]
		calling = calling && e.Cause == call.Cause && e.Kind != sim.InvokeEvent
		if calling || caused[e.Cause] && e.Kind != sim.InvokeEvent {
			caused[e.ID] = true
		}
	}
	caused[slowest.Return] = true
	maps.Copy(told, caused)
}
