package ability

import (
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/sim/choice"
)

// This file has the things that only some servers have, and what faults can do to each of them.
//
// A method that begins a fault calls hit whenever the fault has an effect. The fault lasts until the function that the method
// has returned is called.

// Parts are the things that one server or client has besides its disk, its clock and its links. A field is nil if the
// server lacks that part, and a fault of the part then has no effect.
type Parts struct {
	Name     Name
	Sockets  Sockets
	Threads  Threads
	Startup  Startup
	Database Database
	API      API
}

// A Name is what other servers look up to get the address of a server.
type Name interface {
	// UseNameServer leaves the name out of /etc/hosts of the machines that boot from now on. The other methods need that.
	UseNameServer()

	// FailLookups makes the name server fail for the name, with an error or in silence.
	FailLookups(silent bool, hit func()) (end func())

	// RemoveWhileDown makes the name server answer NXDOMAIN whenever the server is down.
	RemoveWhileDown(hit func()) (end func())

	// RenewAddress lets the server come back with a new address whenever it goes down. An outside API is never down, and
	// gets a new address now.
	RenewAddress(former FormerAddress, hit func()) (end func())
}

// A FormerAddress says what becomes of an address when its server gets another.
type FormerAddress uint8

// The hash of a run has these values.
const (
	Reachable   FormerAddress = iota // its packets still reach the server
	Silent                           // they are lost
	Unreachable                      // they are lost, and attempts to connect fail with EHOSTUNREACH
)

// Sockets are the ends of the TCP connections of a server or client. Package connections calls their methods.
type Sockets interface {
	// Reset resets the connection of a segment that the server does not receive. It tells the sender too.
	Reset(lost engine.KernelPacket)

	// Release resets this end of a dead connection if the end belongs to the code of the test, which need not detect that
	// a connection is dead. The segment is the first one that was lost, and isSender says whether this end has sent it.
	Release(lost engine.KernelPacket, isSender bool)
}

// Threads are the goroutines of a server's program.
type Threads interface {
	// CountSites makes the program count the passes of its call sites from now on.
	CountSites()

	// Preempt lets goroutines pause at the call sites that are rarely passed. No pause ends after the virtual time until.
	Preempt(longest, until time.Duration, hit func()) (end func())
}

// A Startup is the time in which the program of a server opens its files and binds its sockets.
type Startup interface {
	// Slow delays some of those calls in each start.
	Slow(rate choice.Rate, longest time.Duration, hit func()) (end func())
}

// A Database is the part of a server that can [Commit].
type Database interface {
	// LoseCommit resets the connection of a transaction that has written, just before or just after its commit. Times
	// counts such transactions from 1.
	LoseCommit(after bool, times int, hit func()) (end func())

	// Slow makes statements and commits take up to longest, at a rate in parts per million.
	Slow(rate uint32, longest time.Duration, hit func()) (end func())

	// LimitSessions refuses connections while so many sessions are open.
	LimitSessions(most int, hit func()) (end func())

	// ShutDown ends all sessions and refuses new ones.
	ShutDown() (end func())

	// FailOver ends the primary, which goes silent or comes back as a standby. In the end the name moves to a new one.
	FailOver(silent bool, hit func()) (end func())
}

// An API is the part of a server that can [StandIn] for an outside HTTP API.
type API interface {
	// Fail makes the times-th request from now on fail, or all if times is 0. How, handled and delay are as in faults.API.
	Fail(how string, handled bool, times int, delay time.Duration, hit func()) (end func())
}

// A provider is the argument of [Provide].
type provider func(engine.NodeID) Parts

// Provide tells a world how to find the parts of each server or client. They can change, as when a program starts.
func Provide(w *engine.World, partsOf func(engine.NodeID) Parts) { w.Attach(new(provider(partsOf))) }

// PartsOf returns the parts that a server or client has now.
func PartsOf(w *engine.World, id engine.NodeID) Parts {
	partsOf := engine.Attached[provider](w)
	if partsOf == nil {
		return Parts{}
	}
	return (*partsOf)(id)
}
