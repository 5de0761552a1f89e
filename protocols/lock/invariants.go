package lock

import (
	"fmt"
	"time"

	"seedbed.example/sim"
)

// Invariants reports two holders of a lock: a grant to one node during
// the lease of another. It remembers what a lock server forgets when it restarts.
type Invariants struct {
	lease  time.Duration
	report func(lock, property, message string)
	grants map[string]grant
}

type grant struct {
	holder sim.NodeID
	at     time.Duration
}

// NewInvariants returns invariants for a lock server with these options, which call report
// when they are violated.
func NewInvariants(o Options, report func(lock, property, message string)) *Invariants {
	return &Invariants{lease: o.withDefaults().Lease, report: report, grants: make(map[string]grant)}
}

// onGranted is called when a lock is granted, at a time on the clock of the server.
func (i *Invariants) onGranted(lock string, holder sim.NodeID, at time.Duration) {
	last, held := i.grants[lock]
	if age := at - last.at; held && holder != last.holder && age < i.lease {
		i.report(lock, "mutual exclusion", fmt.Sprintf("lock %s is granted to node %v, %v after it was granted to node %v for %v",
			lock, holder, age.Round(time.Microsecond), last.holder, i.lease))
	}
	i.grants[lock] = grant{holder, at}
}

// onReleased is called when a lock is given back.
func (i *Invariants) onReleased(lock string) { delete(i.grants, lock) }
