package explain

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"seedbed.example/sim"
)

// maxChain is how many handlers of a chain of causes have lines.
const maxChain = 6

// addChain adds the handlers that led to an event, back to the timer or the start
// that began the chain. For TCP segments, it adds only the last handler and those with notes.
func (x *explainer) addChain(e *sim.TraceEvent) {
	for n := 0; n < maxChain && e.Cause != 0; n++ {
		handler := x.event(e.Cause)
		x.involved[handler.Node] = true
		if x.forwards(handler, e) {
			n--
		} else if n == 0 || handler.Name != segment || len(x.handled(handler, sim.NoteEvent)) > 0 {
			x.addHandler(handler, e)
		}
		if handler.Kind != sim.DeliverEvent || handler.Cause == 0 {
			return
		}
		e = x.event(handler.Cause)
	}
}

// maxDuplicates is how many duplicate messages have lines.
const maxDuplicates = 3

// addDuplicates adds the latest duplicates of messages that reached the nodes of the chain.
func (x *explainer) addDuplicates() {
	delivered := make(map[uint64]bool) // by the event of sending
	var lines []line
	for i := range x.events {
		e := &x.events[i]
		if e.At > x.to {
			break
		}
		if e.Kind != sim.DeliverEvent || e.Name == segment { // a program sees no duplicate of a segment
			continue
		}
		if delivered[e.Cause] && e.At >= x.from && x.involved[e.Node] && !x.explained[e.ID] {
			lines = append(lines, line{Line{At: e.At, Text: x.name(e.Node) + " receives a duplicate of " + x.message(e) + x.late(e)}, e.ID})
		}
		delivered[e.Cause] = true
	}
	x.addLatest(lines, maxDuplicates)
}

// forwards reports whether a handler only sent on the message that it received, as
// a broker does.
func (x *explainer) forwards(handler, sent *sim.TraceEvent) bool {
	return handler.Kind == sim.DeliverEvent && sent.Kind == sim.SendEvent && sent.Detail != "" &&
		x.event(handler.Cause).Detail == sent.Detail && len(x.handled(handler, sim.NoteEvent)) == 0
}

// addHandler adds what a node did in the handler that led to an event: its notes,
// and what it sent to which nodes. A change of role already has a line.
func (x *explainer) addHandler(handler, led *sim.TraceEvent) {
	var did []string
	if notes := x.handled(handler, sim.NoteEvent); len(notes) > 0 {
		if x.explained[notes[len(notes)-1].ID] && led.Kind != sim.SendEvent {
			return
		}
		did = append(did, x.notes(handler))
	}
	if led.Kind == sim.SendEvent && led.Name != segment {
		var to []sim.NodeID
		for _, sent := range x.handled(handler, sim.SendEvent) {
			if sent.Name == led.Name && !slices.Contains(to, sent.Peer) {
				to = append(to, sent.Peer)
			}
		}
		did = append(did, fmt.Sprintf("sends %s to %s%s", led.Name, x.names(to), inParentheses(led.Detail)))
	}
	text := x.name(handler.Node)
	switch handler.Kind {
	case sim.DeliverEvent:
		what := handler.Name
		if what == segment {
			what = "a TCP segment"
		}
		text += " receives " + what + " from " + x.name(handler.Peer) + x.late(handler)
	case sim.TimerEvent:
		text += " handles a timer"
		if x.result.World.Client(handler.Node) > 0 {
			text = x.name(handler.Node) + " continues"
		}
	default:
		text += " starts"
	}
	if len(did) > 0 {
		text += ": " + strings.Join(did, "; ")
	}
	x.add(handler.At, handler.ID, text)
}

// late says when a message was sent if it took unusually long.
func (x *explainer) late(received *sim.TraceEvent) string {
	const unusual = 50 * time.Millisecond
	sent := x.event(received.Cause).At
	if received.At-sent < unusual {
		return ""
	}
	return fmt.Sprintf(", sent at %v", sent.Round(time.Microsecond))
}
