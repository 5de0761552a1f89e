package sim

import "slices"

// lookups say how machines find the address of an actor.
type lookups struct {
	byServer bool // and not in /etc/hosts
	faults   []*lookupFault
}

type lookupFault struct {
	silent bool
	hit    func()
}

// UseNameServer leaves the name of a node out of /etc/hosts of the other machines that boot from now on.
func (w friendWorld) UseNameServer(node int) { w.actor(NodeID(node)).lookups.byServer = true }

// FailLookups makes the name server fail for such a name, with an error or in silence.
func (w friendWorld) FailLookups(node int, silent bool, hit func()) (end func()) {
	return enlist(&w.actor(NodeID(node)).lookups.faults, &lookupFault{silent, hit})
}

// enlist adds an element to a list, and returns a function that removes it.
func enlist[T any](list *[]*T, element *T) (remove func()) {
	*list = append(*list, element)
	return func() { *list = slices.DeleteFunc(*list, func(other *T) bool { return other == element }) }
}
