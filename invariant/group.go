package invariant

import (
	"fmt"
	"slices"

	"seedbed.example/internal/engine"
	"seedbed.example/sim"
)

// A Group is some servers of a world, each of which has a state of type S.
type Group[S any] struct {
	// Members, if it is not nil, returns the servers of which [Majority] needs more than half. Set it if the members change.
	// The default is all servers of the group.
	Members func(sender S) []sim.NodeID

	*checker
	servers []sim.NodeID                // nil for all whose nodes have a state
	stateOf func(engine.Node) (S, bool) // false for nil, and for a node of another type
}

// Of returns the group of these servers, or else of all whose nodes have the type N. The state of a server is its node.
func Of[N sim.Node](w *sim.World, servers ...sim.NodeID) *Group[N] {
	return Inside(w, func(node N) N { return node }, servers...)
}

// Inside is like [Of] for a part of each node, such as its instance of a library.
func Inside[N sim.Node, S any](w *sim.World, part func(N) S, servers ...sim.NodeID) *Group[S] {
	if part == nil {
		panic("invariant.Inside: the function is nil: want one that returns a part of a node")
	}
	stateOf := func(node engine.Node) (state S, ok bool) {
		typed, ok := node.(N)
		if !ok {
			return state, false
		}
		return part(typed), true
	}
	return &Group[S]{checker: checkerOf(w), servers: slices.Clone(servers), stateOf: stateOf}
}

// memory returns the state of a server. It reports false if that is down, or not in the group.
func (g *Group[S]) memory(server sim.NodeID) (state S, ok bool) {
	if len(g.servers) > 0 && !slices.Contains(g.servers, server) {
		return state, false
	}
	return g.stateOf(g.world.Node(server))
}

// members returns the servers among which a majority is counted. By default it leaves out those that have never started,
// since their type is not known. They have promised nothing, and a majority of the others is no larger.
func (g *Group[S]) members(sender S) []sim.NodeID {
	switch {
	case g.Members != nil:
		return slices.Compact(slices.Sorted(slices.Values(g.Members(sender))))
	case len(g.servers) > 0:
		return g.servers
	}
	return slices.DeleteFunc(g.world.Servers(), func(server sim.NodeID) bool {
		_, ok := g.stateOf(g.world.Actor(server).LastNode)
		return !ok
	})
}

// A send is the occasion on which a rule is checked.
type send struct {
	from        sim.NodeID
	kind, cause string // of the message, and of the event that its sender handles
}

// atSends calls check for each message of type M that a server of the group sends.
func atSends[M, S any](g *Group[S], r *rule, check func(s send, m M, sender S)) {
	g.world.Observe(engine.Sent, engine.ObserverFunc(func(e engine.Event) {
		// A message to itself tells nobody anything, and one that the test sends outside of a handler is no step.
		from := e.Actor.ID()
		if e.Actor.Node == nil || e.Packet.To.Node() == from || g.world.Handling() != e.Actor {
			return
		}
		m, ok := e.Value.(M)
		if !ok || g.hasFailed() {
			return
		}
		sender, ok := g.memory(from)
		if !ok {
			return
		}
		defer r.catchPanic(from)
		check(send{from, e.Packet.Kind.Full, g.world.Handled().Full}, m, sender)
	}))
}

// says returns words such as "a sends Vote".
func (c *checker) says(s send) string {
	return fmt.Sprintf("%s sends %s", c.world.Name(s.from), s.kind)
}
