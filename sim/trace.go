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
// did the same things at the same virtual times. It is printed as 16 hexadecimal digits.
type Hash = engine.Hash

// Counts are statistics of a run. It has these fields:
//
//   - Events uint64: messages delivered, timers fired and functions called by [World.At]
//   - Messages uint64: messages sent
//   - Dropped uint64: messages not delivered, for any reason
//   - Corrupted uint64: messages damaged by the network, whether delivered or not
type Counts = engine.Counts

// A Trace is a record of all events of a run. Its methods String, WriteText and WriteJSON print them. It has these fields:
//
//   - Events []TraceEvent: all events
//   - Statuses []Status: what the servers have said about their states
//   - Settings: the Name, Value and Default of each setting of [Choose], as strings
//
// The times of events can be out of order: the engine runs each handler to its
// end, even if that takes virtual time, before it handles the next event.
type Trace = engine.Trace

// A Status is what a server said about its state after a handler, if that had changed: the result of its method
//
//	Status() string
//
// which returns one line of names and values, separated by commas. A Status has these fields:
//
//   - Event uint64: the ID of the last event of the handler
//   - Node NodeID: the server
//   - Text string: the line
type Status = engine.Status

// A TraceEvent is an event of a run. It has these fields, as an event of a trace in JSON does:
//
//   - ID uint64: 1 for the first event
//   - Cause uint64: the ID of the event that caused this one, 0 if none
//   - At time.Duration: the virtual time since the start of the run
//   - Kind TraceEventKind: what happened
//   - Node NodeID: the node where it happened, 0 for the cluster
//   - Peer NodeID: the other end of a message
//   - Name string: depending on Kind, the type of a message, a fault, a disk operation or a role
//   - Detail string: a description for people
//   - Effect string: what the network did to a message that was sent, such as "duplicated, delayed"
//   - Marked bool: whether a violation is about the event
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
