package runpage

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/record"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

// shownEvents returns the events of a trace with the texts that the steps have for them. They keep their IDs.
func shownEvents(r *runner.Result) []sim.TraceEvent {
	w := r.World
	events := slices.Clone(r.World.Trace().Events)
	hasKernels := r.Inventory().HasCode()
	messages := explain.MessagesOf(r)
	for i := range events {
		e := &events[i]
		e.At = shownAt(events, i)
		var named string
		if e.Kind == sim.SendEvent || e.Kind == sim.DeliverEvent || e.Kind == sim.DropEvent {
			e.Name = messages.Kind(e.ID)
		}
		if e.Kind == sim.SendEvent {
			named = messages.Content(e.ID)
		} else {
			named = record.Of(w).Sketches.Text(e.ID)
		}
		switch {
		case e.Kind == sim.TimerEvent && hasKernels: // the names of their timers mean nothing to the author of a program
			e.Name = ""
		case e.Kind == sim.TimerEvent:
			e.Name, e.Detail = timerTexts(record.Of(w).Fired(e.ID))
		case e.Kind == sim.SendEvent && strings.HasPrefix(named, e.Name+"{"):
			e.Detail = strings.TrimPrefix(named, e.Name)
		case named != "":
			e.Detail = named
		}
	}
	return withLosses(events, explain.Undelivered(r))
}

// timerTexts returns the name of a timer, which is "" if the engine has set it, and how late it has fired.
func timerTexts(timer record.Timer) (name, late string) {
	if timer.Name == engine.WorkloadWait || timer.Name == engine.DiskWait {
		return "", ""
	}
	if timer.Late >= time.Millisecond {
		late = fmt.Sprint(timer.Late.Round(time.Millisecond), " late")
	}
	if timer.Literal {
		return "set in " + timer.Name, late
	}
	return timer.Name, late
}

// withLosses gives each of some messages a drop at the time of its sending, which is where the steps tell of its loss.
func withLosses(events []sim.TraceEvent, sendings []uint64) []sim.TraceEvent {
	drops := dropsOf(events)
	for _, id := range sendings {
		sent := events[id-1]
		drop := sim.TraceEvent{
			ID: drops[id], At: sent.At, Kind: sim.DropEvent, Node: sent.Peer, Peer: sent.Node, Cause: id, Name: sent.Name,
			Effect: "undelivered",
		}
		if drop.ID == 0 {
			drop.ID = uint64(len(events) + 1)
			events = append(events, drop)
		} else {
			events[drop.ID-1] = drop
		}
	}
	return events
}

// dropsOf returns the IDs of the drops by those of their sendings.
func dropsOf(events []sim.TraceEvent) map[uint64]uint64 {
	drops := make(map[uint64]uint64)
	for i := range events {
		if events[i].Kind == sim.DropEvent {
			drops[events[i].Cause] = events[i].ID
		}
	}
	return drops
}

// shownAt returns the time of an event. A violation can be found while a node still handles a message, so that some of what led to it has a
// later time: it is shown when the node is done.
func shownAt(events []sim.TraceEvent, i int) time.Duration {
	at := events[i].At
	if events[i].Kind == sim.ViolationEvent {
		for _, e := range events[i+1:] {
			if e.Cause != events[i].Cause {
				break
			}
			at = max(at, e.At)
		}
	}
	return at
}
