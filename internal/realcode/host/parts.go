package host

import (
	"slices"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/ability"
)

// partsOf returns the parts of an actor on which faults can act.
func (w *Host) partsOf(id engine.NodeID) ability.Parts {
	a := w.actor(id)

	// A machine can look up the name of any server, even that of a node.
	parts := ability.Parts{Name: hostName{a}, Database: a.database, API: a.api}
	if a.program != nil || a.database != nil {
		parts.Sockets = sockets{a}
	}
	if a.server.Software != nil {
		parts.Threads, parts.Startup = &a.preemptions, &a.slowStarts
	}
	return parts
}

// enlist adds an element to a list, and returns a function that removes it.
func enlist[T any](list *[]*T, element *T) (remove func()) {
	*list = append(*list, element)
	return func() { *list = slices.DeleteFunc(*list, func(other *T) bool { return other == element }) }
}
