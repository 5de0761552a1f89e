package sim

import (
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/record"
)

// Trace returns the trace of the run, or nil if [Options.Record] is not set.
func (w *World) Trace() *Trace { return w.engine().Trace() }

// Hash returns the hash of all events so far.
func (w *World) Hash() Hash { return w.engine().Hash() }

// Counts returns statistics of the run so far.
func (w *World) Counts() Counts { return w.engine().Counts() }

// DescribeWith sets the function that describes messages, and the inputs and
// outputs of operations, in the trace. It is useful for protocols that carry
// encoded data. If f returns "", the value is described as usual.
func (w *World) DescribeWith(f func(v any) string) { record.Of(w.engine()).DescribeWith(f) }

// A Hash is a hash of all events of a run, in order. Two runs with the same hash
// did the same things at the same virtual times.
type Hash = engine.Hash

// Counts are statistics of a run. Its fields count the Events that were handled, and the
// Messages that were sent, Dropped and Corrupted.
type Counts = engine.Counts

// A Trace is a record of all events of a run. Its field Events has them, and
// its methods String, WriteText and WriteJSON print them.
//
// The times of events can be out of order: the engine runs each handler to its
// end, even if that takes virtual time, before it handles the next event.
type Trace = engine.Trace

// A Status is what a server said about its state after a handler, if that had changed: the result of its method
//
//	Status() string
//
// which returns one line of names and values, separated by commas.
type Status = engine.Status

// A TraceEvent is an event of a run. Its fields are ID, Cause, At, Kind, Node, Peer,
// Name, Detail, Effect and Marked, which are also those of a trace in JSON.
type TraceEvent = engine.TraceEvent

// A TraceEventKind is a kind of trace event.
//
// Besides the constants, a trace has the kinds "request" and "answer" for what machines and programs send over HTTP,
// gRPC and the protocol of Redis. Name is the protocol, Peer is the receiver, and Effect says whether it arrived.
type TraceEventKind = engine.TraceEventKind

// The kinds of trace events.
const (
	SendEvent      = engine.SendEvent      // a message was sent
	DeliverEvent   = engine.DeliverEvent   // a message was delivered; its cause is the send
	DropEvent      = engine.DropEvent      // a message was dropped; its cause is the send
	TimerEvent     = engine.TimerEvent     // a timer fired; its cause is the event whose handler set it
	BootEvent      = engine.BootEvent      // a server or client started
	CrashEvent     = engine.CrashEvent     // a server or client crashed
	HaltEvent      = engine.HaltEvent      // Halt, or an exit; Detail is the reason, Name may be "stop" or "kill"
	FaultEvent     = engine.FaultEvent     // a fault began, or a node was paused, resumed or changed by a fault
	FaultEndEvent  = engine.FaultEndEvent  // a fault ended; its cause is the event in which it began
	DiskEvent      = engine.DiskEvent      // a disk operation
	NoteEvent      = engine.NoteEvent      // a call of Log
	RoleEvent      = engine.RoleEvent      // a node took the role Name, or gave up its role if Name is empty
	PointEvent     = engine.PointEvent     // a call of Point
	CallEvent      = engine.CallEvent      // a system call of a machine's program, if [Options.Calls] is set
	InvokeEvent    = engine.InvokeEvent    // a client began an operation
	ReturnEvent    = engine.ReturnEvent    // a client's operation ended; its cause is the event that brought the result
	ViolationEvent = engine.ViolationEvent // a violation was detected
)
