package host

import "seedbed.example/internal/core/faultkind"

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

// A hostName implements [ability.Name].
type hostName struct{ *actor }

func (n hostName) UseNameServer() { n.lookups.byServer = true }

func (n hostName) FailLookups(silent bool, hit func()) (end func()) {
	return enlist(&n.lookups.faults, &lookupFault{silent, hit})
}

func (n hostName) RemoveWhileDown(hit func()) (end func()) {
	return enlist(&n.lookups.removals, &lookupFault{hit: hit})
}

// missesName reports whether the name of a server, which the actor looks up, does not exist now. The test's own code
// always finds it, since it could take a missing name for a mistake in the test.
func (a *actor) missesName(server *actor) bool {
	wentDown := !server.Up && server.Life() > 0
	if !wentDown || len(server.lookups.removals) == 0 || a.Client != 0 || a.api != nil {
		return false
	}
	server.lookups.removals[0].hit()
	a.NoteEffect(faultkind.NXDomain, "looks up "+server.Name+", whose name does not exist while it is down (NXDOMAIN)")
	return true
}
