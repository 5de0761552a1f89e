package record

import (
	"cmp"
	"maps"

	"seedbed.example/internal/base/sorted"
	"seedbed.example/internal/core/engine"
)

// Stated is implemented by nodes that have an abstract state, for searches
// guided by coverage. State must not change the node. A server that runs as a
// [sim.Process] publishes its state with [sim.Process.Publish].
type Stated interface{ State() State }

// A State is an abstract state of a node. Two states of a cluster count as
// different if the States of some pair of nodes differ. It should have few
// values, or every state of the cluster counts as new.
type State struct {
	// Own describes the node by itself: its role, for example.
	Own uint64
	// Compared are quantities such as the term or the last index of a log. Only
	// their order matters: which of two nodes has the larger one.
	Compared [3]uint64
}

// coverage is the set of pairs of abstract states that two nodes had at the same
// time. It uses pairs because the states of all nodes together are nearly always
// new. It does not distinguish nodes: it records that one leads while another is
// down, but not which.
type coverage struct {
	states    []State // the last state of each node
	seen      map[uint64]struct{}
	published map[*engine.Process]State
}

// Cover begins to collect the abstract states of a new world's nodes, for [States].
func Cover(w *engine.World) {
	c := &coverage{seen: make(map[uint64]struct{}), published: make(map[*engine.Process]State)}
	w.Attach(c)
	w.Observe(engine.HandlerEnds, c)
}

// Observe implements [engine.Observer].
func (c *coverage) Observe(e engine.Event) {
	if e.Actor != nil && e.Value.(bool) {
		c.sample(e.Actor)
	}
}

// sample records the state of a, which has just handled an event, with that of
// each other node.
func (c *coverage) sample(a *engine.Actor) {
	state, ok := c.stateOf(a)
	if !ok {
		return
	}
	actors := a.World().Actors()
	for len(c.states) <= len(actors) {
		c.states = append(c.states, State{})
	}
	if state == c.states[a.ID()] {
		return
	}
	c.states[a.ID()] = state
	for _, other := range actors {
		if other != a && other.Client == 0 {
			c.seen[pair(&state, &c.states[other.ID()], other.Up)] = struct{}{}
		}
	}
}

// stateOf returns the actor's state, if it is a server that has one.
func (c *coverage) stateOf(a *engine.Actor) (State, bool) {
	if a.Process != nil {
		return c.published[a.Process], a.Client == 0
	}
	node, ok := a.Node.(Stated)
	if !ok {
		return State{}, false
	}
	return node.State(), true
}

// pair hashes the states of two nodes. isUp is false if the other one is down.
func pair(one, other *State, isUp bool) uint64 {
	if !isUp {
		return engine.Mix(one.Own, ^uint64(0))
	}
	order := uint64(0)
	for i := range one.Compared {
		order = 3*order + uint64(1+cmp.Compare(one.Compared[i], other.Compared[i]))
	}
	return engine.Mix(engine.Mix(one.Own, other.Own), order)
}

// States returns a hash for each pair of abstract states that two nodes had at the same time, in ascending order. It
// returns nil unless [Cover] was called.
func States(w *engine.World) []uint64 {
	c := engine.Attached[coverage](w)
	if c == nil {
		return nil
	}
	return sorted.From(maps.Keys(c.seen)) //seedbed:allow they are sorted
}

// Publish sets the abstract state of a server, as [Stated] returns it for a state machine.
func Publish(p *engine.Process, s State) {
	c := engine.Attached[coverage](p.Actor().World())
	if c != nil {
		c.published[p] = s
	}
}
