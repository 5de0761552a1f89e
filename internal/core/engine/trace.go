package engine

import (
	"encoding/json"
	"fmt"
	"io"
	"strings"
	"time"

	"seedbed.example/internal/core/faultkind"
)

// A Trace is a record of all events of a run.
//
// The times of events can be out of order: the engine runs each handler to its
// end, even if that takes virtual time, before it handles the next event.
type Trace struct {
	Events   []TraceEvent
	Statuses []Status
	Settings []Setting
}

// A Status is what a server said about its state after a handler, if that had changed.
type Status struct {
	Event uint64 // the ID of the last event of the handler
	Node  NodeID
	Text  string
}

// A TraceEvent is an event of a run.
type TraceEvent struct {
	ID     uint64         `json:"id"`              // 1 for the first event
	Cause  uint64         `json:"cause,omitempty"` // the ID of the event that caused this one, 0 if none
	At     time.Duration  `json:"at"`              // virtual time since the start of the run, in ns
	Kind   TraceEventKind `json:"kind"`
	Node   NodeID         `json:"node,omitempty"`   // the node where it happened, 0 for the cluster
	Peer   NodeID         `json:"peer,omitempty"`   // the other end of a message
	Name   string         `json:"name,omitempty"`   // depends on Kind: type of message, fault, disk operation, role
	Detail string         `json:"detail,omitempty"` // a description for people
	Effect string         `json:"effect,omitempty"` // what the network did to a message that was sent: "duplicated, delayed"
	Marked bool           `json:"marked,omitempty"` // whether a violation is about it
}

// A TraceEventKind is a kind of trace event.
type TraceEventKind string

// The kinds of trace events, which package sim explains.
const (
	SendEvent      TraceEventKind = "send"
	DeliverEvent   TraceEventKind = "deliver"
	DropEvent      TraceEventKind = "drop"
	TimerEvent     TraceEventKind = "timer"
	BootEvent      TraceEventKind = "boot"
	CrashEvent     TraceEventKind = "crash"
	HaltEvent      TraceEventKind = "halt"
	FaultEvent     TraceEventKind = "fault"
	FaultEndEvent  TraceEventKind = "fault end"
	DiskEvent      TraceEventKind = "disk"
	NoteEvent      TraceEventKind = "note"
	RoleEvent      TraceEventKind = "role"
	PointEvent     TraceEventKind = "point"
	CallEvent      TraceEventKind = "call"
	InvokeEvent    TraceEventKind = "invoke"
	ReturnEvent    TraceEventKind = "return"
	ViolationEvent TraceEventKind = "violation"
)

// Trace returns the trace of the run, or nil if [Options.Record] is not set.
func (w *World) Trace() *Trace { return w.trace }

// Record adds an event to the trace, and returns its ID. In a run that is not recorded it returns 0.
func (w *World) Record(at time.Duration, kind TraceEventKind, cause uint64, node, peer NodeID, name, detail string) uint64 {
	t := w.trace
	if t == nil {
		return 0
	}
	id := uint64(len(t.Events)) + 1
	t.Events = append(t.Events, TraceEvent{ID: id, Cause: cause, At: at, Kind: kind, Node: node, Peer: peer, Name: name, Detail: detail})
	return id
}

// LastEvent returns the ID of the latest event of a recorded run.
func (w *World) LastEvent() uint64 { return uint64(len(w.trace.Events)) }

// Cause returns the ID of the trace event that causes what happens now.
func (w *World) Cause() uint64 { return w.current.cause }

// SetCause changes that.
func (w *World) SetCause(event uint64) { w.current.cause = event }

// WriteJSON writes the trace as JSON lines: a header with the version of the
// format and the number of events, then one [TraceEvent] per line.
func (t *Trace) WriteJSON(out io.Writer) error {
	if _, err := fmt.Fprintf(out, "{\"seedbed-trace\":1,\"events\":%d}\n", len(t.Events)); err != nil {
		return err
	}
	encoder := json.NewEncoder(out)
	encoder.SetEscapeHTML(false)
	for i := range t.Events {
		if err := encoder.Encode(&t.Events[i]); err != nil {
			return err
		}
	}
	return nil
}

