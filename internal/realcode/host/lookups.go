package host

import (
	"slices"

	"seedbed.example/internal/core/engine"
)

// lookups say how machines find the address of an actor.
type lookups struct {
	byServer bool // and not in /etc/hosts
	faults   []*lookupFault
	removals []*lookupFault // that remove the name while the actor is down
}

type lookupFault struct {
	silent bool
	hit    func()
}

// UseNameServer leaves the name of a node out of /etc/hosts of the other machines that boot from now on.
func (w *Host) UseNameServer(node int) {
	w.actor(engine.NodeID(node)).lookups.byServer = true
}

// FailLookups makes the name server fail for such a name, with an error or in silence.
func (w *Host) FailLookups(node int, silent bool, hit func()) (end func()) {
	return enlist(&w.actor(engine.NodeID(node)).lookups.faults, &lookupFault{silent, hit})
}

// RemoveNameWhileDown makes the name server answer NXDOMAIN for such a name whenever its server is down.
func (w *Host) RemoveNameWhileDown(node int, hit func()) (end func()) {
	return enlist(&w.actor(engine.NodeID(node)).lookups.removals, &lookupFault{hit: hit})
}

// missesName reports whether the name of a server, which the actor looks up, does not exist now. The test's own code
// always finds it, since it could take a missing name for a mistake in the test.
func (a *actor) missesName(server *actor) bool {
	wentDown := !server.Up && server.Life() > 0
	if !wentDown || len(server.lookups.removals) == 0 || a.Client != 0 || a.api != nil {
		return false
	}
	server.lookups.removals[0].hit()
	a.NoteEffect("nxdomain", "looks up "+server.Name+", whose name does not exist while it is down (NXDOMAIN)")
	return true
}

// enlist adds an element to a list, and returns a function that removes it.
func enlist[T any](list *[]*T, element *T) (remove func()) {
	*list = append(*list, element)
	return func() { *list = slices.DeleteFunc(*list, func(other *T) bool { return other == element }) }
}
