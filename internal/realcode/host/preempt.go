package host

import (
	"time"

	"seedbed.example/internal/core/engine"
)

// preemptions are the faults that pause goroutines of an actor's programs at rare call sites.
type preemptions struct {
	counted bool // from the start of each life, so that the key of a pause does not depend on when its fault begins
	faults  []*preemption
}

type preemption struct {
	longest, until time.Duration
	hit            func()
}

// CountSites makes the programs of a node count the passes of their call sites from now on.
func (w *Host) CountSites(node int) {
	w.actor(engine.NodeID(node)).preemptions.counted = true
}

// Preempt lets their goroutines pause at the rare ones. No pause ends after the virtual time until.
func (w *Host) Preempt(node int, longest, until time.Duration, hit func()) (end func()) {
	w.CountSites(node)
	return enlist(&w.actor(engine.NodeID(node)).preemptions.faults, &preemption{longest, until, hit})
}
