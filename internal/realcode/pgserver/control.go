package pgserver

import "time"

// This file has what the relay tells a backend between its turns, and learns from it.

// HoldStatements makes it end its turn at the beginning of the next n statements, also of those in functions.
func (b *Backend) HoldStatements(n int) { b.slot.holdStatements = uint32(n) }

// HoldRow makes it end its turn before it writes or locks the nth row from now, or at none if n is 0.
func (b *Backend) HoldRow(n int) { b.slot.holdRow = uint32(n) }

// Holds returns how often it has come into a state in which it is held.
func (b *Backend) Holds() uint32 { return b.slot.holds }

// Proceed lets it leave such a state in its next turn.
func (b *Backend) Proceed() { b.slot.holding = 0 }

// Abandon is like Proceed, but a signal can still prevent its commit.
func (b *Backend) Abandon() { b.slot.holding, b.slot.abandons = 0, 1 }

// Asynchronous reports, in the state [Commits], whether the commit will be acknowledged before it is on the disk.
func (b *Backend) Asynchronous() bool { return b.slot.asynchronous != 0 }

// AllowOutput lets it send n bytes from now on. Then it ends its turn in the state [Sends].
func (b *Backend) AllowOutput(n int) { b.slot.credit = int64(n) }

// BreakOutput makes it find that its connection is broken.
func (b *Backend) BreakOutput() { b.slot.credit = -1 }

// ActAsStandby makes it answer as a backend of a hot standby would, for the rest of its session.
func (b *Backend) ActAsStandby() { b.slot.standby = 1 }

// leaveSession makes it run without being held, and without taking time.
func (b *Backend) leaveSession() {
	b.slot.inSession, b.slot.watched, b.slot.holdStatements, b.slot.holdRow = 0, 0, 0, 0
	b.slot.standby = 0
}

// Writes are what the transactions of a backend have done.
type Writes struct {
	Wrote               bool // or locked rows
	Committed, Prepared bool // such a transaction
	Flushed             bool // the log, as a checkpoint does
}

// TakeWrites returns those since the last call.
func (b *Backend) TakeWrites() Writes {
	w := Writes{
		Wrote: b.slot.wrote != 0, Committed: b.slot.commits != 0, Prepared: b.slot.prepares != 0, Flushed: b.slot.flushes != 0,
	}
	b.slot.wrote, b.slot.commits, b.slot.prepares, b.slot.flushes = 0, 0, 0, 0
	return w
}

// TakeUnsimulated returns the last thing of the real computer that it has used since the last call, or "".
func (b *Backend) TakeUnsimulated() string {
	what := string(text(b.slot.unsimulated[:]))
	b.slot.unsimulated[0] = 0
	return what
}

// TCP has the settings of a session that concern its connection. Those that are 0 are left to the kernel.
type TCP struct {
	KeepaliveIdle, KeepaliveInterval time.Duration
	KeepaliveCount                   int
	UserTimeout                      time.Duration
}

// TCP returns its settings, wherever they come from. A backend on a Unix socket does not apply them itself.
func (b *Backend) TCP() TCP {
	return TCP{
		KeepaliveIdle:     time.Duration(b.slot.keepaliveIdle) * time.Second,
		KeepaliveInterval: time.Duration(b.slot.keepaliveInterval) * time.Second,
		KeepaliveCount:    int(b.slot.keepaliveCount),
		UserTimeout:       time.Duration(b.slot.userTimeout) * time.Millisecond,
	}
}

// WALWriterDelay returns the setting wal_writer_delay.
func (b *Backend) WALWriterDelay() time.Duration {
	return time.Duration(b.slot.walWriterDelay) * time.Millisecond
}
