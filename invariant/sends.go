package invariant

import (
	"fmt"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/sim"
)

// A send is the occasion on which a rule is checked.
type send struct {
	from        sim.NodeID
	life        uint32 // of the sender
	toItself    bool
	at          time.Duration
	kind, cause string // of the message, and of the event that its sender handles
}

// atSends calls check for each message of type M that a server of the group sends.
func atSends[M, S any](g *Group[S], r *rule, check func(s send, m M, sender S)) {
	if g.atSend == nil {
		g.world.Observe(engine.Sent, engine.ObserverFunc(g.observeSend))
	}
	g.atSend = append(g.atSend, func(s send, message sim.Message) {
		m, ok := message.(M)
		if !ok || g.hasFailed() {
			return
		}
		sender, ok := g.memory(s.from)
		if !ok {
			return
		}
		defer r.catchPanic(s.from)
		check(s, m, sender)
	})
}

// observeSend passes a message to those functions.
func (c *checker) observeSend(e engine.Event) {
	// A message that the test sends outside of a handler is no step.
	if e.Actor.Node == nil || c.world.Handling() != e.Actor {
		return
	}
	s := send{
		from: e.Actor.ID(), life: e.Actor.Life(), toItself: e.Packet.To.Node() == e.Actor.ID(),
		at: c.world.Now(), kind: e.Packet.Kind.Full, cause: c.world.Handled().Full,
	}
	for _, check := range c.atSend {
		check(s, e.Value)
	}
}

// isForgotten reports whether a server has sent a message only to itself, and has gone down since. Nobody can hold it to that.
func (c *checker) isForgotten(s send) bool {
	return s.toItself && c.world.Actor(s.from).Life() != s.life
}

// says returns words such as "a sends Vote".
func (c *checker) says(s send) string {
	return fmt.Sprintf("%s sends %s", c.world.Name(s.from), s.kind)
}
