package runner

import (
	"time"

	"seedbed.example/sim"
)

// phases says how far a run has come. It waits until its service is ready, has the fault phase, and then recovers.
type phases struct {
	*basis

	pending bool     // the fault phase has not begun
	waiting []func() // are called when it does

	// The fault phase lasts from origin to faultsEnd. The times of the plan count from origin, which is 0 while the phase is
	// pending. FaultsEnd is at first [Setup.Span] after it, and moves if there is an overtime, or a list or a script ends.
	origin, faultsEnd time.Duration

	recovered bool   // the faults have ended on the core
	gaveUp    string // why the run was ended early and without a verdict, or ""
}

// begin lets a fault phase that is pending begin.
func (p *phases) begin(origin time.Duration) {
	p.pending = false
	p.origin, p.faultsEnd = origin, min(origin+p.setup.Span, sim.MaxTime)
	for _, f := range p.waiting {
		f()
	}
	p.world.Notify()
}

// over reports whether the run has its verdict, or will get none.
func (p *phases) over() bool {
	return len(p.world.Violations()) > 0 || p.gaveUp != "" || p.world.Context().Err() != nil
}

// whenReady calls f when the fault phase begins, which is at once unless the run has [Setup.Script] or [Setup.Ready].
func (p *phases) whenReady(f func()) {
	if p.pending {
		p.waiting = append(p.waiting, f)
	} else {
		f()
	}
}

// delaysEnd returns when the last messages arrive that faults have delayed. They may be late, but not by hours.
func (p *phases) delaysEnd() time.Duration { return p.faultsEnd + min(time.Second, p.setup.Bound/10) }
