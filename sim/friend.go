package sim

import "seedbed.example/internal/base/friend"

// A friendWorld implements [friend.World].
type friendWorld struct{ *World }

func init() {
	friend.WorldOf = func(w any) friend.World { return friendWorld{w.(*World)} } //seedbed:allow it never changes
	friend.Unheard = unheard                                                     //seedbed:allow it never changes
}

func unheard(env any) bool {
	switch env := env.(type) {
	case nodeEnv:
		return env.world.trace == nil
	case *Process:
		return env.world.trace == nil
	}
	return false
}

// Life implements [friend.World].
func (w friendWorld) Life(node int) uint32 { return w.actor(NodeID(node)).life() }

// noteEffect adds to the trace what a fault of some kind does to the actor now. Text continues a sentence that begins
// with the actor's name.
func (a *actor) noteEffect(kind, text string) uint64 {
	return a.world.trace.add(a.localNow(), FaultEvent, a.world.cause, a.id, 0, kind, text)
}
