package tcp

import "time"

// A Host is the machine that a [Stack] belongs to.
type Host interface {
	// Send sends a segment to the machine that has the address s.To. The network may delay,
	// duplicate or lose it. Send must not call the stack.
	Send(s *Segment)
	// Elapsed returns the time since a fixed moment. It never goes back.
	Elapsed() time.Duration
	// NewTimer returns a stopped timer that calls f when it fires.
	NewTimer(f func()) Timer
	// KeepsConnections reports whether an open connection retransmits without a limit.
	KeepsConnections() bool
}

// A Timer calls a function when it fires.
type Timer interface {
	// Reset makes the timer fire once, after d. It replaces any earlier setting.
	Reset(d time.Duration)
	// Stop prevents the timer from firing.
	Stop()
}
