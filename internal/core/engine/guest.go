package engine

import (
	"net/netip"
	"time"
)

// A Guest is real code on a kernel of its own. It is a server of [World.AddGuest], or runs beside a [Process]. Its
// goroutines run only within the handlers of its actor.
type Guest interface {
	// Start starts the process of a server, at each boot.
	Start()
	// Receive handles a message: any for a server, and a [KernelPacket] for a process.
	Receive(from NodeID, m Message)

	// KernelUp reports whether it has a kernel. That outlives the process of a server, until the power fails.
	KernelUp() bool
	// Busy reports whether its goroutines are running.
	Busy() bool
	// Wait blocks the goroutine that is running for d, while it waits for the disk. It reports false if none is running.
	Wait(d time.Duration) bool

	// Proceed lets its process go on after a pause.
	Proceed()
	// EndProcess ends its process at once, if that still runs. The kernel stays up, and may send.
	EndProcess()
	// PowerOff ends its process and its kernel.
	PowerOff()
	// RestartDelay returns how long it stays down after it has halted.
	RestartDelay() time.Duration

	// PrintedLast returns its last output as the end of a message, or "".
	PrintedLast() string
}

// A KernelPacket is a message from one kernel to another.
type KernelPacket interface {
	PacketEnds() (from, to netip.AddrPort)
}

// IsKernelPacket reports whether a message is one.
func IsKernelPacket(m Message) bool {
	_, ok := m.(KernelPacket)
	return ok
}

// AddGuest adds a server, and starts it. The caller sets its Guest.
func (w *World) AddGuest(name string) *Actor {
	a := w.addActor(name)
	w.boot(a)
	return a
}

// HasKernel reports whether the actor has a guest whose kernel is up.
func (a *Actor) HasKernel() bool { return a.Guest != nil && a.Guest.KernelUp() }

// IsMachine reports whether the actor is a server with a kernel that is up.
func (a *Actor) IsMachine() bool { return a.body == nil && a.HasKernel() }

// InGuest reports whether goroutines of the actor's guest are running.
func (a *Actor) InGuest() bool { return a.Guest != nil && a.Guest.Busy() }
