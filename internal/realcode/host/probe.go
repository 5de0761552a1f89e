//seedbed:allow a probe runs on a machine, whose goroutines run in the order of choices

package host

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"seedbed.example/internal/core/engine"
)

// The settings of a liveness probe. With them a server that hangs has started again within the default Setup.Bound.
const (
	probePeriod   = 2 * time.Second
	probeTimeout  = time.Second
	probeFailures = 3               // in a row, after which the server is restarted
	probeGrace    = 3 * time.Second // between SIGTERM and SIGKILL
)

// beginProbing is called at each start of a server. It adds the process that probes it only then, so that the servers and
// the clients of the world have the first IDs.
func (a *actor) beginProbing() {
	w, c := a.host, a.command()
	a.unhealthy, a.passedProbe = nil, false
	if c != nil {
		a.probe, a.startsWithin = c.Probe, c.StartsWithin
	}
	if a.probed || a.probe == nil || w.surroundings.IsAuxiliary {
		return
	}
	a.probed = true
	w.At(w.Now()+probePeriod, func() { w.GoBeside(a.ID(), a.Name+"-probe", a.supervise) }) // it is a host name too
}

// A health is what probes have shown of one life of a server.
type health struct {
	life     uint32
	failures int // since the last success
}

// supervise probes a server for ever, and restarts it when it keeps failing.
func (a *actor) supervise(p *engine.Process) {
	w := a.host
	var h health
	for ; ; p.Sleep(probePeriod) {
		if !a.canBeProbed() {
			continue
		}
		if h.life != a.Life() {
			h = health{life: a.Life()}
		}
		err := a.probeOnce(p)
		w.Sometimes(a.Name+" passes its probe", err == nil)
		switch {
		case h.life != a.Life() || !a.canBeProbed(): // a fault has come in between
		case err == nil:
			a.passedProbe, h.failures = true, 0
		case a.passedProbe || w.Now()-a.lives.Began >= a.startLimit():
			h.failures++
			if h.failures >= probeFailures {
				p.Actor().Log("restarts %s, whose probe has failed %d times: %v", a.Name, h.failures, err)
				a.restartUnhealthy(err)
			}
		case w.Now()-a.lives.Began >= probeFailures*probePeriod:
			a.startHasHung = true
		}
	}
}

// startLimit returns for how long after a start the failures of a probe don't count, until it has succeeded.
func (a *actor) startLimit() time.Duration {
	if a.startsWithin > 0 {
		return a.startsWithin
	}
	return cmp.Or(a.host.starts.limit, 30*time.Second) // a world without a scenario has no limit
}

// lifeWithoutProbe returns how long a start lasts at most if its probe never succeeds, or 0 if it has none.
func (a *actor) lifeWithoutProbe() time.Duration {
	if a.probe == nil {
		return 0
	}
	return min(a.startLimit(), engine.MaxTime/4) + (probeFailures+1)*(probePeriod+probeTimeout) + probeGrace
}

// ProbeDelay implements [guests.Supervisor].
func (w *Host) ProbeDelay() (longest time.Duration) {
	for _, a := range w.actors() {
		if a.startHasHung {
			longest = max(longest, a.lifeWithoutProbe())
		}
	}
	return longest
}

// probeOnce calls the probe. One that ignores its context is left behind.
func (a *actor) probeOnce(p *engine.Process) error {
	return a.host.Within(p, probeTimeout, func(ctx context.Context) error {
		answer := make(chan error, 1)
		go func() { answer <- a.probe(ctx, a.Name) }()
		select {
		case err := <-answer:
			return err
		case <-ctx.Done():
			return ctx.Err()
		}
	})
}

// canBeProbed reports whether the program of a server has a probe, and is expected to answer it. A pause may only be time
// that the run skips.
func (a *actor) canBeProbed() bool {
	runs := a.Up && a.tool == nil && a.Stopping == engine.NotStopping && !a.Suspended && !a.Paused
	return runs && a.probe != nil
}

// restartUnhealthy restarts a server whose probe has returned an error too often. The server has brought that on itself, so it
// counts as an exit with an error, and excuses nothing that a kill would.
func (a *actor) restartUnhealthy(last error) {
	w, unhealthy := a.host, a.Life()
	w.At(w.Now(), func() {
		if a.Life() == unhealthy && a.canBeProbed() {
			// Unlike the stop of a fault, this one must not extend the time for progress: a probe may fail for ever.
			a.unhealthy = fmt.Errorf("its probe keeps failing: %w", last)
			ends := a.server.StopEnds
			a.stop(probeGrace, true)
			a.server.StopEnds = ends
			w.Restart(a.ID())
		}
	})
}
