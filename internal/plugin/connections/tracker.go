package connections

import (
	"slices"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/ability"
)

// A Tracker knows the TCP connections on which one server or client has sent something.
type Tracker struct {
	world *engine.World
	known []tracked

	// Stop makes it ignore further connections.
	Stop func()
}

type tracked struct {
	connection
	peer  engine.NodeID
	first Segment
}

// Track begins to note the connections of a node.
func Track(w *engine.World, node engine.NodeID) *Tracker {
	t := &Tracker{world: w}
	t.Stop = w.Observe(engine.Sent, engine.ObserverFunc(func(e engine.Event) {
		p := e.Packet
		segment, isSegment := p.Message.(Segment)
		if !isSegment || e.Actor.ID() != node {
			return
		}
		c, ok := connectionOf(p.From, p.To, segment)
		isKnown := slices.ContainsFunc(t.known, func(other tracked) bool { return other.connection == c })
		if ok && !isKnown {
			t.known = append(t.known, tracked{c, p.To.Node(), segment})
		}
	}))
	return t
}

// ResetAll resets those connections at their other ends, which tell the node.
func (t *Tracker) ResetAll() {
	for _, c := range t.known {
		sockets := ability.PartsOf(t.world, c.peer).Sockets
		if sockets != nil {
			sockets.Reset(c.first)
		}
	}
}
