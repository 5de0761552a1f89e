package sim

import (
	"encoding/json"
	"fmt"
	"io"
	"strings"
	"time"

	"seedbed.example/internal/base/friend"
	"seedbed.example/internal/guest/requests"
	"seedbed.example/internal/simdisk"
	"seedbed.example/internal/simnet"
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

// A Status is what a server said about its state after a handler, if that had changed: the result of its method
//
//	Status() string
//
// which returns one line of names and values, separated by commas.
type Status struct {
	Event uint64 // the ID of the last event of the handler
	Node  NodeID
	Text  string
}

// status records the status of a server, if it has one that has changed.
func (t *Trace) status(a *actor) {
	node, ok := a.node.(interface{ Status() string })
	if !ok {
		return
	}
	if text := statusOf(node); text != a.status {
		a.status = text
		t.Statuses = append(t.Statuses, Status{uint64(len(t.Events)), a.id, text})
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
//
// Besides the constants, a trace has the kinds "request" and "answer" for what machines and programs send over HTTP,
// gRPC and the protocol of Redis. Name is the protocol, Peer is the receiver, and Effect says whether it arrived.
type TraceEventKind string

// The kinds of trace events.
const (
	SendEvent      TraceEventKind = "send"      // a message was sent
	DeliverEvent   TraceEventKind = "deliver"   // a message was delivered; its cause is the send
	DropEvent      TraceEventKind = "drop"      // a message was dropped; its cause is the send
	TimerEvent     TraceEventKind = "timer"     // a timer fired; its cause is the event whose handler set it
	BootEvent      TraceEventKind = "boot"      // a server or client started
	CrashEvent     TraceEventKind = "crash"     // a server or client crashed
	HaltEvent      TraceEventKind = "halt"      // Halt, or an exit; Detail is the reason, Name may be "stop" or "kill"
	FaultEvent     TraceEventKind = "fault"     // a fault began, or a node was paused, resumed or changed by a fault
	FaultEndEvent  TraceEventKind = "fault end" // a fault ended; its cause is the event in which it began
	DiskEvent      TraceEventKind = "disk"      // a disk operation
	NoteEvent      TraceEventKind = "note"      // a call of Log
	RoleEvent      TraceEventKind = "role"      // a node took the role Name, or gave up its role if Name is empty
	PointEvent     TraceEventKind = "point"     // a call of Point
	CallEvent      TraceEventKind = "call"      // a system call of a machine's program, if [Options.Calls] is set
	InvokeEvent    TraceEventKind = "invoke"    // a client began an operation
	ReturnEvent    TraceEventKind = "return"    // a client's operation ended; its cause is the event that brought the result
	ViolationEvent TraceEventKind = "violation" // a violation was detected
)

// Trace returns the trace of the run, or nil if [Options.Record] is not set.
func (w *World) Trace() *Trace { return w.trace }

// add records an event and returns its ID. On a nil Trace it does nothing and
// returns 0.
func (t *Trace) add(at time.Duration, kind TraceEventKind, cause uint64, node, peer NodeID, name, detail string) uint64 {
	if t == nil {
		return 0
	}
	id := uint64(len(t.Events)) + 1
	t.Events = append(t.Events, TraceEvent{ID: id, Cause: cause, At: at, Kind: kind, Node: node, Peer: peer, Name: name, Detail: detail})
	return id
}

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
func (t *Trace) Mark(ids ...uint64) {
	for _, id := range ids {
		t.Events[id-1].Marked = true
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
	case requests.RequestEvent, requests.AnswerEvent:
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

// NoteFault records in the trace that a fault begins now. Detail describes it
// for people. The function that it returns records that the fault has ended.
func (w *World) NoteFault(name, detail string) (ended func()) {
	if name != friend.Heal {
		w.markFault()
		w.starts.faulted = true
	}
	w.hash.add(uint64(w.now), hashText(name))
	began := w.trace.add(w.now, FaultEvent, 0, 0, 0, name, detail)
	return func() {
		w.hash.add(uint64(w.now), hashText(name))
		w.trace.add(w.now, FaultEndEvent, began, 0, 0, name, detail)
	}
}

// traceSend records that m was sent and what the network does to it. It returns
// the ID of the event.
func (w *World) traceSend(at time.Duration, from, to NodeID, m, arrives Message, spoiled bool, kind int, delivery *simnet.Delivery) uint64 {
	name, detail := w.kinds.all[kind].name, w.describe(m)
	if delivery.Corruption != 0 && !spoiled {
		detail += ", arrives as " + w.describe(arrives)
	}
	sent := w.trace.add(at, SendEvent, w.cause, from.Node(), to.Node(), name, detail)
	w.notePacket(sent, from, to, m)
	w.recordStack(sent)
	if delivery.Corruption == 0 || spoiled {
		w.recordValue(sent, m, detail)
	}
	if w.kinds.all[kind].inner != "" {
		w.sketches.Kinds[sent] = w.kinds.all[kind].inner
	}
	if w.requests != nil {
		w.requests.Sent(sent)
	}
	if effect := delivery.Effects.String(); delivery.Copies > 0 {
		w.trace.Events[sent-1].Effect = effect
	} else {
		w.trace.add(at, DropEvent, sent, to.Node(), from.Node(), name, effect)
	}
	return sent
}

// traceDisk records a disk operation.
func (a *actor) traceDisk(o simdisk.Operation) {
	detail := o.Subject()
	if o.Bytes > 0 {
		detail = fmt.Sprintf("%s, %d bytes", detail, o.Bytes)
	}
	if o.Err != nil {
		detail += ": " + o.Err.Error()
	}
	w := a.world
	event := w.trace.add(a.localNow(), DiskEvent, w.cause, a.id, 0, o.Op, detail)
	w.recordStack(event)
	o.Data = w.facts.keep(o.Data)
	if a.program == nil {
		w.facts.followRenames(a.id, &o)
	}
	w.facts.add(event, &o)
}
