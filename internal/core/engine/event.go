package engine

import "time"

// An Event is what an [Observer] or an [Interceptor] is told. Its kind says which fields are set. The engine reuses the
// memory of packets and operations, so those are valid only during the call.
//
// An event happens at [Actor.LocalNow] of its actor. That is later than [World.Now] within a handler that has taken time.
type Event struct {
	Kind      EventKind
	Actor     *Actor // to which it happens
	Packet    *Packet
	Timer     *Timer
	Operation *Operation
	ID        uint64 // of its entry in the trace; 0 if the run is not recorded
	Name      string
	Time      time.Duration
	Value     any
}

// An EventKind is a kind of [Event], or a set of kinds that are joined with |. The comment of each names the fields that
// its events have besides Actor, and says what it means if an interceptor takes one.
type EventKind uint64

// The life of an actor.
const (
	Booting     EventKind = 1 << iota // it is about to start. If that is taken, it stays down
	Booted                            // it is up, and its code has not run yet
	Created                           // its Node has been made, and not started. LastNode is still the one before
	Died                              // ID, Time. Name is "crash", "kill" or "halt". It has not lost its state yet
	DiskCrashed                       // Time. A crash has had its effect on its disk

	// A handler. The Actor of the first and the last event is nil for a function of the test.
	HandlerBegins  // Name says what it handles
	HandlerEnters  // the user's code is called next. Only in a recorded run: see [World.Break]
	HandlerGoesOn  // a process takes a further message from its mailbox. Only in a recorded run
	HandlerReturns // the code of a node has returned, and has not been interrupted
	HandlerEnds    // Value is true if it has come to its end

	// A message.
	Sent      // Packet, ID. Value is the message before any damage. If it is taken, no delivery is queued: see [Packet]
	Departed  // Packet. Its deliveries are queued
	Crowding  // Packet. So many have never been in flight before, and they are more than crowd
	Arriving  // Packet. It is due, and its receiver has power. If it is taken, the interceptor must drop or deliver it
	Delivered // Packet, ID. It has left the inbox, if it had to wait there, and its handler comes next

	// A timer.
	TimerSet    // Timer, which has its earlier setting. Time is the new length
	TimerQueued // Timer. Time is when it is due
	TimerDue    // Timer. If that is taken, it does not fire until it is queued again
	TimerFired  // Timer, ID. Its handler comes next

	// What a handler does.
	Operating    // Operation, which is about to begin. An interceptor may change it, or plan a crash for now
	SystemCall   // Operation. Unlike for Operating, the guest is not prepared to be interrupted, so it is for observers
	PointReached // Name
	DiskUsed     // ID. Value is the *simdisk.Operation. Only in a recorded run
	DiskWaits    // the handler of a node has spent time on its disk. An interceptor may plan a crash within that
	Logged       // ID. Name is the format, and Value has the arguments. Only in a recorded run
	ClockRead    // Value is the reading, and Time how far that is off. Only in a recorded run
	Invoked      // ID. Value is the input of the client's new operation, which is the last of the history
	Returned     // ID. Value is the *Result of a client's operation
	Offered      // Name is an alternative of [Actor.Buggify] that has no rate yet. An interceptor may give it one

	// The world. These have no Actor, unless their comment says so.
	Faulted   // a fault takes effect. Name is that of [World.NoteFault], or ""
	Violating // Value is the *Violation that is about to be recorded. An interceptor may change it
	Switching // code that belongs to no guest runs next: that of Actor, or of the test
	Idle      // the next event is about to be handled. Actor is set if that is one of its inbox
	Finishing // [World.End] is called
	Closing   // [World.Close] is called
	Closed    // all processes and guests have ended
)
