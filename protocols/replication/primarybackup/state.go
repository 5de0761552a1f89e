package primarybackup

import (
	"fmt"
	"slices"

	"seedbed.example/sim"
)

// View returns the latest view that the replica has entered.
func (n *Replica) View() View { return n.view }

// leads reports whether the replica acts as primary. It may have been replaced.
func (n *Replica) leads() bool { return n.role == primary }

// Applied returns the index of the last applied entry, and the values by key.
func (n *Replica) Applied() (index uint64, values map[string]string) {
	return n.commit, n.machine.values
}

// Settled reports whether the replica has applied its whole log and, as far as
// it knows, has everything that the primary has.
func (n *Replica) Settled() bool {
	return n.commit == n.log.LastIndex() && (n.role == primary && n.acknowledged || n.role == backup && n.followsPrimary())
}

// State implements [sim.Stated]. The view, the end of the log and the commit
// index are compared between replicas.
func (n *Replica) State() sim.State {
	own := uint64(n.role)
	for _, is := range [...]bool{
		slices.Contains(n.view.members(), n.id),
		n.acknowledged,
		n.followsPrimary(),
		n.commit < n.log.LastIndex(),
		len(n.view.Backups) == 0,
	} {
		own <<= 1
		if is {
			own |= 1
		}
	}
	last := n.log.Last()
	return sim.State{Own: own, Compared: [...]uint64{n.view.Number, last.Term<<32 | last.Index, n.commit}}
}

// Status returns a one-line summary of the replica's state.
func (n *Replica) Status() string {
	return fmt.Sprintf("%v in %v, log %v, commit %d, follows the primary: %v, acknowledged: %v",
		n.role, n.view, n.log, n.commit, n.followsPrimary(), n.acknowledged)
}

// State implements [sim.Stated].
func (s *ViewService) State() sim.State {
	own := uint64(len(s.view.Backups))<<2 | 1<<1
	if s.acknowledged {
		own |= 1
	}
	return sim.State{Own: 1<<16 | own, Compared: [...]uint64{s.view.Number, 0, 0}}
}

// View returns the current view.
func (s *ViewService) View() View { return s.view }

// Settled reports whether the primary has acknowledged the current view.
func (s *ViewService) Settled() bool { return s.acknowledged }

// Status returns a one-line summary of the view service's state.
func (s *ViewService) Status() string {
	return fmt.Sprintf("%v, acknowledged: %v", s.view, s.acknowledged)
}
