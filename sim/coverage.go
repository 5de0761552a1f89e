package sim

import (
	"cmp"
	"maps"
	"math/bits"

	"seedbed.example/internal/base/sorted"
)

// Stated is implemented by nodes that have an abstract state, for searches
// guided by coverage. State must not change the node. A server that runs as a
// [Process] publishes its state with [Process.Publish].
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
	states []State // the last state of each node
	seen   map[uint64]struct{}
}

func newCoverage() *coverage { return &coverage{seen: make(map[uint64]struct{})} }

// sample records the state of a, which has just handled an event, with that of
// each other node.
func (c *coverage) sample(a *actor) {
	state, ok := a.abstractState()
	if !ok {
		return
	}
	actors := a.world.actors
	for len(c.states) < len(actors) {
		c.states = append(c.states, State{})
	}
	if state == c.states[a.id] {
		return
	}
	c.states[a.id] = state
	for _, other := range actors[1:] {
		if other != a && other.client == 0 {
			c.seen[pair(&state, &c.states[other.id], other.state == up)] = struct{}{}
		}
	}
}

// abstractState returns the actor's state, if it is a server that has one.
func (a *actor) abstractState() (State, bool) {
	if a.process != nil {
		return a.process.published, a.client == 0
	}
	node, ok := a.node.(Stated)
	if !ok {
		return State{}, false
	}
	return node.State(), true
}

// pair hashes the states of two nodes. isUp is false if the other one is down.
func pair(one, other *State, isUp bool) uint64 {
	if !isUp {
		return mix(one.Own, ^uint64(0))
	}
	order := uint64(0)
	for i := range one.Compared {
		order = 3*order + uint64(1+cmp.Compare(one.Compared[i], other.Compared[i]))
	}
	return mix(mix(one.Own, other.Own), order)
}

// mix hashes two words into one.
func mix(a, b uint64) uint64 {
	high, low := bits.Mul64(a^0xa0761d6478bd642f, b^0xe7037ed1a0b428db)
	return high ^ low
}

// States returns a hash for each pair of abstract states that two nodes had at
// the same time, in ascending order. It returns nil unless [Options.Cover] is
// set.
func (w *World) States() []uint64 {
	if w.coverage == nil {
		return nil
	}
	return sorted.From(maps.Keys(w.coverage.seen)) //seedbed:allow they are sorted
}
