package sim

import (
	"seedbed.example/internal/base/friend"
	"seedbed.example/internal/base/reason"
)

// A friendWorld has the methods of a [World] that only packages of this module call: see [friend.Of]. Nodes are their
// numbers. A fault calls hit whenever it has an effect, and lasts until the function that it has returned is called.
type friendWorld struct{ *World }

// The view is a pointer. If it were the struct, each package that calls [friend.Of] would compile all methods of a World
// again, as promoted ones.
type door = friend.Door[*friendWorld]

func (*friendWorld) For(w *World) *friendWorld { return &w.friend }

// An actor embeds its sink under this name, which keeps it out of the API of [Process].
type logSink = friend.LogSink

// Life returns the incarnation of a node: a number that changes whenever it goes down.
func (w friendWorld) Life(node int) uint32 { return w.actor(NodeID(node)).life() }

// noteEffect adds to the trace what a fault of some kind does to the actor now. Text continues a sentence that begins
// with the actor's name.
func (a *actor) noteEffect(kind, text string) uint64 {
	return a.world.trace.add(a.localNow(), FaultEvent, a.world.cause, a.id, 0, kind, text)
}

// Unsupported ends the run because its code needs something that the simulation does not have. Its verdict is unknown.
func (w friendWorld) Unsupported(what, format string, args ...any) {
	w.Violate(string(reason.Unsupported), what, format, args...)
}
