package runner

import (
	"fmt"
	"time"

	"seedbed.example/sim"
)

// A readiness is the wait of a run for [Setup.Script] and [Setup.Ready].
type readiness struct {
	pending bool     // the fault phase has not begun
	passed  bool     // Ready has returned nil
	last    error    // that it has returned before
	then    []func() // see whenReady
}

// whenReady calls f when the fault phase begins, which is at once without those.
func (r *run) whenReady(f func()) {
	if r.readiness.pending {
		r.readiness.then = append(r.readiness.then, f)
	} else {
		f()
	}
}

// startProbe adds the client that calls [Setup.Ready].
func (r *run) startProbe() {
	if r.setup.Ready == nil {
		return
	}
	(*sim.World)(r.world).Go("readiness probe", func(p *sim.Process) {
		for pause := 50 * time.Millisecond; ; pause = min(2*pause, time.Second) {
			err := r.setup.Ready(p)
			if err == nil {
				r.readiness.passed = true
				return
			}
			r.readiness.last = err
			p.Sleep(pause)
		}
	})
}

// readyLimit returns when the service must be ready. A start may take long even if answers are due soon.
func (r *run) readyLimit() time.Duration { return max(r.setup.Bound, defaultBound) }

// awaitReady runs the world until the fault phase begins, and reports whether it has come that far.
func (r *run) awaitReady() bool {
	w := r.world
	r.beginFigures()
	if !r.readiness.pending {
		return true
	}
	if r.setup.Script != nil {
		r.playPrelude()
	}
	origin := w.Now()
	if r.setup.Ready != nil {
		if !r.awaitProbe() {
			return false
		}
		// With a round origin, small changes of latencies don't move all faults against the timers of the service.
		origin = w.Now().Truncate(time.Second) + time.Second
		w.RunUntil(origin)
	}
	if r.over() {
		return false
	}
	r.readiness.pending = false
	r.origin = origin
	r.setup.Span = min(origin+r.setup.Span, sim.MaxTime)
	for _, f := range r.readiness.then {
		f()
	}
	w.Notify()
	return true
}

// awaitProbe runs the world until [Setup.Ready] has returned nil, and reports whether it has.
func (r *run) awaitProbe() bool {
	limit := r.readyLimit()
	r.world.RunWhile(func() bool { return !r.readiness.passed }, r.world.Now()+limit) // a script may have taken any time
	if !r.over() && !r.readiness.passed {
		r.reportNeverReady(limit)
	}
	return !r.over()
}

func (r *run) reportNeverReady(limit time.Duration) {
	last := "its first call has not returned"
	if r.readiness.last != nil {
		last = r.readiness.last.Error()
	}
	w := r.world
	message := fmt.Sprintf("the service is not ready %v after its start: %s\n%s", limit, last, waiting(w))
	if w.Trace() != nil && len(w.Violations()) == 0 {
		r.recordFinding(message + "\n" + blockedGoroutines(w))
	}
	w.Violate("liveness", "a service never gets ready", "%s", message)
}
