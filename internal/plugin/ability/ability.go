// Package ability says what the servers of a world can do. Faults, styles and the runner ask here, and never whether a server
// is a node, a machine or a database. So a new sort of server gets all that fits it by being granted its abilities.
//
// Every server can exchange messages, keep files, set timers and crash, which therefore needs no ability.
package ability

import "seedbed.example/internal/core/engine"

// An Ability is something that only some servers can do. Several can be joined with the operator |.
type Ability uint16

const (
	// Connect is to open TCP connections and to look up names. A connection keeps its own order, and needs both directions
	// of a link.
	Connect Ability = 1 << iota

	// CallSystem is to use files and sockets through the system calls of a kernel, at which faults can be aimed.
	CallSystem

	// RunThreads is to have goroutines or threads instead of handlers. They can be preempted and frozen. No list of steps
	// can order them, their timers are not visible, and each of their events costs many times as much as that of a node.
	RunThreads

	// OfferFaults is to offer faults with package buggify. It shows only when the code comes to its first offer.
	OfferFaults

	// Commit is to be a database, with sessions and transactions.
	Commit

	// StandIn is to answer in place of an outside API.
	StandIn

	// Stock is to run stock software on which the code under test depends, such as Redis. Its own bugs are of no interest.
	Stock
)

// A table has the abilities in one world. They are never taken away.
type table struct {
	byActor []Ability // by ID, from 1; it ends at the last actor that has any
	all     Ability   // those of byActor, and those that were announced
}

func tableOf(w *engine.World) *table {
	t := engine.Attached[table](w)
	if t == nil {
		t = new(table)
		w.Attach(t)
	}
	return t
}

// Grant says that a server or client has abilities.
func Grant(w *engine.World, id engine.NodeID, granted Ability) {
	t := tableOf(w)
	for len(t.byActor) < int(id) {
		t.byActor = append(t.byActor, 0)
	}
	t.byActor[id-1] |= granted
	t.all |= granted
}

// Announce says that some server or client has abilities, or is about to be added with them.
func Announce(w *engine.World, announced Ability) { tableOf(w).all |= announced }

// Can reports whether a server or client has one of the abilities.
func Can(w *engine.World, id engine.NodeID, wanted Ability) bool {
	t := engine.Attached[table](w)
	return t != nil && id >= 1 && int(id) <= len(t.byActor) && t.byActor[id-1]&wanted != 0
}

// Any reports whether some server or client of a world has one of the abilities.
func Any(w *engine.World, wanted Ability) bool {
	t := engine.Attached[table](w)
	return t != nil && t.all&wanted != 0
}

// Among returns the servers of a list that have one of the abilities.
func Among(w *engine.World, servers []engine.NodeID, wanted Ability) (able []engine.NodeID) {
	for _, id := range servers {
		if Can(w, id, wanted) {
			able = append(able, id)
		}
	}
	return able
}