// String returns the text that [Trace.WriteText] writes.
func (t *Trace) String() string {
	var b strings.Builder
	_ = t.WriteText(&b) // a Builder returns no errors
	return b.String()
}

// Mark sets Marked for the events with the given IDs. Violations that the engine
// detects are marked already.
func (w *World) Mark(ids ...uint64) {
	for _, id := range ids {
		w.trace.Events[id-1].Marked = true
	}
}

// WriteText writes the trace as text for people, one event per line. Lines of
// marked events contain "!!".
func (t *Trace) WriteText(out io.Writer) error {
	for i := range t.Events {
		if _, err := fmt.Fprintln(out, t.Events[i].String()+t.because(&t.Events[i])); err != nil {
			return err
		}
	}
	return nil
}

// because returns what the cause of an event adds to its line, such as when a
// message was sent.
func (t *Trace) because(e *TraceEvent) string {
	if e.Cause == 0 {
		return ""
	}
	cause := &t.Events[e.Cause-1]
	switch e.Kind {
	case DeliverEvent:
		text := fmt.Sprintf(" (sent at %v)", cause.At)
		if cause.Detail != "" {
			text = ": " + cause.Detail + text
		}
		return text
	case DropEvent:
		return fmt.Sprintf(" (sent at %v)", cause.At)
	case TimerEvent:
		return fmt.Sprintf(" (set at %v)", cause.At)
	case ReturnEvent:
		if cause.Kind == DeliverEvent {
			return fmt.Sprintf(" (answer of %v)", cause.Peer)
		}
	}
	return ""
}

// String returns the event as a line of text, without a newline.
func (e TraceEvent) String() string {
	line := fmt.Sprintf("%12v  ", e.At)
	if e.Marked {
		line += "!! "
	}
	switch e.Kind {
	case SendEvent:
		line += fmt.Sprintf("%v -> %v  send %s", e.Node, e.Peer, e.Name)
	case DeliverEvent:
		line += fmt.Sprintf("%v <- %v  receive %s", e.Node, e.Peer, e.Name)
	case DropEvent:
		line += fmt.Sprintf("%v <- %v  drop %s", e.Node, e.Peer, e.Name)
	case "request", "answer":
		line += fmt.Sprintf("%v -> %v  %s %s", e.Node, e.Peer, e.Name, e.Kind)
	case NoteEvent, RoleEvent:
		return line + fmt.Sprintf("%v  %s", e.Node, e.Detail)
	case FaultEndEvent:
		line += fmt.Sprintf("%v  end of fault %s", e.Node, e.Name)
	default:
		line += fmt.Sprintf("%v  %s", e.Node, e.Kind)
		if e.Name != string(e.Kind) {
			line += " " + e.Name
		}
	}
	if e.Detail != "" {
		line += ": " + e.Detail
	}
	if e.Effect != "" {
		line += " (" + e.Effect + ")"
	}
	return line
}

// NoteEffect adds to the trace what a fault of some kind does to the actor now. Text continues a sentence that begins
// with the actor's name.
func (a *Actor) NoteEffect(kind faultkind.ID, text string) uint64 {
	return a.world.Record(a.LocalNow(), FaultEvent, a.world.current.cause, a.id, 0, string(kind), text)
}

// Note adds a note about another node to the trace, and returns its ID.
func (w *World) Note(node, peer int, name, text string) uint64 {
	a := w.Actor(NodeID(node))
	return w.Record(a.LocalNow(), NoteEvent, w.current.cause, a.id, NodeID(peer), name, text)
}

// NoteEffect adds what a fault does to a node. Text continues a sentence that begins with the node's name.
func (w *World) NoteEffect(node int, kind faultkind.ID, text string) {
	w.Actor(NodeID(node)).NoteEffect(kind, text)
}
