package runner

import (
	"time"

	"seedbed.example/internal/core/checklog"
	"seedbed.example/sim/history"
)

// A check judges the history when the run is over, although a wrong answer may have come in its first millisecond. Some
// violations can't be mended by later operations. For those, the beginning of a long history is checked while it grows,
// and if it is wrong the clients leave out the rest of their operations. The verdict is still that of [Setup.Check].

// The history is looked at when it has firstLook operations, and then whenever it has grown by a factor. That is done
// only in the first part of the fault phase, so that all looks together cost a sixth of the last check at most.
const (
	firstLook  = 256
	lookFactor = 4
	lookedPart = 8
)

// CheckEarly implements [surroundings.Driver].
func (c *checkResults) CheckEarly(wrong func(*history.History) bool) {
	c.early = append(c.early, wrong)
}

// Doomed implements [surroundings.Driver].
func (c *checkResults) Doomed() bool { return c.doomed }

// runFaults runs the world to the end of the fault phase, and reports whether it has had no violation.
func (r *run) runFaults() bool {
	if len(r.early) > 0 {
		r.lookUntil(r.phases.origin + (r.phases.faultsEnd-r.phases.origin)/lookedPart)
	}
	return r.overtime.finishFaultPhase()
}

// lookUntil runs the world until a time, and checks the history whenever it has grown enough.
func (r *run) lookUntil(end time.Duration) {
	w := r.world
	for length := firstLook; !r.doomed; length *= lookFactor {
		grown := w.RunWhile(func() bool { return w.History().Len() < length }, end)
		if !grown {
			return
		}
		// A look is no evidence for a run that holds, so it gets a history that tells the world nothing.
		prefix := *w.History()
		checklog.Of(&prefix).SetChecks(nil)
		for _, wrong := range r.early {
			w.CatchPanic("the check", func() { r.doomed = r.doomed || wrong(&prefix) })
		}
	}
}
